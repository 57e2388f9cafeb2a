using Simulation.Experiments.Variations;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Headlines;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>The trials that decide an expectation.</summary>
internal enum RequirementScope
{
    /// <summary>It depends on the file's faults and times, so only runs with those decide it.</summary>
    OwnFaults,

    /// <summary>It applies without a fault.</summary>
    Steady,

    /// <summary>It applies whenever a place is lost.</summary>
    UnderFailure,

    /// <summary>It covers a time range of a file without faults, such as that of a peak.</summary>
    Timed,

    /// <summary>A script or simlab adds the check to every run.</summary>
    Implied,
}

/// <summary>Decides which expectations of a scenario must hold when a place is lost.</summary>
internal sealed class Requirements(ScenarioCell cell)
{
    /// <summary>Whether any expectation limits what the loss of a place may cause.</summary>
    public bool LimitsFailure =>
        UnderFailure.Any()
        || Timed.Any()
        || (OwnOutage is not null && cell.Expectations.Any(one => one.During is not During.Steady));

    /// <summary>Whether a scenario with the loss of a place has any expectation that is not a warning.</summary>
    public bool KeepsAny => Carried.Any(one => !one.IsWarning);

    public bool LimitsSteady => In(RequirementScope.Steady).Any();

    public bool LimitsData => UnderFailure.Any(one => DataClaims.IsAboutData(ClaimOf(one)));

    /// <summary>Whether any expectation depends on the load.</summary>
    public bool LimitsService => Carried.Any(one => !DataClaims.IsAboutData(ClaimOf(one)));

    /// <summary>Whether an expectation allows some lost writes, so that their number or age decides it.</summary>
    public bool LimitsLosses => UnderFailure.Any(one => ClaimOf(one) is { MeasuresLosses: true, Limit: > 0 });

    /// <summary>The expectations that allow no lost write.</summary>
    public IEnumerable<PlannedExpectation> NoLoss =>
        UnderFailure.Where(one => DataClaims.ForbidsLoss(ClaimOf(one)));

    /// <summary>
    /// The file's first outage or crash, which represents the loss of any place. Null if it has none.
    /// </summary>
    public PlannedFault? OwnOutage => PlacedDesign.FaultsOf(cell).FirstOrDefault(IsOutage);

    public IEnumerable<PlannedExpectation> Timed => In(RequirementScope.Timed);

    /// <summary>The written expectations that the trials with the loss of a place leave out.</summary>
    public IEnumerable<PlannedExpectation> LeftOut => In(RequirementScope.OwnFaults);

    /// <summary>The limits on the length of an outage, such as that on <c>rto</c>.</summary>
    public IEnumerable<SimDuration> OutageLimits =>
        UnderFailure
            .Select(ClaimOf)
            .Where(LimitsOutageLength)
            .Select(one => new SimDuration((long)one.Limit!.Value));

    /// <summary>The metrics whose limits allow some harm, so that chance can decide them.</summary>
    public IEnumerable<(MetricRequest Request, Claim Claim)> Limits =>
        from one in Carried
        let claim = ClaimOf(one)
        where !one.IsWarning && claim is { Limit: > 0, LimitsHarm: true, Bounds: not Bounds.Both }
        let metric = MetricExpression.Of((Expectation.Compare)one.Expectation)
        // Only a ratio has a best value from which the distance to a lower bound can be measured.
        where claim.Bounds == Bounds.Upper || (metric.ResultUnit == MetricUnit.Ratio && claim.Limit < 1)
        select (new MetricRequest(metric.Text, one.During is During.Steady ? "steady" : null), claim);

    /// <summary>The first percentile of the latency that is limited, or else the 99th, with a short name.</summary>
    public (string Expression, string Label) Latency
    {
        get
        {
            PlannedExpectation? limit = Carried.FirstOrDefault(one =>
                ClaimOf(one) is { Metric: "latency", Percentile: not null, Divisor: null }
            );
            if (limit?.Expectation is not Expectation.Compare compare)
            {
                return ("p99(latency)", "p99");
            }

            IEnumerable<string> words = compare.Metric.Filters.Select(one => one.Value);
            return (
                MetricExpression.Of(compare).Text,
                string.Join(' ', words.Append($"p{ClaimOf(limit).Percentile}"))
            );
        }
    }

