using Simulation.Scenarios.Running;

namespace Simulation.Tests.Agreement;

/// <summary>A recording of HAProxy in front of Node.js replicas, which cache PostgreSQL's rows in Redis.</summary>
/// <param name="Design">The settings of the client and the servers.</param>
/// <param name="Faults">The schedule.</param>
/// <param name="Warmup">The first seconds, which no answer covers.</param>
/// <param name="Duration">The seconds for which the client sends requests.</param>
internal sealed record ServiceRecording(ServiceDesign Design, ServiceFault[] Faults, int Warmup, int Duration)
    : Recording<ServiceRun, ServiceAnswers>
{
    /// <summary>
    /// The cache's capacity. Redis limits bytes, so a cache that evicts gets the number of entries that it held in the
    /// first real run.
    /// </summary>
    public int Entries =>
        Design.Entries switch
        {
            null => Design.Keys,
            _ when Real[0] is { Evictions: > 0, Entries: int held } => held,
            int intended => intended,
        };

    protected override string ScenarioOf(ServiceRun run) => ServiceScenario.Of(this);

    protected override ServiceAnswers AnswersOf(ServiceRun run) => run.Answers;

    protected override ServiceAnswers Simulate(string scenario, ulong seed)
    {
        RunResult result = LeanRun.Of(scenario, seed);
        double Count(string metric) => result.Metrics.Single(one => one.Name == metric).Value;
        double hitPercent = 100 * Count("cache.hits") / Math.Max(1, Count("cache.gets"));
        return ServiceAnswers.Of(this, ServiceRequest.AllOf(result.Workloads[0].Whole), hitPercent);
    }

    protected override string[] Differences(ServiceAnswers real, ServiceAnswers other) =>
        real.DifferencesOf(other);
}

/// <summary>The drawn settings of a service. <c>service_generator.py</c> describes each.</summary>
internal sealed record ServiceDesign(
    int Rate,
    int WritePercent,
    int Keys,
    double Zipf,
    int AttemptTimeoutMs,
    int Retries,
    int BackoffMs,
    bool Jitter,
    string Balance,
    string? Check,
    int InterMs,
    int Fall,
    bool Redispatch,
    int ServerTimeoutMs,
    int Replicas,
    int Workers,
    bool Blocking,
    int? QueueLimit,
    string Times,
    int ServiceMs,
    int TtlSeconds,
    int? Entries,
    int CacheTimeoutMs,
    bool AwaitFill,
    int Pool,
    int PoolTimeoutMs,
    int QueryMs,
    int QueryTimeoutMs
);

/// <summary>A fault of a service, with its times in seconds from the first request.</summary>
/// <param name="Kind">The target and what happens to it, such as <c>cache-pause</c>.</param>
/// <param name="At">The start.</param>
/// <param name="For">The duration, which is 0 for a flush.</param>
/// <param name="AddMs">The delay of a slow database.</param>
/// <param name="Factor">The multiple of the rate during a burst.</param>
internal sealed record ServiceFault(
    string Kind,
    double At,
    double For,
    int? AddMs = null,
    int? Factor = null
);

/// <summary>The outcome of a service's schedule on real servers.</summary>
/// <param name="Version">The servers' versions.</param>
/// <param name="Late">The longest delay of an arrival or a fault, in seconds.</param>
/// <param name="Answers">The summary of the requests.</param>
/// <param name="Entries">The cache's median size before the first fault, or null if it was not recorded.</param>
/// <param name="Evictions">The evictions before the first fault.</param>
internal sealed record ServiceRun(
    string Version,
    double Late,
    ServiceAnswers Answers,
    int? Entries = null,
    int Evictions = 0
) : IRealRun;
