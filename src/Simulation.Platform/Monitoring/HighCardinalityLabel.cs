using System.Globalization;
using Simulation.Components.Scrapes;

namespace Simulation.Platform.Monitoring;

/// <summary>
/// A high-cardinality label, with one value per user, that a fault adds to all of a server's targets.
/// </summary>
internal sealed class HighCardinalityLabel
{
    private readonly Dictionary<Exposition, Exposition> _expandedExpositions = new(
        ReferenceEqualityComparer.Instance
    );
    private int _valueCount;

    /// <summary>
    /// Returns the key under which a monitoring component's instance is installed in the world.
    /// </summary>
    public static string KeyOf(string component) => "runaway-label/" + component;

    /// <summary>Adds label values, or removes them if the count is negative.</summary>
    public void AddValues(int count)
    {
        _valueCount += count;
        _expandedExpositions.Clear();
    }

    /// <summary>Returns the scrape response with one extra series per label value.</summary>
    public Scraped AddSeries(Scraped answer)
    {
        if (_valueCount == 0)
        {
            return answer;
        }

        if (!_expandedExpositions.TryGetValue(answer.Exposition, out Exposition? widened))
        {
            IEnumerable<ExposedSeries> more = Enumerable
                .Range(0, _valueCount)
                .Select(user => new ExposedSeries(
                    "sessions",
                    false,
                    [new("user", user.ToString(CultureInfo.InvariantCulture))]
                ));
            _expandedExpositions.Add(
                answer.Exposition,
                widened = new Exposition([.. answer.Exposition.Series, .. more])
            );
        }

        return new Scraped(
            answer.Number,
            widened,
            [.. answer.Values, .. Enumerable.Repeat(1.0, _valueCount)]
        );
    }
}
