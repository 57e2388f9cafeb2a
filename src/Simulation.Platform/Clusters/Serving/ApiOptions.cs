using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Serving;

/// <summary>The options under a cluster's <c>api</c> key.</summary>
internal sealed record ApiOptions
{
    [Option(
        "The interval between compactions, each of which discards the changes from before the previous "
            + "one. A client that resumes a watch from a compacted revision must list again.",
        Min = "1s"
    )]
    public SimDuration Compaction { get; init; } = 5.Minutes;

    [Option(
        "The maximum number of list requests in flight per API server. Further lists are rejected.",
        Min = "1"
    )]
    public int Reads { get; init; } = 400;

    [Option("The maximum number of writes in flight per API server. Further writes are rejected.", Min = "1")]
    public int Writes { get; init; } = 200;

    [Option("The API server's processing time for each object in a list.", Min = "0s")]
    public SimDuration ListCost { get; init; } = 10.Microseconds;
}
