using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>What a measurement examined. Each reason consists of full sentences, and ends with a remedy.</summary>
/// <param name="Start">The start of the examined period.</param>
/// <param name="End">Its exclusive end.</param>
internal sealed record Evidence(SimTime Start, SimTime End)
{
    /// <summary>The evidence of a check that covers the whole run.</summary>
    public static Evidence WholeRun { get; } = new(SimTime.Zero, SimTime.MaxValue);

    /// <summary>The only workload that was examined although the claim names none, or null.</summary>
    public string? Workload { get; init; }

    /// <summary>The number of observations for a <see cref="SampleMinimum"/>, or null if it does not apply.</summary>
    public long? Count { get; init; }

    /// <summary>The number of reads of written keys up to <see cref="ReadCounts.Enough"/>, or null.</summary>
    public int? Reads { get; init; }

    /// <summary>Why there was no observation that could have violated a claim, or null.</summary>
    public string? WhyNone { get; init; }

    /// <summary>Why the observations do not show the effect of one of the period's faults, or null.</summary>
    public string? WhyFaultUnseen { get; init; }

    /// <summary>Why the observations ended in the middle of an outage, or null.</summary>
    public string? WhyCutShort { get; init; }

    /// <summary>Why the samples of a component's latency leave out most of its items, or null.</summary>
    public string? WhyUnfinished { get; init; }

    /// <summary>The filters that selected the observations, such as a region.</summary>
    public IReadOnlyList<(string Key, string Value)> Filters { get; init; } = [];

    /// <summary>The calls behind a latency, which covers only the successful ones. Null for other metrics.</summary>
    public LatencySample? Latencies { get; init; }

    /// <summary>The requests behind a measurement of a script's calls, or null if the two are the same.</summary>
    public RequestCounts? Requests { get; init; }

    /// <summary>The value that the metric would have for <see cref="Requests"/>, or null.</summary>
    public double? ValueOfRequests { get; init; }

    /// <summary>Whether another expectation asserts that these requests fail.</summary>
    public bool IsOutageExpected { get; init; }
}

/// <summary>The outcomes of requests, of which a run of a script's function is one.</summary>
/// <param name="Failed">The number that ended with an error after a failed call.</param>
/// <param name="Refused">The number that ended with another error, such as <c>fail("sold out")</c>.</param>
internal readonly record struct RequestCounts(long All, long Failed, long Refused)
{
    /// <summary>The fraction that failed through failed calls.</summary>
    public double FailedFraction => All == 0 ? 0 : (double)Failed / All;
}
