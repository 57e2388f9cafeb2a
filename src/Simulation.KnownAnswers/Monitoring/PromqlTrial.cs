using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Platform.Monitoring;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.KnownAnswers.Monitoring;

/// <summary>A query's values by label set, written as <c>a=b,c=d</c>. Null means that the query failed.</summary>
internal sealed record PromqlResult(IReadOnlyDictionary<string, double>? Values)
{
    /// <summary>Returns whether two results have the same series, and values that differ only by rounding.</summary>
    public bool Matches(PromqlResult other) =>
        Values?.Count == other.Values?.Count
        && Values?.All(one =>
            other.Values!.TryGetValue(one.Key, out double value)
            && (
                value.Equals(one.Value)
                || Math.Abs(value - one.Value) <= 1e-9 * (1 + Math.Min(Math.Abs(value), Math.Abs(one.Value)))
            )
        ) != false;
}

/// <summary>Seeded random series, queries and alerting rules, for a differential test against Prometheus.</summary>
internal sealed class PromqlTrial
{
    /// <summary>The time between samples, and between evaluations of the rules.</summary>
    public const int IntervalSeconds = 15;

    public const int SampleCount = 60;

    private const int QueryCount = 500;
    private const int AlertCount = 40;

    private readonly List<(SeriesName Name, double?[] Values)> _series = [];

    public PromqlTrial(ulong seed)
    {
        var random = new RandomStream(seed);
        AddSeries(random);
        Queries =
        [
            .. Enumerable
                .Range(0, QueryCount)
                .Select(_ =>
                    (PromqlGrammar.Query(random), (random.NextBelow(SampleCount) * IntervalSeconds) + 7)
                ),
        ];
        Options = new MonitoringOptions
        {
            Targets = [],
            Evaluate = IntervalSeconds.Seconds,
            Rules =
            [
                new()
                {
                    Record = "job:errors:ratio",
                    Expr =
                        "sum by (job) (rate(requests{code=~\"5..\"}[46s])) / sum by (job) (rate(requests[46s]))",
                },
            ],
            Alerts =
            [
                .. Enumerable
                    .Range(0, AlertCount)
                    .Select(number => new AlertingOptions
                    {
                        Name = FormattableString.Invariant($"alert{number}"),
                        Expr = PromqlGrammar.AlertCondition(random),
                        For = (10 * random.NextBelow(7)).Seconds,
                        Keep = (20 * random.NextBelow(3)).Seconds,
                        Labels = [new("severity", "page")],
                    }),
            ],
        };
    }

    /// <summary>The samples of each series, one per interval from time 0. Null is a missing sample.</summary>
    public IReadOnlyList<(SeriesName Name, double?[] Values)> Series => _series;

    public IReadOnlyList<(string Text, int Seconds)> Queries { get; }

    /// <summary>The recording and alerting rules.</summary>
    public MonitoringOptions Options { get; }

    /// <summary>Evaluates each query at its time, or that many seconds later for a negative control.</summary>
    public IEnumerable<PromqlResult> EvaluateQueries(int delaySeconds = 0)
    {
        SeriesStore store = CreateStore();
        MonitoringQueries known = MonitoringQueries.GetOrCreate(Options);
        var patterns = new LabelPatterns();
        foreach ((string text, int seconds) in Queries)
        {
            Query query = QueryParser.Parse(text, known.AvailableSeries, out _, patterns, known.DefaultStepMs)
                ?? throw new InvariantViolation($"the generated query {text} is valid");
            var evaluator = new QueryEvaluator(
                store,
                (seconds + delaySeconds) * 1_000L,
                MonitoringQueries.ToMilliseconds(Options.Lookback)
            );
            Dictionary<string, double>? values = null;
            try
            {
                values = evaluator.Evaluate(query).ToDictionary(one => one.Labels.Text, one => one.Value);
            }
            catch (QueryFailedException)
            {
                // Prometheus must fail on the same query.
            }

            yield return new PromqlResult(values);
        }
    }

