using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>The options of an entry in <c>analyses</c>, like an Argo Rollouts AnalysisTemplate.</summary>
internal sealed record AnalysisOptions
{
    [Option("The monitoring component to query.", Names = NameKind.Component)]
    public required string Monitoring { get; init; }

    [Option("The PromQL query to measure. For example, 'sum(rate(requests{version=v2,code=5xx}[1m]))'.")]
    public required string Query { get; init; }

    [Option("The condition that every series in the query's result must satisfy, such as '< 1%'.")]
    public required string Success { get; init; }

    [Option("The delay before each measurement, including the first.", Min = "1s")]
    public SimDuration Every { get; init; } = 60.Seconds;

    [Option("The number of measurements needed to complete the analysis.", Min = "1")]
    public int Count { get; init; } = 1;

    [Option("The number of failed measurements that is tolerated. One more aborts the rollout.", Min = "0")]
    public int Failures { get; init; }

    [Option(
        "The number of consecutive queries without a response or data that is tolerated. One more aborts "
            + "the rollout. Argo Rollouts uses 4. If off, the rollout waits for data indefinitely.",
        Min = "0"
    )]
    public int? Errors { get; init; }

    /// <summary>The query that returns the series that satisfy the success condition.</summary>
    /// <remarks>The line break ends any comment in the query.</remarks>
    internal string SuccessQuery => $"({Query}\n) {Success}";
}
