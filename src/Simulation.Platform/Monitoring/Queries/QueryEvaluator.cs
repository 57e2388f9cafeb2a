using Simulation.Kernel;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Evaluates queries at one instant. The time and the lookback delta are in milliseconds.</summary>
internal sealed class QueryEvaluator(SeriesStore store, long time, long lookback)
{
    public long Time => time;

    /// <summary>Returns the result in series order. A scalar is one value without labels.</summary>
    /// <exception cref="QueryFailedException">The series cannot be matched or are ambiguous.</exception>
    public IReadOnlyList<QueryValue> Evaluate(Query query) =>
        query switch
        {
            Query.Number number => QueryValue.Scalar(number.Value),
            Query.Series series => Read(Select(series), one => one.ValueAt(time - series.Offset, lookback)),
            Query.Call call => call.Function.Apply(this, call.Arguments),
            Query.Aggregation aggregation => Aggregate(aggregation),
            Query.Binary binary => BinaryOperation.Apply(
                binary,
                Evaluate(binary.Left),
                Evaluate(binary.Right)
            ),
            _ => throw new InvariantViolation("only functions take ranges and strings"),
        };

    public double EvaluateScalar(Query query) => Evaluate(query)[0].Value;

    /// <summary>Applies a function to each series of a range, and drops those for which it returns null.</summary>
    public List<QueryValue> MapRange(Query query, Func<RangeWindow, double?> apply)
    {
        var range = (Query.Range)query;
        long end = time - range.Offset;
        return Read(
            range.Step is { } step ? RunSubquery(range, end, step) : Select((Query.Series)range.Of),
            one => apply(new RangeWindow(one, end, range.Length))
        );
    }

    private static List<QueryValue> Read(IEnumerable<StoredSeries> series, Func<StoredSeries, double?> read)
    {
        var values = new List<QueryValue>();
        foreach (StoredSeries one in series)
        {
            if (read(one) is { } value)
            {
                values.Add(new QueryValue(one.Labels, value));
            }
        }

        return values;
    }

    private IEnumerable<StoredSeries> Select(Query.Series series) =>
        store
            .FindByName(series.Name)
            .Where(one => series.Filters.All(filter => filter.Accepts(one.Labels[filter.Name])));

    /// <summary>Evaluates the inner query at each multiple of the step within the range.</summary>
    private IReadOnlyList<StoredSeries> RunSubquery(Query.Range range, long end, long step)
    {
        var results = new SeriesStore();
        long start = end - range.Length;
        for (long at = start - (((start % step) + step) % step) + step; at <= end; at += step)
        {
            foreach (QueryValue one in new QueryEvaluator(store, at, lookback).Evaluate(range.Of))
            {
                results.GetOrAdd(new SeriesName("", one.Labels)).TryAppend(at, one.Value);
            }
        }

        return results.FindByName("");
    }

    private List<QueryValue> Aggregate(Query.Aggregation aggregation)
    {
        double parameter = aggregation.Parameter is null ? 0 : EvaluateScalar(aggregation.Parameter);
        IEnumerable<IGrouping<LabelSet, QueryValue>> groups = Evaluate(aggregation.Of)
            .GroupBy(one => aggregation.Grouping.KeyOf(one.Labels));
        if (aggregation.SelectsSeries)
        {
            int sign = aggregation.Operator == "topk" ? -1 : 1;
            return double.IsFinite(parameter)
                ?
                [
                    .. groups.SelectMany(group =>
                        QueryValue.Sort(group, sign).Take(int.CreateSaturating(parameter))
                    ),
                ]
                : throw new QueryFailedException(
                    $"the count of {aggregation.Operator} is not a finite number"
                );
        }

        Func<double[], double> reduce = aggregation.Operator switch
        {
            "group" => _ => 1,
            "quantile" => values => Statistics.Quantile(parameter, values),
            _ => Statistics.ByName[aggregation.Operator],
        };
        return
        [
            .. groups.Select(group => new QueryValue(group.Key, reduce([.. group.Select(one => one.Value)]))),
        ];
    }
}
