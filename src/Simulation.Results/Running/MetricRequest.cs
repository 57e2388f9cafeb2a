namespace Simulation.Results.Running;

/// <summary>A metric to measure in a run, in addition to those of the scenario's expectations.</summary>
/// <param name="Expression">The metric, written like the left side of an expectation.</param>
/// <param name="During">The window, written like <c>during:</c>, or null for everything after the warm-up.</param>
/// <param name="After">The fault whose end starts the window, or null.</param>
internal sealed record MetricRequest(string Expression, string? During = null, string? After = null)
{
    /// <summary>The workload to which an expression without filters is limited, or null.</summary>
    public string? Workload { get; init; }

    /// <summary>Whether the metric covers only a part of the run.</summary>
    public bool HasWindow => During is not null || After is not null;

    /// <summary>Returns the request without its workload if that is the only one of a run.</summary>
    public MetricRequest Among(IReadOnlyList<string> workloads) =>
        workloads is [var only] && only == Workload ? this with { Workload = null } : this;

    /// <summary>Parses <c>METRIC [during WINDOW] [after FAULT]</c>. The parts are validated later.</summary>
    public static MetricRequest Parse(string text)
    {
        List<string> words = [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        string? TakeLast(string keyword)
        {
            if (words is not [_, .., var before, var value] || before != keyword)
            {
                return null;
            }

            words.RemoveRange(words.Count - 2, 2);
            return value;
        }

        string? after = TakeLast("after");
        string? during = TakeLast("during");
        return new MetricRequest(string.Join(' ', words), during, after);
    }

    /// <summary>Returns the text that <see cref="Parse"/> accepts.</summary>
    public override string ToString() =>
        Expression + (During is null ? "" : $" during {During}") + (After is null ? "" : $" after {After}");
}

/// <summary>The value of a requested metric in one run.</summary>
/// <param name="Value">The value in nanoseconds, bytes, counts or as a fraction, or null if there is none.</param>
/// <param name="WhyMissing">The reason why there is no value, or an empty string.</param>
internal readonly record struct MetricValue(double? Value, string WhyMissing = "")
{
    /// <summary>A lower bound of a missing value, or null. It is infinite for a duration that never ended.</summary>
    public double? AtLeast { get; init; }

    /// <summary>The value while the nodes of the window's restart were down, or null if few requests failed.</summary>
    public double? InRestart { get; init; }

    /// <summary>What the measurement examined, or null if that is not known.</summary>
    public Evidence? Evidence { get; init; }

    /// <summary>Compares the value with a limit that it may reach, but not pass.</summary>
    public Judgement Against(bool isUpper, double limit) =>
        Value is { } value ? ((isUpper ? value > limit : value < limit) ? Judgement.Failed : Judgement.Held)
        : isUpper ? (AtLeast > limit ? Judgement.Failed : Judgement.Unknown)
        : AtLeast >= limit ? Judgement.Held
        : Judgement.Unknown;

    /// <summary>Creates a missing value.</summary>
    public static MetricValue Missing(string reason) => new(null, reason);

    /// <summary>Returns the quotient, which is missing if either value is missing or the divisor is zero.</summary>
    public MetricValue DividedBy(MetricValue divisor) =>
        (Value, divisor.Value) switch
        {
            (null, _) => Missing(WhyMissing),
            (_, null) => Missing(divisor.WhyMissing),
            (_, 0) => Missing("The divisor is zero."),
            _ => new MetricValue(Value / divisor.Value) { Evidence = Evidence },
        };
}
