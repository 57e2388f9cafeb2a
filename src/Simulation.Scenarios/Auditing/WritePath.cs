using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Auditing;

/// <summary>The workloads that share a history, and so share the numbers of their operations.</summary>
internal sealed class WriteSource(IReadOnlyList<(WorkloadRecord Record, FlowNode Target)> workloads)
{
    public IReadOnlyList<(WorkloadRecord Record, FlowNode Target)> Workloads => workloads;

    public History History => workloads[0].Record.Whole;

    public bool Has(string workload) => workloads.Any(one => one.Record.History.Name == workload);

    /// <summary>The hops that its writes took.</summary>
    public List<Hop> Hops { get; } = [];

    /// <summary>The write steps that its requests took.</summary>
    public List<StepPath> Steps { get; } = [];
}

/// <summary>
/// The routes on which a write got a new number on its way from a client. Two writes on one path for the same client
/// operation are repeats of each other.
/// </summary>
/// <param name="source">The history of the client operations.</param>
/// <param name="parent">The path of the causing write, or null for the client's own write.</param>
/// <param name="route">The last route. Ignored for the client's own write.</param>
internal sealed class WritePath(WriteSource source, WritePath? parent, WriteRoute route)
{
    private readonly List<Hop> _hops = [];

    public WriteSource Source => source;

    public WritePath? Parent => parent;

    public WriteRoute Route => route;

    /// <summary>The path of the latest step or script on the way that made its own write, or null.</summary>
    public WritePath? WritingStep =>
        route.Kind is WriteKind.OfStep or WriteKind.OfScript ? this : parent?.WritingStep;

    /// <summary>The position in the list of all paths, starting at 1.</summary>
    public required int Number { get; init; }

    /// <summary>The numbers of the paths that extend this one, by the index of their last route.</summary>
    public Dictionary<int, WritePath> Extensions { get; } = [];

    /// <summary>The path of the saga step that this path's writes compensate, or null.</summary>
    public WritePath? Compensated { get; init; }

    /// <summary>The outcomes of the write step in which the path ends, or null if it ends in none.</summary>
    public StepPath? Step { get; set; }

    /// <summary>The script's write that the path represents, by client operation. Its identity is 0 for none.</summary>
    public SpillingArray<(int Identity, int KeyCount)> ScriptWrites =>
        field ??= new(default, WriteTable<int>.MemoryMaxBytes);

    /// <summary>The path of the operations' next distinct write on the same route of a script, or null.</summary>
    public WritePath? NextOfScript { get; set; }

    /// <summary>Returns the hop of this path into a component, creating it on first use.</summary>
    public Hop Into(FlowNode store)
    {
        foreach (Hop known in _hops)
        {
            if (known.Store == store)
            {
                return known;
            }
        }

        var hop = new Hop(this, store);
        _hops.Add(hop);
        source.Hops.Add(hop);
        return hop;
    }

    /// <summary>Returns the first route after an ancestor, or null if this path does not extend that one.</summary>
    public WriteRoute? FirstRouteAfter(WritePath ancestor) =>
        parent == ancestor ? route : parent?.FirstRouteAfter(ancestor);
}
