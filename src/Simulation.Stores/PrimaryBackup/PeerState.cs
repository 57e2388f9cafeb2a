using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>What a real server learns about a peer from connections and pings that the model does not send.</summary>
internal static class PeerState
{
    /// <summary>Returns whether a call hangs. A machine that runs without the process refuses it instead.</summary>
    public static bool IsSilent(ProcessRef caller, ProcessRef peer) =>
        peer.Node.IsMachineDown || peer is { IsAlive: true, IsUp: false } || !HasPath(caller, peer);

    /// <summary>Returns whether no partition lies between two processes, whether they run or not.</summary>
    public static bool HasPath(ProcessRef one, ProcessRef other) =>
        one.Node == other.Node || one.World.Network.Connects(one, other);

    /// <summary>Returns how long a peer's node has been down or paused, or null if it is up.</summary>
    public static SimDuration? OutageSoFar(ProcessRef peer) =>
        peer.Node.Outages is [.., (SimTime start, null)] ? peer.World.Loop.Now - start : null;
}
