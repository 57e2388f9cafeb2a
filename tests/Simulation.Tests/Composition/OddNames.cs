using System.Text.RegularExpressions;

namespace Simulation.Tests.Composition;

/// <summary>Gives the parts of a generated scenario names that are unusual, or that simlab also generates.</summary>
internal static class OddNames
{
    private static readonly string[] Forms =
    [
        "West %",
        "%.db",
        "%:1",
        "team/%",
        "%@home",
        "{%}",
        "%, b",
        "Zürich-%",
        "東京%",
        "% (old)",
        "%=1",
    ];

    /// <summary>The names of simlab's own parts and metrics.</summary>
    private static readonly string[] OwnNames =
    [
        "spans",
        "moves",
        "mechanisms",
        "client",
        "network",
        "cluster",
        "w",
    ];

    /// <summary>Renames the region, nodes, workload and fault of a text of <see cref="RandomArchitecture"/>.</summary>
    /// <remarks>It also renames the given components.</remarks>
    public static string Apply(string text, ArchitectureBuilder choices, IEnumerable<string> components)
    {
        string Odd(string name) => choices.Pick(Forms).Replace("%", name, StringComparison.Ordinal);
        Dictionary<string, string> names = components
            .Concat(["lab", "a3", "b1", "w", "die"])
            .ToDictionary(name => name, Odd, StringComparer.Ordinal);

        // These are also the names of the workload's clients.
        (names["a1"], names["a2"]) = (names["w"] + "-0", names["w"] + "-1");
        if (components.FirstOrDefault() is { } first && choices.Chance(50))
        {
            names[first] = choices.Pick(OwnNames);
        }

        // An expression cannot quote every name.
        string rest = Regex.Replace(text, @"  - that: (history\(w\)|pipeline).*\n", "");
        return Regex.Replace(rest, @"(?<=[ \[{])\w+(?=[,:\]} \n])", word =>
            names.TryGetValue(word.Value, out string? name) ? $"'{name}'" : word.Value
        );
    }
}
