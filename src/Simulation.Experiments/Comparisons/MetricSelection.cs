using Simulation.Experiments.Invocation;
using Simulation.Kernel.Quantities;
using Simulation.Measurement.Expressions;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Comparisons;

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
                Expression = Measure.Find(request.Expression)?.Name
                    ?? GateMetrics.ExpressionOf(request.Expression),
            };
            return request.HasWindow ? request : request with { During = during };
        }

        FailureRule Resolve(FailureRule rule)
        {
            MetricRequest request = Parse(rule.Measure!);
            bool isCount =
                request.Expression == Measure.StaleReads.Name
                && MetricRequest.Parse(rule.Measure!).Expression != Measure.StaleReads.Title
                && QuantityText.TryNumber(rule.Bound?.Limit ?? "", out _);
            return rule with
            {
                Measure = $"{(isCount ? request with { Expression = GateMetrics.StaleReadCount } : request)}",
            };
        }

        Rules = [.. rules.Select(rule => rule.Measure is null ? rule : Resolve(rule)).Distinct()];
        List<MetricRequest> named =
        [
            .. metrics.Select(Parse),
            .. Rules.Select(rule => rule.Measure).OfType<string>().Select(MetricRequest.Parse),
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

    /// <summary>Returns the expressions to measure in runs that have the given workloads.</summary>
    public List<MetricRequest> RequestsFor(IReadOnlyList<string> workloads)
    {
        List<MetricRequest> requests = [.. _selected.SelectMany(selected => Expand(selected, workloads))];
        return [.. requests.Union(requests.Where(one => one.Workload is not null).Select(AvailabilityOf))];
    }

    /// <summary>Returns the requests that rules limit, and that no rule names for a change.</summary>
    public IEnumerable<MetricRequest> BoundedRequestsFor(IReadOnlyList<string> workloads) =>
        _selected
            .Where(selected => Rules.Any(rule => rule.Measure == $"{selected}"))
            .Where(selected => Rules.All(rule => rule.Bound is not null || rule.Measure != $"{selected}"))
            .SelectMany(selected => Expand(selected, workloads));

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
            Measure? standard = StandardOf(selected);
            List<PlannedMetric> own = IsStandardOfWholeRun(selected)
                ? []
                : [.. Expand(selected, workloads).SelectMany(one => plans[one])];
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
                : selected.HasWindow
                    ? standard with
                    {
                        Name = $"{selected}",
                        Title = $"{selected with { Expression = standard.Title }}",
                    }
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
            bool isComplete =
                run.Workloads.Count == 1 && values.Exists(value => ReferenceEquals(value.Measure, shown));
            foreach (MetricRequest request in Expand(selected, run.Workloads))
            {
                // The run already has the standard metrics of each workload, and one workload is its own total.
                if (IsStandardOfWholeRun(selected) && (request.Workload is not null || isComplete))
                {
                    continue;
                }

                // As for whole runs, zero lost writes or aborts are no evidence if nothing was sent.
                string workload = request.Workload ?? "";
                MetricValue? found =
                    workload.Length > 0 && measure(AvailabilityOf(request)) is { Value: null }
                        ? MetricValue.Missing("The workload sent no requests in the window.")
                        : measure(request);
                measurements.AddRange(found is { } known ? [(workload, shown, known)] : []);
                if (found?.Value is { } value)
                {
                    values.Add((workload, shown, value));
                }
                else if (_named.Contains(selected) || (found is null && request == AvailabilityOf(request)))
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
            Metrics = [],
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
        GateMetrics.ClaimOf(_measures[selected]).Metric is "throughput" or "operations"
        || _parsed.GetValueOrDefault(selected)?.Metric.Aggregate is Aggregate.Rate or Aggregate.Count;

    private static Measure? StandardOf(MetricRequest selected) =>
        Measure.All.FirstOrDefault(one => one.Name == selected.Expression);

    private static bool IsStandardOfWholeRun(MetricRequest selected) =>
        !selected.HasWindow && StandardOf(selected) is not null;

    private static MetricRequest AvailabilityOf(MetricRequest request) =>
        request with
        {
            Expression = Measure.Availability.Expression!,
        };

    /// <summary>Returns the requests of a selected metric.</summary>
    private List<MetricRequest> Expand(MetricRequest selected, IReadOnlyList<string> workloads)
    {
        Measure? standard = StandardOf(selected);
        MetricRequest total = selected with { Expression = GateMetrics.ExpressionOf(selected.Expression) };
        if (standard?.Expression is null)
        {
            // The traffic of a whole run comes from the network's totals.
            return standard is null || (standard == Measure.Messages && selected.HasWindow) ? [total] : [];
        }

        // Workloads that each stay within a limit on lost writes can exceed it together.
        bool hasTotal =
            standard == Measure.LostWrites
            && (workloads.Count > 1 || !selected.HasWindow)
            && Rules.Any(rule => rule.Bound is not null && rule.Measure == $"{selected}");
        List<MetricRequest> requests = [.. workloads.Select(workload => total with { Workload = workload })];
        return hasTotal ? [.. requests, total] : requests;
    }

    private static CommandFailure NotStored(MetricRequest selected) =>
        Refuse(selected, StoredMetrics.NotStored);

    private static CommandFailure Refuse(MetricRequest selected, string reason) =>
        new(ExitCode.WrongCommand, $"cannot compare '{selected}': {reason}");
}
