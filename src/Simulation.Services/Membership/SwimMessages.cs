using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Membership;

/// <summary>A SWIM ping.</summary>
internal sealed record Probe(int Source, long Number, MemberUpdate[] Updates) : ISized, IControlMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => MemberUpdate.SizeBytes * Updates.Length;
}

/// <summary>A SWIM ping-req, which requests that the receiver probe a third member.</summary>
internal sealed record ProbeFor(long Number, int Target, MemberUpdate[] Updates) : ISized, IControlMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => MemberUpdate.SizeBytes * Updates.Length;
}

/// <summary>A SWIM ack, which shows that the probed member is alive.</summary>
internal sealed record ProbeAck(long Number, MemberUpdate[] Updates) : ISized, IControlMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => MemberUpdate.SizeBytes * Updates.Length;
}

/// <summary>A probe made on behalf of another member, which expires at the given time.</summary>
internal readonly record struct IndirectProbe(ProcessRef Sender, long Number, SimTime Until);
