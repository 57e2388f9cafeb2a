using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>Handles the key that selects an entry's kind and so determines its other keys.</summary>
internal static class KindKey
{
    /// <summary>
    /// Reports a misspelled kind key and returns the entry with the key corrected, so that its other problems
    /// can be reported too.
    /// </summary>
    /// <param name="map">The entry.</param>
    /// <param name="key">The key, such as <c>kind</c>.</param>
    /// <param name="options">The option types of all kinds. Their keys are never treated as misspellings.</param>
    /// <param name="problems">The list that receives the error.</param>
    public static YamlMap CorrectMisspelling(
        YamlMap map,
        string key,
        IEnumerable<Type> options,
        ProblemList problems
    )
    {
        if (map.EntryOf(key) is not null)
        {
            return map;
        }

        string[] known = [key, .. options.SelectMany(OptionProperty.Of).Select(option => option.Key)];
        YamlEntry? misspelt = map.Entries.FirstOrDefault(entry =>
            Suggestion.Nearest(entry.Key.Text, known) == key
        );
        if (misspelt is null)
        {
            return map;
        }

        problems.Error(
            ProblemCode.UnknownKey,
            misspelt.Key.Span,
            $"'{misspelt.Key.Text}' is not a key here",
            Suggestion.DidYouMean(misspelt.Key.Text, [key])
        );
        YamlEntry corrected = misspelt with { Key = misspelt.Key with { Text = key } };
        return map with { Entries = [.. map.Entries.Select(entry => entry == misspelt ? corrected : entry)] };
    }
}
