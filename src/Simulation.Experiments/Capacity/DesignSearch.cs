using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Reports.Capacity;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Capacity;

/// <summary>The capacity search of one design. The other designs do not affect its steps.</summary>
internal sealed class DesignSearch : ILoadSearch
{
    private readonly SortedSet<string> _gapReasons = new(StringComparer.Ordinal);

    /// <summary>
    /// The factor by which the first load is reduced to measure the errors that do not depend on load.
    /// </summary>
    private const double BaselineDivisor = 4;

    /// <summary>The fewest measured requests that count as evidence that a load is sustained.</summary>
    private const int RequestsMin = 20;

    /// <summary>The number of requests during a recovery above which it is simulated only on request.</summary>
    private const double RecoveryRequestsMax = 100_000;

    private readonly PlannedRun _design;
    private readonly ScenarioCell _cell;
    private readonly CapacityOptions _options;
    private readonly LoadScenario _scenario;
    private readonly LoadCriterion _criterion;
    private readonly RunLength _length;
    private readonly DesignDoubts _doubts;

    /// <summary>The results of the seeds that have run at the current load.</summary>
    private readonly List<LoadPoint> _votes = [];
    private LoadBracket _bracket;
    private RecoverySearch? _recovery;
    private string? _whyUnknown;
    private string? _whyNoEvidence;
    private bool _hasFaultEffect;

    /// <summary>The first point, while it waits for the run that measures the errors at a light load.</summary>
    private LoadPoint? _awaitingBaseline;

    public DesignSearch(PlannedRun design, CapacityOptions options, CapacityFault? fault)
    {
        (_design, _cell, _options) = (design, design.Scenario!, options);
        _scenario = new LoadScenario(design, fault);
        _criterion = new LoadCriterion(_cell, options);
        _length = new RunLength(_cell.Options.Duration, _criterion.SmallestBudget, options.Measured)
        {
            IsShort = options.IsRough,
        };
        _bracket = new LoadBracket(_scenario.WrittenRate);
        _doubts = new DesignDoubts(_cell);
        _whyUnknown = _doubts.WhyUntestable(_scenario, _criterion, fault is null ? options.Fault : null);
    }

    /// <inheritdoc/>
    public bool IsComplete =>
        _whyUnknown is not null
        || (_whyNoEvidence is not null && _bracket.Low is not null)
        || (!_scenario.NeedsCalibration && _bracket.Next() is null);

    /// <summary>
    /// Returns the runs of the next step. Near the limit, a third seed runs only if the first two disagree.
    /// </summary>
    public IReadOnlyList<DerivedRun> NextRuns()
    {
        string label = string.Concat(_design.Cell.Select(value => $"{value.Key}={value.Value} "));
        if (_scenario.NeedsCalibration)
        {
            return [new DerivedRun(_design, _scenario.Calibration(), label + "as written")];
        }

        if (_awaitingBaseline is { } first)
        {
            double rate = first.Rate / BaselineDivisor;
            var (before, length) = _length.OfBaseline(rate);
            return
            [
                new DerivedRun(
                    _design,
                    _scenario.At(rate, before, length, 0).WithoutFaults(),
                    label + "baseline"
                ),
            ];
        }

        Probe probe = _bracket.Next()!.Value;
        var (settling, measured) = _length.Of(probe, _bracket);
        return
        [
            .. Enumerable
                .Range(_votes.Count, probe.IsPrecise && _votes.Count == 0 ? 2 : 1)
                .Select(seed => new DerivedRun(
                    _design,
                    _scenario.At(probe.Rate, settling, measured, seed),
                    label + CapacityText.Rate(probe.Rate)
                )),
        ];
    }

