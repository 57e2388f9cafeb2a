using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Language.Format;
using Simulation.Reports.Capacity;
using Simulation.Results.Running;

namespace Simulation.Experiments.Capacity;

/// <summary>Tests whether one design carries a stated load, first without faults and then under each outage.</summary>
/// <remarks>
/// All runs have the same seed. Another seed elects other leaders, so a majority of seeds would outvote the one in
/// which the lost node matters.
/// </remarks>
internal sealed class SizingSearch : ILoadSearch
{
    /// <summary>The number of outages per step. It is fixed, so that the result does not depend on the cores.</summary>
    private const int StepSize = 4;
    private const int RequestsMin = 100;

    private readonly PlannedRun _design;
    private readonly CapacityOptions _options;
    private readonly CapacityFault? _fault;
    private readonly double _load;
    private readonly LoadScenario _scenario;
    private readonly LoadCriterion _criterion;
    private readonly RunLength _length;
    private readonly DesignDoubts _doubts;
    private readonly List<(string Condition, CapacityFault? Fault)> _pending = [(SizingCase.Healthy, null)];
    private readonly List<SizingCase> _cases = [];

    /// <summary>The light run, which gives the delays and the errors that do not depend on the load.</summary>
    private LoadPoint? _light;

    public SizingSearch(PlannedRun design, CapacityOptions options, CapacityFault? fault)
    {
        (_design, _options, _fault, _load) = (design, options, fault, options.Load!.Value);
        _scenario = new LoadScenario(design, fault: null);
        _criterion = new LoadCriterion(design.Scenario!, options);
        _length = new RunLength(
            design.Scenario!.Options.Duration,
            _criterion.SmallestBudget,
            options.Measured
        );
        _doubts = new DesignDoubts(design.Scenario);
        GiveUpIf(_doubts.WhyUntestable(_scenario, _criterion, fault is null ? options.Fault : null));
    }

    /// <inheritdoc/>
    public bool IsComplete => _pending.Count == 0;

    private double LightRate => Math.Min(_load / 4, LoadBracket.FirstRateMax);

    /// <inheritdoc/>
    public IReadOnlyList<DerivedRun> NextRuns()
    {
        string label = string.Concat(_design.Cell.Select(value => $"{value.Key}={value.Value} "));
        if (_scenario.NeedsCalibration)
        {
            return [new(_design, _scenario.Calibration(), label + "as written")];
        }

        var (settling, measured) = _light is null
            ? _length.OfBaseline(LightRate)
            : _length.OfStated(_load, _light);
        return
        [
            .. _pending
                .Take(StepSize)
                .Select(one => new DerivedRun(
                    _design,
                    _scenario.Under(one.Fault).At(_light is null ? LightRate : _load, settling, measured, 0),
                    label + one.Condition
                )),
        ];
    }

    /// <inheritdoc/>
    public void Record(IReadOnlyList<DerivedOutcome<LoadSample>> outcomes)
    {
        if (outcomes.Any(outcome => outcome.Value is null))
        {
            GiveUpIf(
                outcomes
                    .Select(one => one.Problem)
                    .OfType<string>()
                    .Select(DesignDoubts.CannotRun)
                    .FirstOrDefault()
            );
            return;
        }

        LoadSample first = outcomes[0].Value!;
        _doubts.Observe(first);
        if (_scenario.NeedsCalibration)
        {
            _scenario.Calibrate(first.Load);
            GiveUpIf(_scenario.HasLoad ? null : DesignDoubts.NoRequests);
        }
        else if (_light is null)
        {
            _light = new LoadPoint(LightRate, first.Load, Violation: null);
            _length.Observe(first.EventsPerSecond);
            if (_criterion.NeedsBaseline(first.Load))
            {
                _criterion.SetBaseline(first.Load);
            }
        }
        else
        {
            _cases.AddRange(
                _pending.Zip(outcomes, (one, outcome) => Evaluate(one.Condition, one.Fault, outcome.Value!))
            );
            _pending.RemoveRange(0, outcomes.Count);
            _pending.RemoveAll(next =>
                _cases.Exists(one => one.Condition == next.Condition && one.Verdict == Judgement.Failed)
            );
            if (_cases is [{ Verdict: Judgement.Held }])
            {
                PlanOutages(first.Load);
            }
        }
    }

    /// <summary>Returns what is known so far.</summary>
    /// <param name="stopReason">Why the search was stopped, or null if it was not.</param>
    public DesignSizing Result(string? stopReason) =>
        new(
            _design.Cell,
            _design.Seed,
            [.. _cases, .. PendingAsUnknown($"The search is incomplete: {stopReason}.")],
            [
                $"A design carries the load if it has {_criterion.Describe()}.",
                .. _criterion.DescribeBaselines(),
                .. _cases
                    .Where(one => one.Verdict != Judgement.Held)
                    .Select(one => CapacityText.DescribeSkew(one.Bottleneck?.Resource))
                    .OfType<string>()
                    .Take(1),
                .. _scenario.Notes,
                .. _doubts.ModelAssumptions,
                .. _cases
                    .Take(1)
                    .Where(one => one.Verdict == Judgement.Held)
                    .SelectMany(one => _doubts.UnlimitedIn(one.Point!.Outcome))
                    .Select(one => one.WarningAbout("The result")),
            ]
        );

