using Simulation.Kernel.Metrics;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Converts headline metrics and failed requests to JSON.</summary>
internal static class HeadlineJson
{
    public static JsonMap Of(HeadlineOutcome headline) =>
        new JsonMap()
            .With("key", headline.Key)
            .With("label", headline.Label)
            .With("unit", NameOf(headline.Unit))
            .With("value", headline.Real == RealValue.Unknown ? null : headline.Value)
            .WithOnly(headline.Text is not null, "text", headline.Text)
            .WithOnly(headline.IsLowerBound || headline.Real == RealValue.MayBeHigher, "is_lower_bound", true)
            .WithOnly(headline.Real == RealValue.MayBeLower, "is_upper_bound", true)
            .WithOnly(headline.IsInDoubt, "is_in_doubt", true);

    public static JsonMap Of(FailureOutcome failure) =>
        new JsonMap()
            .With("component", failure.Component)
            .With("count", failure.Count)
            .With("error", failure.Error)
            .With("first_ns", failure.First.Nanoseconds)
            .With("reason", failure.Reason);

    private static string NameOf(MetricUnit unit) =>
        unit switch
        {
            MetricUnit.Duration => "ns",
            MetricUnit.Ratio => "ratio",
            MetricUnit.Rate => "per_second",
            MetricUnit.Bytes => "bytes",
            MetricUnit.Money => "micro_usd",
            _ => "count",
        };
}
