using System.Text.Json.Nodes;
using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Runs host scenarios until each two values of an option have given different runs.</summary>
/// <param name="site">The option.</param>
/// <param name="values">Its values. Each runs at least once, unless every host reports it.</param>
/// <param name="exempt">Groups of values that may give the same run.</param>
internal sealed class ValueComparison(OptionSite site, string[] values, IEnumerable<string[]> exempt)
{
    private const int HostsMax = 40;

    /// <summary>The number of first hosts, which fit the option best and so get their long run at once.</summary>
    private const int LikelyHosts = 2;

    private readonly HashSet<string> _untried = new(values, StringComparer.Ordinal);
    private readonly HashSet<string> _diagnosed = new(StringComparer.Ordinal);
    private readonly HashSet<(string, string)> _compared = [];
    private readonly List<(string First, string Second)> _open =
    [
        .. PairsOf(values).Except(exempt.SelectMany(PairsOf)),
    ];

    /// <summary>
    /// Returns the pairs that no host distinguishes. A pair that no host accepts is left out if a diagnostic reports
    /// one of its values.
    /// </summary>
    public IEnumerable<string> FindAlike(IEnumerable<Func<JsonNode, string>> hosts)
    {
        List<Dictionary<string, ScenarioCell>> loaded = [];
        foreach (Func<JsonNode, string> host in hosts.Take(HostsMax))
        {
            loaded.Add(Load(host));
            Compare(loaded[^1], OptionEffects.RunLengths[0]);
            if (loaded.Count <= LikelyHosts)
            {
                Compare(loaded[^1], OptionEffects.RunLengths[^1]);
            }
        }

        foreach (var cells in loaded.Skip(LikelyHosts))
        {
            Compare(cells, OptionEffects.RunLengths[^1]);
        }

        return from pair in _open
            let isCompared = _compared.Contains(pair)
            where isCompared || !(_diagnosed.Contains(pair.First) || _diagnosed.Contains(pair.Second))
            select $"{pair.First} {pair.Second}{(isCompared ? "" : " (no host accepts both)")}";
    }

    private static IEnumerable<(string, string)> PairsOf(string[] words) =>
        from first in words
        from second in words
        where string.CompareOrdinal(first, second) < 0
        select (first, second);

    private Dictionary<string, ScenarioCell> Load(Func<JsonNode, string> host)
    {
        Dictionary<string, ScenarioCell> cells = new(StringComparer.Ordinal);
        foreach (string value in values.Where(IsNeeded))
        {
            var variant = OptionVariant.Load(site, host, value);
            if (variant.Cell is { } cell)
            {
                cells[value] = cell;
            }
            else if (variant.IsDiagnosed)
            {
                _diagnosed.Add(value);
            }
        }

        return cells;
    }

    private bool IsNeeded(string value) =>
        _untried.Contains(value) || _open.Exists(pair => pair.First == value || pair.Second == value);

    private void Compare(Dictionary<string, ScenarioCell> cells, int length)
    {
        var pairs = _open.FindAll(pair => cells.ContainsKey(pair.First) && cells.ContainsKey(pair.Second));
        var runs = pairs
            .SelectMany(pair => new[] { pair.First, pair.Second })
            .Union(cells.Keys.Where(_untried.Contains), StringComparer.Ordinal)
            .ToDictionary(
                value => value,
                value => OptionEffects.Observe(cells[value], length),
                StringComparer.Ordinal
            );
        _untried.ExceptWith(runs.Keys);
        _compared.UnionWith(pairs);
        _open.RemoveAll(pair => pairs.Contains(pair) && runs[pair.First] != runs[pair.Second]);
    }
}
