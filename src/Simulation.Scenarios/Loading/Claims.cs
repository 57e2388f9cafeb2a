using Simulation.Kernel.Metrics;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>Reduces parsed expressions to the claims that results carry.</summary>
internal static class Claims
{
    public static Claim Of(Expectation.Compare compare) =>
        Of(compare.Metric, compare.Divisor) with
        {
            LimitsOutages =
                compare.Operator is Comparison.Greater or Comparison.GreaterOrEqual
                || compare is { Operator: Comparison.Equal, Limit.Numerator: > 0 }
                    ? Claim.ServiceMetrics.Contains(compare.Metric.Metric, StringComparer.Ordinal)
                    : compare.IsUpperBound
                        && Claim.OutageMetrics.Contains(compare.Metric.Metric, StringComparer.Ordinal),
            IsExact =
                compare is { Operator: Comparison.Equal, Limit: { Unit: MetricUnit.Count } limit }
                && (limit.Numerator == 0 || limit.Numerator == limit.Denominator),
        };

    public static Claim Of(MetricCall call, MetricCall? divisor = null)
    {
        // A quotient is limited to a workload or component only if both of its parts are.
        string? Filter(string key) =>
            call
                .Filters.FirstOrDefault(one => one.Key == key && divisor?.Filters.Contains(one) != false)
                .Value;
        return new(call.Metric)
        {
            Divisor = divisor?.Metric,
            Workload = Filter("workload"),
            Component = Filter("component"),
            IsPartial = call.Filters.Any(one => one.Key != "workload"),
            Percentile = call.Aggregate switch
            {
                Aggregate.P50 => 50,
                Aggregate.P90 => 90,
                Aggregate.P95 => 95,
                Aggregate.P99 => 99,
                Aggregate.P999 => 99.9,
                _ => null,
            },
        };
    }
}