    /// <summary>
    /// Returns the firing alerts after each evaluation, like the series <c>ALERTS</c>. A negative control adds
    /// seconds to each alert's <c>for</c>.
    /// </summary>
    public IEnumerable<PromqlResult> EvaluateAlerts(int delaySeconds = 0)
    {
        var rules = new RuleEvaluator(
            Options with
            {
                Alerts =
                [
                    .. Options.Alerts.Select(alert => alert with { For = alert.For + delaySeconds.Seconds }),
                ],
            },
            CreateStore()
        );
        var firing = new Dictionary<string, double>(StringComparer.Ordinal);
        for (int index = 0; index < SampleCount; index++)
        {
            rules.Evaluate(index * IntervalSeconds * 1_000L, (_, _, changes) =>
            {
                foreach ((string name, LabelSet labels, bool isFiring) in changes)
                {
                    string key = labels.With("alertname", name).With("alertstate", "firing").Text;
                    Invariant.That(isFiring ? firing.TryAdd(key, 1) : firing.Remove(key));
                }
            });
            yield return new PromqlResult(firing.ToDictionary());
        }
    }

    private SeriesStore CreateStore()
    {
        var store = new SeriesStore();
        foreach ((SeriesName name, double?[] values) in _series)
        {
            foreach ((int index, double? value) in values.Index().Where(one => one.Item is not null))
            {
                store.GetOrAdd(name).TryAppend(index * IntervalSeconds * 1_000L, value!.Value);
            }
        }

        return store;
    }

    /// <summary>Generates the input series.</summary>
    /// <remarks>
    /// Prometheus 2 and 3 extrapolate differently if a counter is near zero after a gap. So a counter here has
    /// either resets or gaps, and starts far from zero.
    /// </remarks>
    private void AddSeries(RandomStream random)
    {
        const double Start = 100_000;
        string[] jobs = ["api", "api", "web", "web"];
        string[] bounds = ["0.1", "0.5", "2.5", "+Inf"];
        foreach ((int index, string job) in jobs.Index())
        {
            string labels = FormattableString.Invariant($"job={job},instance=i{index + 1}");
            Add("up", labels, hasGaps: true, last =>
                random.NextBelow(5) == 0 ? (last == 0 ? 1 : 0) : Math.Min(last, 1)
            );
            Add("queue", labels, hasGaps: true, _ => (60 * random.NextUnit()) - 10);
            Add("requests", labels + ",code=2xx", hasGaps: true, last => last + (90 * random.NextUnit()));
            Add("requests", labels + ",code=5xx", hasGaps: false, last =>
                (last != Start && random.NextBelow(12) == 0 ? 0 : last) + (90 * random.NextUnit())
            );
        }

        foreach (string job in jobs.Distinct())
        {
            Add("busy", $"job={job},version=v1", hasGaps: true, _ => 20 * random.NextUnit());
            foreach ((int index, string bound) in bounds.Index())
            {
                Add("latency_bucket", $"job={job},le={bound}", hasGaps: false, last =>
                    last + index + (2 * random.NextUnit())
                );
            }
        }

        void Add(string name, string labels, bool hasGaps, Func<double, double> next)
        {
            double value = Start;
            var values = new double?[SampleCount];
            for (int index = 0; index < values.Length; index++)
            {
                value = next(value);
                values[index] = (hasGaps ? random.NextBelow(12) : -1) switch
                {
                    0 => null,
                    1 => StoredSeries.StaleMarker,
                    _ => value,
                };
            }

            IEnumerable<string[]> pairs = labels.Split(',').Select(pair => pair.Split('='));
            _series.Add(
                (new(name, LabelSet.Of(pairs.Select(pair => KeyValuePair.Create(pair[0], pair[1])))), values)
            );
        }
    }
}
