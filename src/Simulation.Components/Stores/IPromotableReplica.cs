using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores;

/// <summary>A replica of a real server, which becomes the primary when it receives <see cref="TakeOver"/>.</summary>
internal interface IPromotableReplica
{
    /// <summary>The processes from which a primary learns that it has been replaced.</summary>
    IReadOnlyList<ProcessRef> Arbiters { get; }
}
