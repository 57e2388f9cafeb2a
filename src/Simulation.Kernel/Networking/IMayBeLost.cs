namespace Simulation.Kernel.Networking;

/// <summary>A message that can be lost although its processes share a pooled connection.</summary>
internal interface IMayBeLost
{
    /// <summary>Whether a connection retransmits it.</summary>
    bool IsRetransmitted { get; }
}