    /// <inheritdoc/>
    public void Record(IReadOnlyList<DerivedOutcome<LoadSample>> outcomes)
    {
        if (outcomes.Select(outcome => outcome.Problem).OfType<string>().FirstOrDefault() is { } problem)
        {
            _whyUnknown = DesignDoubts.CannotRun(problem);
        }

        List<LoadSample> samples = [.. outcomes.Select(outcome => outcome.Value).OfType<LoadSample>()];
        if (samples.Count < outcomes.Count)
        {
            return;
        }

        if (_scenario.NeedsCalibration)
        {
            _scenario.Calibrate(samples[0].Load);
            _bracket = new LoadBracket(_scenario.WrittenRate);
            _whyUnknown = _scenario.HasLoad ? null : DesignDoubts.NoRequests;
            return;
        }

        if (_awaitingBaseline is { } first)
        {
            _criterion.SetBaseline(samples[0].Load);
            _bracket.Add(first with { Violation = _criterion.ViolationOf(first.Outcome) });
            _awaitingBaseline = null;
            return;
        }

        _gapReasons.UnionWith(samples.SelectMany(sample => sample.GapReasons));
        _whyNoEvidence ??= samples
            .Where(sample => _criterion.ViolationOf(sample.Load) is null)
            .Select(sample =>
                sample.WhyNotApplied is { } reason
                    ? $"The fault {_options.Fault} did not take place: {reason}. Correct it, or omit --fault."
                    : sample.Gap ?? WorkPreconditions.WhyScriptMisbehaves(_cell)
            )
            .OfType<string>()
            .FirstOrDefault();
        Vote(_bracket.Next()!.Value, samples);
        if (
            _doubts.IdsOf(AssumptionMark.LowerBound) is { } ids
            && !samples[0].Load.Resources.Any(_doubts.IsKnown)
        )
        {
            _whyUnknown =
                $"The size of every worker pool is assumed ({ids}). Set 'workers' in the scenario or its facts file.";
        }
    }

    /// <summary>Starts the search that follows this one. Returns null without a capacity or a stall.</summary>
    public ILoadSearch? StartRecoverySearch()
    {
        if (_options.Stall is { Nanoseconds: 0 } || Result(null) is not { HasNumber: true } found)
        {
            return null;
        }

        Stall stall = new(found.Bottleneck?.Component, _options.Stall ?? Stall.DefaultLength);
        IReadOnlyList<DerivedRun> RunsAt(double rate)
        {
            var (settling, measured) = _length.Of(new Probe(rate, IsPrecise: false), _bracket);
            DerivedRun Run(string label, ScenarioDocument scenario) =>
                new(_design, scenario, $"{found.Label} {label} at {CapacityText.Rate(rate)}".TrimStart());
            DerivedRun stalled = Run("stall", _scenario.Stalled(rate, settling, measured, stall));
            SimDuration sameStart = settling + stall.Length + stall.Deadline;
            return _bracket.Low!.Outcome.Backlogs.Any(backlog => backlog.Level.Mean > 0)
                ? [stalled, Run("no stall", _scenario.At(rate, sameStart, measured, 0))]
                : [stalled];
        }

        double capacity = _bracket.Low!.Rate;
        bool isCostly =
            _options.Stall is null && capacity * stall.Deadline.TotalSeconds > RecoveryRequestsMax;
        return _recovery = new RecoverySearch(stall, capacity, RunsAt, _criterion)
        {
            Obstacle = isCostly
                ? $"it is slow to simulate at this load, so it needs --stall {stall.Length}"
                : null,
        };
    }

    /// <summary>Starts the runs that fill in the curve below the capacity. Returns null without a capacity.</summary>
    public ILoadSearch? StartCurve()
    {
        DerivedRun RunAt(double rate)
        {
            var (settling, measured) = _length.Of(new Probe(rate, IsPrecise: false), _bracket);
            return new(_design, _scenario.At(rate, settling, measured, 0), CapacityText.Rate(rate));
        }

        return Result(null).HasNumber ? new LoadCurve(_bracket, _criterion, RunAt) : null;
    }

