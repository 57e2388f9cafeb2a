using static Simulation.Platform.Monitoring.Queries.QueryType;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>A PromQL function: its signature and its implementation.</summary>
/// <remarks>Source: Prometheus 3 documentation, "Query functions".</remarks>
internal sealed record QueryFunction(
    string Name,
    QueryType[] Parameters,
    Func<QueryEvaluator, IReadOnlyList<Query>, IReadOnlyList<QueryValue>> Apply
)
{
    public const string HistogramQuantile = "histogram_quantile";
    public const string LabelReplace = "label_replace";

    /// <summary>The supported functions.</summary>
    public static IReadOnlyList<QueryFunction> All { get; } = [.. OfRanges(), .. OfValues(), .. OfVectors()];

    /// <summary>The PromQL functions and aggregation operators that are not supported.</summary>
    public static IReadOnlyList<string> Unsupported { get; } =
        (
            "acos acosh asin asinh atan atanh cos cosh count_values day_of_month day_of_week day_of_year "
            + "days_in_month deg double_exponential_smoothing first_over_time histogram_avg histogram_count "
            + "histogram_fraction histogram_stddev histogram_stdvar histogram_sum holt_winters hour info "
            + "limit_ratio limitk mad_over_time minute month pi rad sin sinh sort_by_label sort_by_label_desc tan "
            + "tanh timestamp ts_of_first_over_time ts_of_last_over_time ts_of_max_over_time ts_of_min_over_time year"
        ).Split(' ');

    public QueryType Result { get; private init; } = Vector;

    /// <summary>Whether the last parameter may be omitted.</summary>
    public bool IsLastOptional { get; private init; }

    /// <summary>Whether the last parameter may be repeated.</summary>
    public bool IsLastRepeated { get; private init; }

    /// <summary>Whether the function is meaningful only for counters.</summary>
    public bool NeedsCounter { get; private init; }

    /// <summary>Whether the function gives no result for a range with a single sample.</summary>
    public bool NeedsTwoSamples { get; private init; }

    /// <summary>Whether the result has labels that the arguments lack.</summary>
    public bool SetsLabels { get; private init; }

    /// <summary>Whether the result is 1 if the argument is empty, and empty otherwise.</summary>
    public bool TestsAbsence { get; private init; }

    private static QueryFunction[] OfRanges() =>
        [
            OfChange("rate", one => CounterRange.Rate(one.Series, one.End, one.Length), isCounter: true),
            OfChange(
                "increase",
                one => CounterRange.Increase(one.Series, one.End, one.Length),
                isCounter: true
            ),
            OfChange("irate", one => one.LastChange(isCounter: true), isCounter: true),
            OfChange("delta", one =>
                CounterRange.Increase(one.Series, one.End, one.Length, isCounter: false)
            ),
            OfChange("idelta", one => one.LastChange(isCounter: false)),
            OfChange("deriv", one => one.FitLine(one.End)?.Slope),
            OfRange("changes", one => one.CountSteps((before, after) => !before.Equals(after))),
            OfRange("resets", one => one.CountSteps((before, after) => after < before)),
            OfRange("last_over_time", one => one.Reduce(values => values[^1])),
            OfRange("present_over_time", one => one.Reduce(_ => 1)),
            .. Statistics.ByName.Select(entry =>
                OfRange(entry.Key + "_over_time", one => one.Reduce(entry.Value))
            ),
            new("quantile_over_time", [Scalar, Matrix], QuantileOverTime),
            new("predict_linear", [Matrix, Scalar], PredictLinear) { NeedsTwoSamples = true },
        ];

    private static QueryFunction[] OfValues() =>
        [
            OfValue("abs", 0, (x, _) => Math.Abs(x)),
            OfValue("ceil", 0, (x, _) => Math.Ceiling(x)),
            OfValue("floor", 0, (x, _) => Math.Floor(x)),
            OfValue("sqrt", 0, (x, _) => Math.Sqrt(x)),
            OfValue("sgn", 0, (x, _) => double.IsNaN(x) ? x : Math.Sign(x)),
            OfValue("exp", 0, (x, _) => QueryMath.Exp(x)),
            OfValue("ln", 0, (x, _) => QueryMath.Log(x)),
            OfValue("log2", 0, (x, _) => QueryMath.Log(x) / QueryMath.Log(2)),
            OfValue("log10", 0, (x, _) => QueryMath.Log(x) / QueryMath.Log(10)),
            OfValue("clamp_min", 1, (x, min) => QueryMath.Max(x, min[0])),
            OfValue("clamp_max", 1, (x, max) => QueryMath.Min(x, max[0])),
            OfValue("clamp", 2, (x, range) =>
                range[1] < range[0] ? null : QueryMath.Max(range[0], QueryMath.Min(range[1], x))
            ),
            OfValue("round", 1, (x, unit) => Round(x, unit.FirstOrDefault(1))) with
            {
                IsLastOptional = true,
            },
        ];

    private static QueryFunction[] OfVectors() =>
        [
            new(HistogramQuantile, [Scalar, Vector], BucketQuantile.Evaluate),
            new("absent", [Vector], LabelFunctions.Absent) { TestsAbsence = true },
            new("absent_over_time", [Matrix], LabelFunctions.Absent) { TestsAbsence = true },
            new(LabelReplace, [Vector, Text, Text, Text, Text], LabelFunctions.Replace) { SetsLabels = true },
            new("label_join", [Vector, Text, Text, Text], LabelFunctions.Join)
            {
                SetsLabels = true,
                IsLastOptional = true,
                IsLastRepeated = true,
            },
            new("vector", [Scalar], (at, arguments) => at.Evaluate(arguments[0])),
            new("time", [], (at, _) => QueryValue.Scalar(at.Time / 1_000.0)) { Result = Scalar },
            new("scalar", [Vector], (at, arguments) =>
                QueryValue.Scalar(at.Evaluate(arguments[0]) is [var one] ? one.Value : double.NaN)
            )
            {
                Result = Scalar,
            },
            new("sort", [Vector], (at, arguments) => [.. QueryValue.Sort(at.Evaluate(arguments[0]), 1)]),
            new("sort_desc", [Vector], (at, arguments) =>
                [.. QueryValue.Sort(at.Evaluate(arguments[0]), -1)]
            ),
        ];

    private static QueryFunction OfRange(string name, Func<RangeWindow, double?> apply) =>
        new(name, [Matrix], (at, arguments) => at.MapRange(arguments[0], apply));

    private static QueryFunction OfChange(
        string name,
        Func<RangeWindow, double?> apply,
        bool isCounter = false
    ) => OfRange(name, apply) with { NeedsTwoSamples = true, NeedsCounter = isCounter };

    private static QueryFunction OfValue(
        string name,
        int scalarCount,
        Func<double, double[], double?> apply
    ) => new(name, [Vector, .. Enumerable.Repeat(Scalar, scalarCount)], (at, arguments) =>
        {
            double[] scalars = [.. arguments.Skip(1).Select(at.EvaluateScalar)];
            return QueryValue.Map(at.Evaluate(arguments[0]), value => apply(value, scalars));
        });

    /// <summary>Rounds to the nearest multiple of a unit, and ties upwards.</summary>
    private static double Round(double value, double unit) =>
        Math.Floor((value * (1 / unit)) + 0.5) / (1 / unit);

    private static List<QueryValue> QuantileOverTime(QueryEvaluator at, IReadOnlyList<Query> arguments)
    {
        double quantile = at.EvaluateScalar(arguments[0]);
        return at.MapRange(arguments[1], one => one.Reduce(values => Statistics.Quantile(quantile, values)));
    }

    private static List<QueryValue> PredictLinear(QueryEvaluator at, IReadOnlyList<Query> arguments)
    {
        double seconds = at.EvaluateScalar(arguments[1]);
        return at.MapRange(arguments[0], one =>
            one.FitLine(at.Time) is var (slope, intercept) ? intercept + (slope * seconds) : null
        );
    }
}
