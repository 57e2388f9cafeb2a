using Simulation.Cli.Invocation;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>The metrics and windows that <c>--metric</c>, <c>--during</c> and <c>--fail-on</c> select.</summary>
/// <remarks>
/// A selected metric is either a standard metric, which has one value per workload, or an expression as in
/// <c>expect</c>, which has one value per run.
/// </remarks>
internal sealed class MetricSelection
{
    /// <summary>The metrics to show, in order.</summary>
    private readonly List<MetricRequest> _selected;

    /// <summary>The metrics that the user named, as opposed to the standard ones that are shown by default.</summary>
    private readonly HashSet<MetricRequest> _named;
    private readonly Dictionary<MetricRequest, Measure> _measures = [];

    /// <summary>The parsed form of each valid request. Empty before <see cref="Validate"/>.</summary>
    private readonly Dictionary<MetricRequest, Expectation.Compare> _parsed = [];
    private readonly bool _showsDefaults;

    /// <summary>Combines the options.</summary>
    /// <param name="metrics">The values of <c>--metric</c>. If there are none, the standard metrics are shown.</param>
    /// <param name="during">The window of the metrics that name none, or null for the whole run.</param>
    /// <param name="rules">The rules, whose metrics are always shown.</param>
    public MetricSelection(IReadOnlyList<string> metrics, string? during, IEnumerable<FailureRule> rules)
    {
        MetricRequest Parse(string text)
        {
            MetricRequest request = MetricRequest.Parse(text);
            request = request with
            {
                Expression =
                    Measure.Find(request.Expression)?.Name ?? GateMetrics.ExpressionOf(request.Expression),
            };
            return request.HasWindow ? request : request with { During = during };
        }

        Rules =
        [
            .. rules
                .Select(rule => rule.Measure is { } name ? rule with { Measure = $"{Parse(name)}" } : rule)
                .Distinct(),
        ];
        List<MetricRequest> named =
        [
            .. metrics.Concat(Rules.Select(rule => rule.Measure).OfType<string>()).Select(Parse),
        ];
        IEnumerable<MetricRequest> standard =
            metrics.Count == 0 ? Measure.All.Select(measure => Parse(measure.Name)) : [];
        _showsDefaults = metrics.Count == 0;
        _named = [.. named];
        _selected = [.. standard.Concat(named).Distinct()];
    }

    private static string StandardNames => string.Join(", ", Measure.All.Select(one => one.Name));

    /// <summary>The rules, with the names under which their metrics are shown.</summary>
    public IReadOnlyList<FailureRule> Rules { get; }

    /// <summary>Whether the selection needs only the standard metrics of whole runs.</summary>
    public bool IsStandard => _selected.TrueForAll(IsStandardOfWholeRun);

    /// <summary>Returns the expressions to measure in runs that have the given workloads.</summary>
    public List<MetricRequest> RequestsFor(IEnumerable<string> workloads) =>
        [
            .. _selected
                .SelectMany(selected => Expand(selected, [.. workloads]))
                .Select(one => one.Request)
                .Distinct(),
        ];

    /// <summary>Checks the selection against the requests as each run would measure them.</summary>
    /// <exception cref="CommandFailure">A metric or window is valid in no run, or a rule has no direction.</exception>
    public void Validate(IReadOnlyList<string> workloads, IReadOnlyList<PlannedMetric> planned)
    {
        foreach (PlannedMetric one in planned.Where(one => one.Planned is not null))
        {
            _parsed[one.Request] = (Expectation.Compare)one.Planned!.Expectation;
        }

        ILookup<MetricRequest, PlannedMetric> plans = planned.ToLookup(one => one.Request);
        foreach (MetricRequest selected in _selected)
        {
            Measure? standard = Measure.Find(selected.Expression);
            List<PlannedMetric> own = [.. Expand(selected, workloads).SelectMany(one => plans[one.Request])];
            PlannedExpectation? valid = own.Select(one => one.Planned)
                .OfType<PlannedExpectation>()
                .FirstOrDefault();

            // The default metrics include stale reads, which a scripted workload does not have.
            if (
                own.Count > 0
                && valid is null
                && (standard != Measure.StaleReads || _named.Contains(selected))
            )
            {
                string names =
                    selected.Expression.All(letter =>
                        char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_'
                    ) && standard is null
                        ? $"\nthe standard metrics are {StandardNames}; 'simlab list metrics' shows the others"
                        : "";
                throw Refuse(selected, own[0].Problem + names);
            }

            if (standard == Measure.MessageBytes && selected.HasWindow && _named.Contains(selected))
            {
                throw Refuse(selected, "it is measured only over the whole run");
            }

            _measures[selected] =
                standard is null ? GateMetrics.MeasureOf(selected, (Expectation.Compare)valid!.Expectation)
                : selected.HasWindow ? standard with { Name = $"{selected}" }
                : standard;
        }

        RequireDirections();
        foreach (FailureRule rule in Rules.Where(rule => rule.Bound is not null))
        {
            _ = GateMetrics.LimitOf(rule.Bound!, _measures[MetricRequest.Parse(rule.Measure!)]);
        }
    }

