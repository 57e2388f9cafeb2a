using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Handles the keys that the scenario of a stored run may have, although the format has lost them.</summary>
internal static class RemovedKeys
{
    /// <summary>Returns a scenario without those keys, and reports them unless it is stored.</summary>
    public static YamlMap Drop(YamlMap root, bool isStored, ProblemList problems)
    {
        if (
            root.EntryOf("report") is not { Value: YamlMap report } entry
            || report.EntryOf("sections") is not { } sections
        )
        {
            return root;
        }

        if (!isStored)
        {
            problems.Error(
                ProblemCode.UnknownKey,
                sections.Key.Span,
                "'sections' is gone, because a report has every section that applies",
                "remove it"
            );
        }

        return root.With(entry.Key, report.Without("sections"));
    }
}
