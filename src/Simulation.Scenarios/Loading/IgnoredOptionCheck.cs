using Simulation.Components;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reports the values that components accept but do not honour.</summary>
internal static class IgnoredOptionCheck
{
    /// <summary>Adds a warning at each ignored value.</summary>
    public static void Check(YamlMap root, IReadOnlyList<PlannedComponent> components, ProblemList problems)
    {
        foreach ((_, IgnoredOption option, SourceSpan span) in Find(root, components))
        {
            problems.Warning(ProblemCode.DoesNotFit, span, option.Message, option.Suggestion);
        }
    }

    /// <summary>Returns the same warnings as sentences for the run's report.</summary>
    public static IEnumerable<string> NotesOf(ScenarioCell cell) =>
        Find(cell.Written, cell.Components).Select(one => $"In {one.Component}, {one.Option.Message}.");

    /// <summary>Returns the same warnings as short clauses for the verdict.</summary>
    public static IEnumerable<string> ClausesOf(ScenarioCell cell) =>
        Find(cell.Written, cell.Components)
            .Select(one => $"'{one.Option.Key}' of {one.Component} is not simulated (line {one.Span.Line})");

    private static IEnumerable<(string Component, IgnoredOption Option, SourceSpan Span)> Find(
        YamlMap? root,
        IReadOnlyList<PlannedComponent> components
    )
    {
        foreach (PlannedComponent component in components)
        {
            foreach (IgnoredOption option in component.Kind.IgnoredOptions(component.Options))
            {
                if (
                    (root?["components"] as YamlMap)?[component.Name] is YamlMap written
                    && (option.UnlessSet is null || written.At(option.UnlessSet) is null)
                )
                {
                    yield return (component.Name, option, (written.At(option.Key) ?? written).Span);
                }
            }
        }
    }
}
