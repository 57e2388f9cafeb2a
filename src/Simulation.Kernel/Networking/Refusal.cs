using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Networking;

/// <summary>Notifies a sender that its message was rejected, like a refused connection.</summary>
/// <param name="Target">The process that the message did not reach.</param>
/// <param name="Message">The undelivered message.</param>
internal sealed record Refusal(ProcessRef Target, object Message) : IControlMessage;