    /// <summary>Returns what is known so far.</summary>
    /// <param name="stopReason">Why the search was stopped, or null if it was not.</param>
    public DesignCapacity Result(string? stopReason)
    {
        (CapacityVerdict verdict, string? reason) = Conclude(stopReason);
        bool isUnknown = verdict == CapacityVerdict.Unknown && IsComplete;
        Bottleneck? bottleneck =
            !isUnknown && _bracket.High is { } high
                ? BottleneckFinder.Find(high.Outcome) ?? _criterion.ConflictsIn(high.Outcome)
                : null;
        double sent = SentFraction();
        List<LoadPoint> points = [.. _bracket.Points.Select(one => one with { Rate = one.Rate * sent })];
        return new DesignCapacity(_design.Cell, verdict, isUnknown ? [] : points)
        {
            Seed = _design.Seed,
            WrittenRate = _scenario.WrittenRate,
            Criterion = _criterion.Describe(),
            Reason = reason,
            HasNoLimit =
                isUnknown
                && _whyUnknown is null
                && _bracket is { High: null, Low: { } low }
                && !low.Busiest.Any(),
            ExtrapolatedRate =
                verdict == CapacityVerdict.AtLeast && IsComplete
                    ? LoadBracket.CpuLimitOf(_bracket.Low!)
                    : null,
            Bottleneck = bottleneck,
            Recovery = _recovery?.Result(sent, stopReason),
            Notes = isUnknown
                ? []
                :
                [
                    .. _criterion.DescribeBaselines(),
                    .. _scenario.Notes,
                    .. _doubts.ModelAssumptions,
                    .. _gapReasons,
                    .. Caveats(),
                    .. CaveatsNearLimit(bottleneck),
                ],
        };
    }

    /// <summary>Returns the fraction of the load that is sent, which is below 1 if the fault stops clients.</summary>
    private double SentFraction()
    {
        double planned = _bracket.Points.Sum(point => point.Rate * point.Outcome.Length.TotalSeconds);
        double sent = _bracket.Points.Sum(point => point.Requests);
        return _options.Fault is not null && sent > 0 && LoadScenario.IsShort(sent, planned)
            ? sent / planned
            : 1;
    }

    private void Vote(Probe probe, List<LoadSample> samples)
    {
        _votes.AddRange(
            samples.Select(one => new LoadPoint(probe.Rate, one.Load, _criterion.ViolationOf(one.Load)))
        );
        samples.ForEach(_doubts.Observe);
        _hasFaultEffect |= samples.Exists(sample => !sample.HasIdleFault);
        if (_votes is [var first, var second] && first.IsSustained != second.IsSustained)
        {
            return;
        }

        samples.ForEach(sample => _length.Observe(sample.EventsPerSecond));
        LoadPoint point = _votes.First(vote => vote.IsSustained == _votes[^1].IsSustained) with
        {
            Seeds = _votes.Count,
        };
        _votes.Clear();
        if (_bracket.Points.Count == 0 && _criterion.NeedsBaseline(point.Outcome))
        {
            _awaitingBaseline = point;
            return;
        }

        _bracket.Add(point);
    }

