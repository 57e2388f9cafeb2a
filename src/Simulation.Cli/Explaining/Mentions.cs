using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Experiments.Lab;

namespace Simulation.Cli.Explaining;

/// <summary>Finds a word that is not a name, such as an option's value, in the descriptions of other names.</summary>
internal static class Mentions
{
    private const int CountMax = 5;

    /// <summary>Returns the first passages that contain the word, each under the name that prints it.</summary>
    public static IEnumerable<Explanation> Of(
        string word,
        IReadOnlyList<CatalogueEntry> entries,
        IReadOnlyList<ScenarioKey> keys
    )
    {
        IEnumerable<(string Name, string Text)> passages =
        [
            .. GlossaryTerm.All.Select(term => (term.Names[0], term.Definition)),
            .. keys.Where(key => key.Mentions(word)).Select(key => (key.ShortPath, key.Summary)),
            .. entries.Select(entry => (entry.Name, entry.Summary)),
            // The keys already have the options of components and faults.
            .. from entry in entries
            where entry.Catalogue is not ("components" or "faults")
            from line in entry.Detail.Split('\n')
            select (entry.Name, line.TrimStart(' ', '-')),
        ];
        return passages
            .Where(passage => Words.Contains(passage.Text, word))
            .DistinctBy(passage => passage.Text, StringComparer.Ordinal)
            .Take(CountMax)
            .Select(passage => new Explanation(word, $"mentioned under {passage.Name}", $"  {passage.Text}\n")
            {
                Address = passage.Name,
            });
    }
}
