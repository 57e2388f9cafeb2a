using Simulation.Checkers;
using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>Reduces parsed expressions to the claims that results carry.</summary>
internal static class Claims
{
    /// <summary>The strongest models that a lost write does not violate.</summary>
    private static readonly string[] LossTolerantModels = ["at-most-once", "in-order", "strong-eventual"];

    public static Claim Of(Expectation expectation) =>
        expectation switch
        {
            Expectation.Compare compare => Of(compare),
            Expectation.IsModel one => OfModels(one.Workload, [one.Model]),
            Expectation.Satisfies several => OfModels(several.Workload, several.Models),
            Expectation.Never never => new() { Kind = ClaimKind.ForbiddenEvent, Forbidden = never.EventName },
            Expectation.AlertQuiet quiet => Claim.GoodService with { Objective = quiet.Alert },
            Expectation.AlertFired fired => Claim.GoodService with
            {
                Bounds = Bounds.Lower,
                Objective = fired.Alert,
            },
            _ => new(),
        };

    public static Claim Of(Expectation.Compare compare)
    {
        double limit = compare.Limit.ToDouble();
        bool isAll = compare.Limit.Unit == MetricUnit.Ratio && limit is 1;
        return Of(compare.Metric, compare.Unit, compare.Divisor) with
        {
            Bounds = compare.Operator switch
            {
                Comparison.Less or Comparison.LessOrEqual => Bounds.Upper,
                Comparison.Greater or Comparison.GreaterOrEqual => Bounds.Lower,
                Comparison.Equal when limit is 0 || isAll => isAll ? Bounds.Lower : Bounds.Upper,
                Comparison.NotEqual when limit is 0 || isAll => isAll ? Bounds.Upper : Bounds.Lower,
                _ => Bounds.Both,
            },
            Limit = limit,
            IsExact =
                compare is { Operator: Comparison.Equal, Limit.Unit: MetricUnit.Count } && limit is 0 or 1,
        };
    }

    /// <summary>Returns a claim without a bound.</summary>
    /// <param name="unit">The unit of the metric and its divisor, after aggregation.</param>
    public static Claim Of(MetricCall call, MetricUnit unit, MetricCall? divisor = null)
    {
        string? Filter(string key) => call.Filters.FirstOrDefault(one => one.Key == key).Value;

        MetricNature? nature = MetricCatalog.Find(call.Metric)?.Nature;
        bool countsSamples =
            call.Aggregate is Aggregate.Count or Aggregate.Rate
            && MetricCatalog.Find(call.Metric) is { IsDistribution: true };
        return new(call.Metric)
        {
            // Each successful request gives one sample.
            Subjects = countsSamples ? Subjects.Service : nature?.Subjects ?? Subjects.None,
            Better = nature switch
            {
                { ImprovesWithOutage: true } => Better.Higher,
                not null => countsSamples ? Better.Higher : nature.Better,
                _ when unit == MetricUnit.Ratio && ScriptOutcome.IsMetric(call.Metric) => Better.Higher,
                _ => unit == MetricUnit.Duration ? Better.Lower : Better.Neither,
            },
            IsDuration = unit == MetricUnit.Duration && divisor is null,
            Divisor = divisor is null ? null : OfDivisor(divisor, unit),
            Workload = Filter("workload"),
            Region = call.Filters.All(one => one.Key is "workload" or "region") ? Filter("region") : null,
            Component = Filter("component"),
            Objective = Filter("slo") ?? Filter("alert"),
            IsPartial = call.Filters.Any(one => one.Key != "workload"),
            Percentile = (double?)call.Aggregate?.Percentile,
        };
    }

    /// <summary>Returns the claim that a workload's history satisfies some models.</summary>
    public static Claim OfModels(string workload, IReadOnlyList<string> names)
    {
        ConsistencyModel[] models = [.. names.Select(ConsistencyModels.Find).OfType<ConsistencyModel>()];
        bool toleratesLoss = models.All(model =>
            LossTolerantModels.Any(one => ConsistencyModels.Implies(ConsistencyModels.Find(one)!, model))
        );
        bool AnyImplies(string name) =>
            models.Any(model => ConsistencyModels.Implies(model, ConsistencyModels.Find(name)!));

        return new()
        {
            Kind = ClaimKind.History,
            Workload = workload,
            Subjects = toleratesLoss ? Subjects.None : Subjects.Durability | Subjects.Freshness,
            Better = Better.Lower,
            Bounds = Bounds.Upper,
            IsOfOwnData = models.All(model => model.Scope != ModelScope.Messages),
            NeedsMonotonicReads = AnyImplies("monotonic-reads"),
            NeedsOwnWrites = AnyImplies("read-your-writes"),
        };
    }

    /// <summary>Returns whether an expectation asks only that some data was wrong.</summary>
    public static bool DemandsWrongData(ScenarioCell cell, Expectation expectation)
    {
        if (expectation is not Expectation.Compare compare)
        {
            return expectation is Expectation.IsNotModel;
        }

        (Claim claim, string metric) = (Of(compare), compare.Metric.Metric);
        bool countsWrongData =
            claim.Subjects is not Subjects.None && !claim.Subjects.HasFlag(Subjects.Service)
            || MetricCatalog.Find(metric)?.Nature is { IsOfWrites: true }
            || cell.Components.Any(owner =>
                owner.Kind.Headlines.Any(one => one.IsAnomaly && metric == $"{owner.Name}.{one.Metric}")
            );
        return !claim.LimitsHarm
            && (
                countsWrongData
                || (claim.Better == Better.Higher && cell.ScriptChecks.Any(one => one.Metric == metric))
            );
    }

    /// <summary>A number of samples only scales a quotient, which stays about the subject of its dividend.</summary>
    private static Claim OfDivisor(MetricCall call, MetricUnit unit) =>
        call.Aggregate is Aggregate.Count or Aggregate.Rate
            ? Of(call, unit) with
            {
                Subjects = Subjects.None,
            }
            : Of(call, unit);
}
