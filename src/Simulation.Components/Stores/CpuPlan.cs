using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Stores;

/// <summary>A component's <c>cpu</c> with its defaults. Validation, deployment and reports read the plan.</summary>
/// <param name="Written">The options as the user gave them.</param>
/// <param name="Product">The product's defaults.</param>
/// <param name="Places">The locations of the servers. An empty list means all nodes.</param>
internal sealed record CpuPlan(CpuOptions Written, ProductCpu Product, IReadOnlyList<string> Places)
{
    public SimDuration Read { get; } = Written.Read ?? Product.Typical?.Read ?? SimDuration.Zero;

    public SimDuration Write { get; } = Written.Write ?? Product.Typical?.Write ?? SimDuration.Zero;

    /// <summary>The coordinator's time for each statement.</summary>
    public SimDuration Route => Written.Route ?? Product.Route?.Time ?? SimDuration.Zero;

    /// <summary>Whether all statements pass through the primary of one coordinator group.</summary>
    public bool HasSingleCoordinator { get; init; }

    /// <summary>Whether requests reach the shards through routers that use no CPU time.</summary>
    public bool HasFreeRouters { get; init; }

    public int? Threads => Written.Threads ?? Product.Threads;

    /// <summary>The admission limits. <c>max-wait</c> overrides the component's own.</summary>
    public AdmissionLimits Limits
    {
        get => field with { MaxWait = Written.MaxWait ?? field.MaxWait };
        init;
    } = Product.Limits;

    /// <summary>Whether the component has the metrics <c>queue</c> and <c>rejected</c> for each shard.</summary>
    public bool HasShardMetrics { get; init; }

    /// <summary>The key that also gives each request a processing time, or null if there is none.</summary>
    public string? ConflictingKey { get; init; }

    /// <summary>Returns the errors in a component's <c>cpu</c>.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(ICpuOptions options) =>
        options.CpuPlan?.FindError() is { } error ? [("cpu", error)] : [];

    /// <summary>Returns the seconds for which one client request occupies all threads on a node.</summary>
    public double BusySecondsOf(bool isRead, Node node)
    {
        int cores = node.Processor?.Cores ?? Threads ?? 1;
        return (isRead ? Read : Write).TotalSeconds / Math.Min(Threads ?? cores, cores);
    }

    /// <summary>Returns the limits of a server's queue. A running request has a connection too.</summary>
    public AdmissionLimits LimitsWith(int threads) =>
        Limits with
        {
            Length = Limits.Length
                ?? (Product.Connections is { } count ? Math.Max(0, count - threads) : null),
        };

    /// <summary>Returns the CPU time of requests, for the setup of reports.</summary>
    public IEnumerable<SetupFact> Facts()
    {
        SetupFact read = SetupFact.Time("cpu", Read, " of CPU a read");
        string write = SetupFact.Time("cpu", Write, "").Phrase.Amount;
        yield return read with
        {
            Value = $"{{read: {Read}, write: {Write}}}",
            Phrase = read.Phrase with
            {
                After = Read == Write ? " of CPU a request" : $" of CPU a read and {write} a write",
            },
        };
        if (Threads is { } threads)
        {
            yield return SetupFact.Count(FactTopic.Limit, "cpu.threads", threads, "thread");
        }

        if (Route > SimDuration.Zero)
        {
            yield return SetupFact.Time("cpu.route", Route, " to route a statement");
        }
    }

    private string? FindError() =>
        this switch
        {
            { Product.Refusal: { } reason } => $"'cpu' does not apply, because {reason}",
            { ConflictingKey: { } key } =>
                $"'cpu' and '{key}' both set the processing time of a request: remove one of them",
            { Written.Route: not null, HasSingleCoordinator: false } =>
                "'route' requires a database with a single coordinator, such as 'product: citus' or "
                    + "'decision-log: coordinator-group': remove it",
            { Written.Costs: not null, Product.Typical: null } =>
                "'typical' requires a 'product' whose costs have been measured, such as patroni, redis-sentinel or "
                    + "etcd: write your own, as in 'cpu: {read: 140us, write: 260us}'",
            { Written: { Costs: not null, Read: not null, Write: not null } } =>
                "'costs' has no effect if both 'read' and 'write' are set: remove it",
            { Written: { Costs: null } and ({ Read: null } or { Write: null }) } =>
                "'cpu' requires both 'read' and 'write': set each to busy cores / operations per second"
                    + (Product.Typical is null ? "" : ", or add 'costs: typical'"),
            _ => null,
        };
}
