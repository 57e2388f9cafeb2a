using Simulation.Components;
using Simulation.Language.Options;

namespace Simulation.Cli.Lab;

/// <summary>Formats the options of a component or fault for the terminal.</summary>
internal static class OptionLines
{
    /// <summary>Returns each option's key on one line and its description on the next.</summary>
    public static string Format(IEnumerable<OptionRow> rows) =>
        string.Concat(rows.Select(row => $"  {row.Key}\n      {Describe(row)}\n"));

    /// <summary>Returns an option's description, type, default and range.</summary>
    public static string Describe(OptionRow row)
    {
        string initial = row.Default is "required" or "" ? row.Default : "default " + row.Default;
        string[] facts = [row.Kind, initial, row.Range];
        string known = string.Join(", ", facts.Where(fact => fact.Length > 0));
        return known.Length == 0 ? row.Summary : $"{row.Summary} ({known})";
    }

    /// <summary>Lists the series and labels that a component's queries can use, one per line.</summary>
    public static string Format(IReadOnlyList<QueryTerm> terms)
    {
        int width = terms.Select(term => term.Name.Length).DefaultIfEmpty(0).Max();
        return (terms.Count == 0 ? "" : "\n  Series and labels in queries:\n")
            + string.Concat(terms.Select(term => $"  {term.Name.PadRight(width)}  {term.Summary}\n"));
    }
}