    private IEnumerable<SizingCase> PendingAsUnknown(string reason) =>
        _pending.Select(one => new SizingCase(one.Condition, Judgement.Unknown, reason)).Distinct();

    private void GiveUpIf(string? reason)
    {
        if (reason is not null)
        {
            _cases.AddRange(PendingAsUnknown(reason));
            _pending.Clear();
        }
    }

    private void PlanOutages(LoadOutcome healthy)
    {
        foreach (string domain in _options.Survives)
        {
            string condition = $"{domain} down";
            List<CapacityFault> outages =
            [
                .. Outage.AllOf(domain, _design.Scenario!.Options.Topology, healthy),
            ];
            outages.ForEach(outage => _pending.Add((condition, outage)));
            if (outages.Count == 0)
            {
                _cases.Add(
                    new(
                        condition,
                        Judgement.Unknown,
                        $"No server runs in a {domain}. Set '{domain}s' under 'topology'."
                    )
                );
            }
        }

        if (_fault is not null)
        {
            _pending.Add(($"fault {_fault.Id}", _fault));
        }
    }

    private SizingCase Evaluate(string condition, CapacityFault? fault, LoadSample sample)
    {
        LoadPoint point = new(_load, sample.Load, _criterion.ViolationOf(sample.Load));
        ResourceLoad? busiest = sample
            .Load.Resources.Select(AsServer)
            .MaxBy(one => (MayBeSaturated(one), BottleneckFinder.LimitingUtilization(one)));
        SizingCase result =
            point.Violation is { } violation ? new(condition, Judgement.Failed, $"At this load, {violation}.")
            : WhyNoEvidence(sample, busiest) is { } doubt ? new(condition, Judgement.Unknown, doubt)
            : new(condition, Judgement.Held, Reason: null);
        return result with
        {
            Lost = fault == _fault ? null : fault?.Id,
            Point = point,
            Bottleneck =
                !point.IsSustained ? BottleneckFinder.Find(sample.Load) ?? _criterion.ConflictsIn(sample.Load)
                : busiest is null ? null
                : new Bottleneck(CapacityText.NameOf(busiest), busiest.Component, busiest),
        };
    }

    /// <summary>Replaces a shard's locks with the lock of its hottest key.</summary>
    private static ResourceLoad AsServer(ResourceLoad resource) =>
        resource is { Size: 0, HottestKeyUtilization: var held }
            ? resource with
            {
                Size = 1,
                Utilization = held,
                OwnUtilization = held,
            }
            : resource;

    /// <summary>
    /// Returns whether a resource is within the measurement error of its limit. The margin is at least
    /// three standard deviations of its Poisson arrivals, which matters if it gets a small part of the requests.
    /// </summary>
    private static bool MayBeSaturated(ResourceLoad resource) =>
        BottleneckFinder.LimitingUtilization(resource)
            * Math.Max(CapacityReport.Resolution, 1 + (3 / Math.Sqrt(Math.Max(1, resource.Jobs))))
        > 1;

    /// <summary>Returns why a run that met the limits is no evidence, or null.</summary>
    private string? WhyNoEvidence(LoadSample sample, ResourceLoad? busiest)
    {
        double planned = _load * sample.Load.Length.TotalSeconds;
        long sent = sample.Load.Workloads.Sum(one => one.Arrivals);
        string? assumed = _doubts.IdsOf(AssumptionMark.LowerBound) ?? _doubts.IdsOf(AssumptionMark.Unknown);
        UnlimitedComponent? unlimited = _doubts
            .UnlimitedIn(sample.Load)
            .FirstOrDefault(one => one.IsHeavilyLoaded);
        return sample switch
        {
            { WhyNotApplied: { } reason } => $"The fault did not take place: {reason}.",
            { Gap: { } gap } => gap,
            _ when LoadScenario.IsShort(sent, planned) =>
                $"The clients sent only {CapacityText.Percent(sent / planned)} of the load. "
                    + "Set 'clients: spared' on the fault.",
            _ when sent < RequestsMin => $"Only {sent} requests were measured. Raise --for.",
            _ when _criterion.WhyUntested([sample.Load]) is { } idle => idle,
            _ when sample.Load.Resources.All(one => one.Size == 0) => _doubts.NoLimit,
            _ when unlimited is not null => unlimited.WarningAbout("The result"),
            _ when assumed is not null =>
                $"The result rests on assumed values ({assumed}). Set them in the scenario.",
            _ when MayBeSaturated(busiest!) =>
                "The bottleneck is too close to saturation to decide. Add capacity or lower --load. If it is less "
                    + "than 95% busy, a longer --for may also decide.",
            _ => null,
        };
    }
}
