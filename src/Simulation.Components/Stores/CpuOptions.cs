using System.ComponentModel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>The source of the CPU times that a scenario does not state.</summary>
internal enum CpuCosts
{
    /// <summary>The times that were measured on the real product, with small values.</summary>
    Typical,
}

/// <summary>Options for <c>cpu:</c>, the CPU time that a store or cache spends on operations.</summary>
[DefaultProperty(nameof(Costs))]
internal sealed record CpuOptions
{
    internal const string Summary =
        "The CPU time of operations, which limits throughput: typical, or {read: 140us, write: 260us}. It requires "
        + "'cores' on the nodes, or 'threads'. If off, operations use no CPU. See 'simlab explain cpu-costs'.";

    [Option(
        "With typical, 'read' and 'write' default to times that were measured on the real product. They give only "
            + "the order of magnitude. 'cpu: typical' is short for this key."
    )]
    public CpuCosts? Costs { get; init; }

    [Option(
        "The CPU time of one read on a fully loaded server without replicas: busy cores / reads per second.",
        Min = "100ns",
        Max = "10s",
        Default = "determined by 'costs'"
    )]
    public SimDuration? Read { get; init; }

    [Option(
        "The CPU time of one write on a fully loaded server without replicas: busy cores / writes per second.",
        Min = "100ns",
        Max = "10s",
        Default = "determined by 'costs'"
    )]
    public SimDuration? Write { get; init; }

    [Option(
        "The CPU time that a database's single coordinator spends on each statement: its busy cores / statements "
            + "per second. Use 0s if clients can query any node.",
        Min = "0s",
        Max = "10s",
        Default = "200us for Citus, and otherwise 0s"
    )]
    public SimDuration? Route { get; init; }

    [Option(
        "The maximum number of cores that the component uses on each node.",
        Min = "1",
        Max = "4096",
        Default = "the node's 'cores', or 1 for Redis"
    )]
    public int? Threads { get; init; }

    [Option(
        "How long a request may wait for a thread before the server refuses it, like PgBouncer's "
            + "query_wait_timeout. Servers check this twice per period. Without a limit, goodput collapses "
            + "under overload.",
        Min = "1ms",
        Default = "no limit, or write_request_timeout for Cassandra"
    )]
    public SimDuration? MaxWait { get; init; }
}

/// <summary>The options of a component that accepts <c>cpu:</c>.</summary>
internal interface ICpuOptions
{
    /// <summary>The value of <c>cpu</c>, or null if operations use no CPU.</summary>
    CpuOptions? Cpu { get; }

    /// <summary>The value of <c>cpu</c> with the component's defaults, or null if operations use no CPU.</summary>
    CpuPlan? CpuPlan { get; }
}
