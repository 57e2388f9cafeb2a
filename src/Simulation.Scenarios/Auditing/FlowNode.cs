using Simulation.Components;
using Simulation.Histories;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Auditing;

/// <summary>A component in the <see cref="FlowGraph"/>.</summary>
/// <param name="plan">The component's kind and options.</param>
/// <param name="deployed">The deployed component.</param>
/// <param name="truth">The ground truth that it was given. A component that only forwards leaves it empty.</param>
internal sealed class FlowNode(PlannedComponent plan, Component deployed, GroundTruth truth)
{
    public string Name => plan.Name;

    public PlannedComponent Plan => plan;

    public Component Deployed => deployed;

    public GroundTruth Truth => truth;

    /// <summary>Whether the component stores writes itself.</summary>
    public bool IsStore { get; } = plan.Kind.HoldsData && deployed.Truth == truth;

    /// <summary>The components to which it passes a write before it acknowledges the write.</summary>
    public List<(FlowNode To, bool IsOptional)> Forwards { get; } = [];

    /// <summary>The flows that the writes stored in it take afterwards.</summary>
    public List<Relay> Relays { get; } = [];

    /// <summary>The components that receive aggregates of the writes stored in it.</summary>
    public List<FlowNode> Aggregates { get; } = [];

    /// <summary>The first write-behind buffer in front of it that lost writes, and the outage that ended it.</summary>
    public (WriteBuffer Buffer, NodeOutage Outage)? LostBuffer { get; set; }

    /// <summary>The writes that a write-behind cache acknowledged, and that this store has not confirmed.</summary>
    public IReadOnlyList<(FlowNode Cache, int Write)> UnflushedWrites { get; set; } = [];

    /// <summary>The node numbers of its replicas.</summary>
    public IReadOnlyList<int> Replicas => [.. deployed.Holders.Select(holder => holder.Node.Index)];

    /// <summary>Whether it is a store or may forward a write to one.</summary>
    public bool HasStore => Behind().Any(node => node.IsStore);

    /// <summary>Returns the stores that must hold a write once this component has acknowledged it.</summary>
    /// <param name="key">The written key, or null for the stores that every key needs.</param>
    public IEnumerable<FlowNode> RequiredStores(string? key = null) =>
        IsStore
            ? [this]
            : Forwards
                .Where(next => !next.IsOptional || (key is not null && TargetOf(key) == next.To.Name))
                .SelectMany(next => next.To.RequiredStores(key))
                .Distinct();

    /// <summary>Returns the stores that the writes of some keys need, because a key router chooses them.</summary>
    public IEnumerable<FlowNode> RoutedStores() =>
        deployed.Routes is null
            ? Forwards.Where(next => !next.IsOptional).SelectMany(next => next.To.RoutedStores())
            : Behind().Where(node => node.IsStore);

    /// <summary>Returns this component and those to which it may forward a write, directly or not.</summary>
    public IEnumerable<FlowNode> Behind() =>
        Forwards.SelectMany(next => next.To.Behind()).Prepend(this).Distinct();

    /// <summary>Returns the backends that have no store behind them, if another backend has one.</summary>
    public IEnumerable<FlowNode> StatelessBackends() =>
        Forwards.Where(next => next.IsOptional && !next.To.HasStore && HasStore).Select(next => next.To);

    private string? TargetOf(string key) => deployed.Routes?.StoreOf(key) ?? deployed.BackendOf?.Invoke(key);
}

/// <summary>A flow in which a component carries stored writes from one component to another.</summary>
internal sealed class Relay(FlowNode owner, FlowNode from, FlowNode to, WriteFlow flow)
{
    /// <summary>The component that carries the writes.</summary>
    public FlowNode Owner => owner;

    public FlowNode From => from;

    /// <summary>The component that is written, or the owner if it applies the effects itself.</summary>
    public FlowNode To => to;

    public WriteFlow Flow => flow;

    /// <summary>
    /// The stores behind <see cref="To"/> and the stateless backends of the gateways on the way, or that component
    /// itself if there are no stores.
    /// </summary>
    public IReadOnlyList<FlowNode> Ends =>
        field ??= to.Behind()
            .SelectMany(node => node.IsStore ? [node] : node.StatelessBackends())
            .Distinct()
            .DefaultIfEmpty(to)
            .ToArray();

    /// <summary>Whether another component independently carries writes to one of its <see cref="Ends"/>.</summary>
    public bool SharesEnd { get; set; }

    /// <summary>The name of <see cref="To"/> in messages, followed by the owner's if it would be ambiguous.</summary>
    public string Destination => SharesEnd && owner != to ? $"{to.Name} through {owner.Name}" : to.Name;

    /// <summary>The writes that still waited for the owner when the run ended, or null if that is unknown.</summary>
    public IReadOnlyList<int>? Backlog { get; set; }
}
