using Simulation.Kernel.Faults;

namespace Simulation.Components.Sharding;

/// <summary>The ways in which an operator changes the number of shards.</summary>
internal enum ShardOperation
{
    Add,
    Split,
    Remove,
}

/// <summary>A change that an operator requests.</summary>
/// <param name="Shard">The shard to split or remove, or null if the command names none.</param>
internal readonly record struct ShardCommand(ShardOperation Operation, int? Shard = null);

/// <summary>The options of a fault that changes the number of shards.</summary>
internal interface IReshardingOptions : IComponentTarget
{
    ShardCommand Command { get; }
}
