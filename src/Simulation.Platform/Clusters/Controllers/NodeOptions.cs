using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>The options under a cluster's <c>nodes</c> key.</summary>
internal sealed record NodeOptions : IValidatedOptions
{
    [Option(
        "The CPU of each node that pods can request. Write cores or millicores, such as 4 or 3500m. If it "
            + "is set, the work on a node also shares this CPU, unless the node's region sets 'cores'."
    )]
    public Cores Cpu
    {
        get => CpuCapacity ?? new(4_000);
        init => CpuCapacity = value;
    }

    /// <summary>The CPU that the work on each node shares, or null if <see cref="Cpu"/> was not set.</summary>
    internal Cores? CpuCapacity { get; private init; }

    [Option("The memory of each node that pods can request.", Min = "1MiB")]
    public ByteSize Memory { get; init; } = new(16L << 30);

    [Option("The maximum number of pods per node.", Min = "1", Max = "1000")]
    public int Pods { get; init; } = 110;

    [Option("The interval at which each kubelet sends a heartbeat.", Min = "1s")]
    [AlsoWritten("heartbeat-interval")]
    public SimDuration Heartbeat { get; init; } = 10.Seconds;

    [Option("The time without a heartbeat after which a node is marked as not ready.", Min = "1s")]
    public SimDuration Grace { get; init; } = 50.Seconds;

    [Option("The interval at which the node controller checks for missing heartbeats.", Min = "100ms")]
    public SimDuration Checked { get; init; } = 5.Seconds;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Grace <= Heartbeat)
        {
            yield return (
                "grace",
                "'grace' must be longer than 'heartbeat', or every node would repeatedly be marked as "
                    + "not ready"
            );
        }
    }
}

/// <summary>The options under a cluster's <c>eviction</c> key.</summary>
internal sealed record EvictionOptions
{
    [Option(
        "How long pods stay on a node that is tainted as unreachable before they are evicted.",
        Min = "0s"
    )]
    public SimDuration After { get; init; } = 300.Seconds;

    [Option("The maximum rate, in nodes per zone, at which failed nodes have their pods evicted.")]
    public Rate Rate { get; init; } = new(1, 10.Seconds);

    [Option("The node eviction rate in a large unhealthy zone. In a small unhealthy zone, eviction stops.")]
    public Rate Reduced { get; init; } = new(1, 100.Seconds);

    [Option(
        "The fraction of failed nodes at which a zone is unhealthy. At least three nodes must have "
            + "failed.",
        Min = "1%",
        Max = "100%"
    )]
    public Ratio UnhealthyZone { get; init; } = new(550_000);

    [Option(
        "The number of nodes above which a zone counts as large, so that the 'reduced' rate applies.",
        Min = "1"
    )]
    public int Large { get; init; } = 50;
}