    private (CapacityVerdict Verdict, string? Reason) Conclude(string? stopReason) =>
        (_whyUnknown, _bracket.Low, _bracket.High) switch
        {
            ({ } reason, _, _) => (CapacityVerdict.Unknown, reason),
            (_, not null, _) when _whyNoEvidence is not null => (CapacityVerdict.Unknown, _whyNoEvidence),
            (_, { Requests: 0 }, null) when IsComplete && _options.Fault is { } fault => (
                CapacityVerdict.Unknown,
                $"No client sent a request under the fault {fault}. Use 'clients' to place some outside its reach."
            ),
            (_, not null, _)
                when IsComplete
                    && _criterion.WhyUntested(_bracket.Points.Select(one => one.Outcome)) is { } idle => (
                CapacityVerdict.Unknown,
                idle
            ),
            (_, { Requests: < RequestsMin } low, _) when IsComplete => (
                CapacityVerdict.Unknown,
                $"Too few requests were measured near the limit: {low.Requests} of the {RequestsMin} needed. "
                    + "Raise --for."
            ),
            (_, var low, _) when !IsComplete => (
                low is not { Requests: >= RequestsMin }
                || _doubts.IdsOf(AssumptionMark.LowerBound) is not null
                    ? CapacityVerdict.Unknown
                    : CapacityVerdict.AtLeast,
                $"The search is incomplete: {stopReason}."
            ),
            (_, null, _) => (
                CapacityVerdict.None,
                "Lowering the load does not help. Fix the cause, or relax the limit that is missed."
            ),
            (_, { } low, null) when low.Busiest.Any() && _doubts.IdsOf(AssumptionMark.LowerBound) is null => (
                CapacityVerdict.AtLeast,
                "No higher load was tried. To find the limit, scale the scenario down, with fewer "
                    + "workers or longer service times."
            ),
            (_, _, null) => (CapacityVerdict.Unknown, _doubts.NoLimit),
            _ when _doubts.IdsOf(AssumptionMark.LowerBound) is { } ids => (
                CapacityVerdict.AtMost,
                $"The real limit may be lower, because the size of a worker pool is assumed ({ids})."
            ),
            _ => (CapacityVerdict.Found, null),
        };

    private IEnumerable<string> Caveats()
    {
        if (_options.Fault is { } fault && !_hasFaultEffect)
        {
            yield return $"The fault {fault} had no effect.";
        }

        if (SentFraction() is < 1 and var sent)
        {
            yield return $"The fault stops some clients, and the others send {CapacityText.Percent(sent)} of the "
                + "load. The rates count only the requests that were sent.";
        }

        if (_criterion.Unchecked.Count > 0)
        {
            yield return $"The errors of {string.Join(", ", _criterion.Unchecked)} are unknown and were not checked.";
        }

        foreach (string loss in (_bracket.Low?.Outcome.Workloads ?? []).SelectMany(DescribeLosses))
        {
            yield return loss;
        }

        IReadOnlyList<UnlimitedComponent> unlimited = _bracket.Low is null ? [] : _doubts.UnlimitedIn(null);
        foreach (UnlimitedComponent component in unlimited)
        {
            yield return component.WarningAbout("The capacity");
        }
    }

    private IEnumerable<string> CaveatsNearLimit(Bottleneck? bottleneck)
    {
        if (_bracket is not { Low: { } low, High: { } high })
        {
            yield break;
        }

        if (bottleneck is null)
        {
            yield return "No measured resource is saturated. Look for a rate limit, a bulkhead, or a "
                + "limit on batches in flight.";
        }

        foreach (string blocked in BottleneckFinder.DescribeBlocked(high, bottleneck))
        {
            yield return blocked;
        }

        foreach (WorkloadLoad one in low.Outcome.Workloads.Where(one => one.Aborted > one.Requests / 100))
        {
            yield return $"At the sustained load, {CapacityText.Percent((double)one.Aborted / one.Requests)} of the "
                + $"transactions of {one.Name} abort. 'simlab capacity --max-aborts' sets the limit.";
        }

        if (low.Requests < RunLength.QuickRequests && IsComplete && !_options.IsRough)
        {
            yield return $"Only {low.Requests} requests were measured at the sustained load. Raise --for "
                + "to get a more precise result.";
        }

        if (
            _cell.Options.Topology.MessageCost.Nanoseconds == 0
            && _doubts.UnlimitedIn(null) is []
            && !low.Busiest.Any(LoadBracket.IsStoreCpu)
        )
        {
            yield return "Messages cost no CPU time, because 'topology.message-cost' is not set.";
        }
    }

    private static IEnumerable<string> DescribeLosses(WorkloadLoad workload) =>
        from loss in workload.Losses
        select $"At the sustained load, {loss.Component} {(loss.IsUndelivered ? "never delivers" : "loses")} "
            + $"acknowledged writes, in {CapacityText.Percent(loss.Rate)} of the requests of {workload.Name}.";
}
