using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the components that only serve requests, and that nothing calls in any cell that has them.</summary>
internal sealed class UnusedComponentCheck
{
    /// <summary>The warning for each written component, or null if some cell uses the component.</summary>
    private readonly Dictionary<YamlScalar, Problem?> _warningByKey = [];

    /// <summary>The warnings about the components that none of the added cells uses.</summary>
    public IEnumerable<Problem> Warnings => _warningByKey.Values.OfType<Problem>();

    /// <summary>Records which components a valid cell uses.</summary>
    public void Add(YamlMap root, ScenarioCell cell)
    {
        // A scenario without load studies its servers, and a program can connect to any component.
        bool areCallsKnown =
            cell.Workloads.Count > 0 && cell.Components.All(one => one.Kind.Programs is null);
        SortedSet<string> used = new(
            cell.Workloads.SelectMany(one => one.Callees.Append(one.Guards))
                .OfType<string>()
                .Concat(cell.SetupAndVerifyCalls.Select(call => call.Component))
                .Concat(cell.Components.SelectMany(one => one.Callees)),
            StringComparer.Ordinal
        );
        foreach (YamlScalar name in ((YamlMap)root["components"]!).Entries.Select(entry => entry.Key))
        {
            if (
                !areCallsKnown
                || used.Contains(name.Text)
                || ComponentGraph.Find(cell.Components, name.Text) is not { Kind.NeedsCaller: true }
            )
            {
                _warningByKey[name] = null;
            }
            else if (!_warningByKey.ContainsKey(name))
            {
                _warningByKey[name] = new Problem(
                    name.Span,
                    ProblemCode.DoesNotFit,
                    ProblemSeverity.Warning,
                    $"component '{name.Text}' has no effect because no workload or component calls it",
                    Suggestion.DidYouMean(name.Text, used) ?? "make it a workload's 'target', or remove it"
                );
            }
        }
    }
}