    /// <summary>The expectations that do not depend on the file's own faults and times.</summary>
    private IEnumerable<PlannedExpectation> Carried =>
        cell.Expectations.Where(one =>
            ScopeOf(one) is RequirementScope.Steady or RequirementScope.UnderFailure
        );

    private IEnumerable<PlannedExpectation> UnderFailure =>
        In(RequirementScope.UnderFailure).Where(one => !one.IsWarning);

    public static bool LimitsOutageLength(Claim claim) =>
        claim is { LimitsOutages: true, IsDuration: true, Percentile: null, Limit: not null };

    /// <summary>Returns an expectation as written, with its window.</summary>
    public static string Describe(PlannedExpectation expectation) =>
        new MetricRequest(
            expectation.Text,
            MetricRequests.TextOf(expectation.During),
            expectation.After
        ).ToString();

    /// <summary>Returns the scope of an expectation, or of a check without one.</summary>
    public RequirementScope ScopeOf(PlannedExpectation? expectation)
    {
        if (expectation is not { File: null })
        {
            return RequirementScope.Implied;
        }

        // An expectation that requires harm describes the file's own fault.
        Claim claim = ClaimOf(expectation);
        bool isGeneral =
            expectation.After is null && claim is not { LimitsHarm: false, Better: not Better.Neither };
        bool hasFaults = PlacedDesign.FaultsOf(cell).Any();
        IEnumerable<PlannedFault> outages = PlacedDesign.FaultsOf(cell).Where(IsOutage);
        return expectation.During switch
        {
            null when isGeneral => RequirementScope.UnderFailure,
            During.Steady when isGeneral => RequirementScope.Steady,
            During.WhileFault window when isGeneral && outages.Any(one => one.Id == window.FaultId) =>
                RequirementScope.UnderFailure,

            // Lost data and the length of an outage do not depend on how much else the range covers.
            During.Between range
                when isGeneral
                    && (DataClaims.IsAboutData(claim) || LimitsOutageLength(claim))
                    && (!hasFaults || outages.Any(one => range.Start <= one.At && one.At < range.End)) =>
                RequirementScope.UnderFailure,
            During.Between when !hasFaults => RequirementScope.Timed,
            _ => RequirementScope.OwnFaults,
        };
    }

    /// <summary>Returns a scenario with the expectations that apply to it.</summary>
    public TrialScenario AddTo(ScenarioDocument trial, TrialTimes times)
    {
        PlannedExpectation[] kept =
        [
            .. (times.AveragedUntil is null ? Carried.Concat(Timed) : Carried).Where(one =>
                times.FaultId is not null || !NeedsFault(one)
            ),
        ];
        IEnumerable<YamlNode> entries = kept.Select(one =>
            StretchedScenario.EntryOf(one, WindowOf(one, times))
        );
        return new(trial.With("expect", new YamlList(trial.Root.Span, [.. entries])), kept);
    }

    private IEnumerable<PlannedExpectation> In(RequirementScope scope) =>
        cell.Expectations.Where(one => ScopeOf(one) == scope);

    private bool NeedsFault(PlannedExpectation expectation) =>
        expectation.During is not null && ScopeOf(expectation) == RequirementScope.UnderFailure;

    private During? WindowOf(PlannedExpectation expectation, TrialTimes times)
    {
        if (NeedsFault(expectation))
        {
            // The writes that a loss destroys were acknowledged before it.
            return ClaimOf(expectation).MeasuresLosses ? null : new During.WhileFault(times.FaultId!);
        }

        return expectation.During is null && IsAverage(expectation) && times.AveragedUntil is { } end
            ? new During.Between(SimTime.Zero + cell.Options.Warmup, end)
            : expectation.During;
    }

    private static bool IsAverage(PlannedExpectation expectation) =>
        expectation.Expectation is Expectation.Compare compare
        && ClaimOf(expectation) is { LimitsOutages: true } claim
        && !LimitsOutageLength(claim)
        && !MetricExpression.Of(compare).IsTotal;

    private static bool IsOutage(PlannedFault fault) => fault.Options is OutageTarget or CrashOptions;

    private static Claim ClaimOf(PlannedExpectation expectation) => Claims.Of(expectation.Expectation);
}
