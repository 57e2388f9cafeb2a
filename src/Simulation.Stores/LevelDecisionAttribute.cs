using Simulation.Kernel.Options;

namespace Simulation.Stores;

/// <summary>Marks a decision among all consistency levels.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class LevelDecisionAttribute()
    : DecisionAttribute([.. ConsistencyLevel.All.Select(level => level.Name)]);
