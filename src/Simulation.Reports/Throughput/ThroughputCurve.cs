using Simulation.Kernel.Time;

namespace Simulation.Reports.Throughput;

/// <summary>The configuration of a saturation test.</summary>
/// <param name="Family"><c>consistency</c> for single-key operations, or <c>isolation</c> for
/// transactions.</param>
/// <param name="Model">The name of the level.</param>
/// <param name="Replicas">The total number of replicas.</param>
/// <param name="Regions">The number of regions that they are spread over.</param>
/// <param name="ReadPercent">The percentage of reads among operations or transaction steps.</param>
internal sealed record ThroughputSetup(
    string Family,
    string Model,
    int Replicas,
    int Regions,
    int ReadPercent
);

/// <summary>The result of one request rate.</summary>
/// <param name="Asked">The offered load in operations per second.</param>
/// <param name="Succeeded">The offered operations per second that succeeded, however late.</param>
/// <param name="Availability">The fraction of operations that succeeded.</param>
/// <param name="LatencyP50">The median latency, or null if none succeeded.</param>
/// <param name="LatencyP99">The 99th percentile latency, or null if none succeeded.</param>
/// <param name="MessagesPerOperation">The messages sent per operation.</param>
/// <param name="BytesPerOperation">The bytes sent per operation, including headers.</param>
internal sealed record ThroughputPoint(
    int Asked,
    double Succeeded,
    double Availability,
    SimDuration? LatencyP50,
    SimDuration? LatencyP99,
    double MessagesPerOperation,
    double BytesPerOperation
);

/// <summary>Latency against throughput, up to the rate that exceeds the latency limit.</summary>
/// <param name="Setup">The tested configuration.</param>
/// <param name="Limit">The maximum acceptable p99 latency.</param>
/// <param name="Points">The measurements, by increasing rate.</param>
/// <param name="Best">The highest rate within the limit, or null if even the lowest exceeds it.</param>
/// <param name="Hurt">The result at half of that rate under the standard faults. Null if
/// <paramref name="Best"/> is null.</param>
internal sealed record ThroughputCurve(
    ThroughputSetup Setup,
    SimDuration Limit,
    IReadOnlyList<ThroughputPoint> Points,
    ThroughputPoint? Best,
    ThroughputPoint? Hurt
);
