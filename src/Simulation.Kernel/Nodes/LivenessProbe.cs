namespace Simulation.Kernel.Nodes;

/// <summary>
/// A heartbeat of a client driver, or the reply to one. Every running process replies to it, and the class of the
/// process sees neither message.
/// </summary>
/// <param name="IsReply">Whether this is the reply.</param>
internal sealed record LivenessProbe(bool IsReply)
{
    public static LivenessProbe Request { get; } = new(IsReply: false);

    public static LivenessProbe Reply { get; } = new(IsReply: true);
}
