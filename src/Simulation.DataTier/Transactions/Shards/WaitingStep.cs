using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>A step that is blocked by a lock or a snapshot.</summary>
internal readonly record struct WaitingStep(
    ActiveTransaction Transaction,
    ShardRequest.Execute Request,
    SimTime Since
);
