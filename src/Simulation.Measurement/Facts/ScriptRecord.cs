using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Measurement.Facts;

/// <summary>The recorded data of a run's script.</summary>
/// <param name="Metrics">The checks, counts and timings, in the order of the file.</param>
/// <param name="Accesses">The distinct ways in which the script read and wrote each component.</param>
internal sealed record ScriptRecord(
    IReadOnlyList<ScriptSeries> Metrics,
    IReadOnlyList<ScriptAccess> Accesses,
    ScriptOutcome Outcome
)
{
    /// <summary>Why handlers may have dropped writes that the audit never saw, or null.</summary>
    public string? WhyWritesMayBeMissed { get; init; }

    /// <summary>The scripted workloads whose function never started.</summary>
    public IReadOnlyList<string> UnstartedWorkloads { get; init; } = [];

    /// <summary>The one-off jobs whose function ended with an error.</summary>
    public IReadOnlyList<(string Name, string Error)> FailedJobs { get; init; } = [];

    /// <summary>The one-off jobs whose function started but did not end.</summary>
    public IReadOnlyList<string> UnfinishedJobs { get; init; } = [];

    /// <summary>Why <c>verify</c> did not return and what to change, or null.</summary>
    public string? WhyUnverified { get; init; }

    /// <summary>Whether <c>verify</c> ended with a call of <c>fail</c>.</summary>
    public bool HasVerifyRefused { get; init; }

    /// <summary>Returns the metric with a name such as <c>script.sold</c>, or null.</summary>
    public ScriptSeries? Find(string metric) => Metrics.FirstOrDefault(one => one.Name == metric);
}

/// <summary>A kind of call to a component. A null level is the component's own setting.</summary>
internal readonly record struct ScriptAccess(
    string Component,
    string? ReadLevel,
    string? WriteAck,
    bool IsWrite
);

/// <summary>The samples of a script's check, count or timing.</summary>
/// <param name="Name">The name in expectations.</param>
/// <param name="Unit">A ratio for a check, a count for a count, and a duration for a timing.</param>
/// <param name="Samples">One sample for each call. A count's is its time, and a timing's its duration.</param>
/// <param name="Failures">The time of each check that did not hold, in nanoseconds.</param>
internal sealed record ScriptSeries(string Name, MetricUnit Unit, SampleSeries Samples, SampleSeries Failures)
{
    public bool IsCheck => Unit == MetricUnit.Ratio;

    public bool IncludesWarmup => Unit != MetricUnit.Duration;

    /// <summary>Whether a function that this design runs can record the metric.</summary>
    public bool IsReachable { get; init; }

    /// <summary>The end of the load. A window that reaches it also covers everything after it.</summary>
    public SimTime LoadEnd { get; init; } = SimTime.MaxValue;

    /// <summary>The ends of the executions that could have recorded the metric.</summary>
    public IReadOnlyList<CountSeries> Executions { get; init; } = [];

    /// <summary>Why samples may be missing and what to change, or null if none are.</summary>
    public string? WhyIncomplete { get; init; }

    /// <summary>Why the whole run says nothing about the metric and what to change, or null.</summary>
    public string? WhyUntested { get; init; }

    /// <summary>The end of a sentence on where a check first failed in the run, or null if it never did.</summary>
    public string? FirstFailure { get; init; }

    /// <summary>Returns the end of the samples that belong to a window.</summary>
    public SimTime EndOf(Window window) => window.End < LoadEnd ? window.End : SimTime.MaxValue;

    /// <summary>Returns those of the metric's samples or failures that belong to a window.</summary>
    public IEnumerable<long> In(SampleSeries values, Window window) =>
        window.Parts.SelectMany(part => values.In(part.Start, EndOf(part)));

    /// <summary>Returns the time of a check's first failure in a window, or null if there is none.</summary>
    public SimTime? FirstFailureIn(Window window) =>
        In(Failures, window).Select(time => (SimTime?)new SimTime(time)).FirstOrDefault();
}
