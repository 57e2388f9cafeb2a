using Simulation.Kernel.Options;

namespace Simulation.Stores;

/// <summary>Marks a decision among all replication protocols.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ProtocolDecisionAttribute()
    : DecisionAttribute([.. StoreProtocol.All.Select(protocol => protocol.Name)]);