    /// <summary>Returns a run with exactly the selected metrics. Call <see cref="Validate"/> first.</summary>
    /// <param name="run">The run with its standard metrics.</param>
    /// <param name="measure">Returns the value of one of the requests from <see cref="RequestsFor"/>.</param>
    /// <exception cref="CommandFailure">
    /// The run is a stored result that lacks the data for a metric that the user named.
    /// </exception>
    public MeasuredRun Apply(MeasuredRun run, Func<MetricRequest, MetricValue?> measure)
    {
        List<(string Workload, Measure Measure, double Value)> values = [];
        List<(string Workload, Measure Measure, string Reason)> gaps = [];
        List<(string Workload, Measure Measure, MetricValue Found)> measurements = [.. run.Measurements];
        foreach (MetricRequest selected in _selected)
        {
            Measure shown = _measures[selected];
            values.AddRange(run.Values.Where(value => ReferenceEquals(value.Measure, shown)));
            foreach ((string workload, MetricRequest request) in Expand(selected, run.Workloads))
            {
                // As for whole runs, zero lost writes or aborts are no evidence if nothing was sent.
                bool isIdle =
                    workload.Length > 0
                    && measure(request with { Expression = "availability" }) is { Value: null };
                MetricValue? found = isIdle
                    ? MetricValue.Missing("The workload sent no requests in the window.")
                    : measure(request);
                measurements.AddRange(found is { } known ? [(workload, shown, known)] : []);
                if (found?.Value is { } value)
                {
                    values.Add((workload, shown, value));
                }
                else if (_named.Contains(selected))
                {
                    gaps.Add((workload, shown, found?.WhyMissing ?? throw NotStored(selected)));
                }
            }
        }

        return run with
        {
            Values = values,
            ComparesThroughput = _named.Any(IsThroughput),
            MissedWrites = IsAdded(Measure.MissedWrites.Name) ? run.MissedWrites : null,
            ScriptChecks = [.. run.ScriptChecks.Where(check => IsAdded(check.Name))],
            Gaps = gaps,
            Measurements = measurements,
            IdleWorkloads =
            [
                .. run.Workloads.Where(name =>
                    !run.Values.Any(one => one.Workload == name && one.Measure == Measure.Availability)
                ),
            ],
        };
    }

    /// <summary>Returns whether the comparison may add a metric that only some runs have.</summary>
    private bool IsAdded(string metric) => _showsDefaults && !_named.Contains(MetricRequest.Parse(metric));

    /// <summary>Rejects a rule with <c>worse</c> that covers a metric without a better direction.</summary>
    private void RequireDirections()
    {
        bool hasAnyWorse = Rules.Any(rule => rule is { Measure: null, Direction: null });
        foreach (string name in _measures.Values.Where(one => !one.HasDirection).Select(one => one.Name))
        {
            List<FailureRule> rules = [.. Rules.Where(rule => rule.Measure == name)];
            string? advice =
                rules.Exists(rule => rule.Direction is null) ? "write 'higher' or 'lower' instead of 'worse'"
                : rules.Count == 0 && hasAnyWorse
                    ? $"'any worse' cannot check it, so add --fail-on '{name} higher' or '{name} lower'"
                : null;
            if (advice is not null)
            {
                throw new CommandFailure(
                    ExitCode.WrongCommand,
                    $"--fail-on: '{name}' has no better or worse direction; {advice}"
                );
            }
        }
    }

    private bool IsThroughput(MetricRequest selected) =>
        _measures[selected].Claim.Metric is "throughput" or "operations"
        || _parsed.GetValueOrDefault(selected)?.Metric.Aggregate is Aggregate.Rate or Aggregate.Count;

    private static bool IsStandardOfWholeRun(MetricRequest selected) =>
        !selected.HasWindow && Measure.Find(selected.Expression) is not null;

    /// <summary>Returns the requests of a selected metric, each with its workload or an empty string.</summary>
    private static IEnumerable<(string Workload, MetricRequest Request)> Expand(
        MetricRequest selected,
        IReadOnlyList<string> workloads
    ) =>
        Measure.Find(selected.Expression) is not { } standard
            ? [("", selected)]
            : from entry in GateMetrics.StandardExpressions
            where selected.HasWindow && entry.Measure == standard
            from workload in standard == Measure.Messages ? [""] : workloads
            select (
                workload,
                selected with
                {
                    Expression = entry.Expression,
                    Workload = workload.Length == 0 ? null : workload,
                }
            );

    private static CommandFailure NotStored(MetricRequest selected) =>
        Refuse(selected, StoredMetrics.NotStored);

    private static CommandFailure Refuse(MetricRequest selected, string reason) =>
        new(ExitCode.WrongCommand, $"cannot compare '{selected}': {reason}");
}
