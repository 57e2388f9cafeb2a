using System.Globalization;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Tests.Monitoring;

/// <summary>
/// Parses series in Prometheus test notation. For example, <c>requests{code=5xx} 0+10x3 7</c> gives the
/// samples 0 10 20 30 7, one per step from time 0. <c>_</c> is a missing sample.
/// </summary>
internal static class SeriesText
{
    public const long Minute = 60_000;

    public static SeriesStore Load(long step, params string[] lines)
    {
        var book = new SeriesStore();
        foreach (string line in lines)
        {
            string[] words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            string[] name = words[0].TrimEnd('}').Split('{');
            LabelSet labels = LabelSet.Of(
                name.Skip(1)
                    .SelectMany(text => text.Split(','))
                    .Select(pair => pair.Split('='))
                    .Select(pair => KeyValuePair.Create(pair[0], pair[1]))
            );
            StoredSeries series = book.GetOrAdd(new SeriesName(name[0], labels));
            long time = 0;
            foreach (double? value in words.Skip(1).SelectMany(Values))
            {
                if (value is { } sample)
                {
                    Assert.True(series.TryAppend(time, sample));
                }

                time += step;
            }
        }

        return book;
    }

    /// <summary>Evaluates a query and formats the result, as in <c>{code=5xx} 3, {} 4</c>.</summary>
    public static string Evaluate(SeriesStore book, string query, long time, params string[] names)
    {
        KnownSeries[] known = [.. names.Select(name => new KnownSeries(name, IsCounter: true, Labels: null))];
        Query? asked = QueryParser.Parse(
            query,
            known,
            out IReadOnlyList<Simulation.Kernel.Options.TextMistake> mistakes
        );
        Assert.Empty(mistakes);
        return string.Join(
            ", ",
            new QueryEvaluator(book, time, 5 * Minute)
                .Evaluate(asked!)
                .Select(value =>
                    string.Create(CultureInfo.InvariantCulture, $"{value.Labels} {value.Value:R}")
                )
        );
    }

    private static IEnumerable<double?> Values(string word)
    {
        if (word == "_")
        {
            return [null];
        }

        string[] parts = word.Split('+', 'x');
        double first = double.Parse(parts[0], CultureInfo.InvariantCulture);
        return parts.Length == 1
            ? [first]
            : Enumerable
                .Range(0, int.Parse(parts[2], CultureInfo.InvariantCulture) + 1)
                .Select(place =>
                    (double?)(first + (place * double.Parse(parts[1], CultureInfo.InvariantCulture)))
                );
    }
}
