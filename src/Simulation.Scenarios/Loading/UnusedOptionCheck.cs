using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the keys of components and workloads that have no effect in any matrix cell.</summary>
internal sealed class UnusedOptionCheck
{
    /// <summary>The warning for each written key, or null if some cell uses the key.</summary>
    private readonly Dictionary<YamlScalar, Problem?> _warningByKey = [];

    /// <summary>The warnings about the keys that none of the added cells uses.</summary>
    public IEnumerable<Problem> Warnings =>
        _warningByKey.Values.OfType<Problem>().Select(warning => warning with { IsUnusedOption = true });

    /// <summary>Records which keys a cell uses.</summary>
    /// <param name="written">The cell's scenario before defaults are added.</param>
    /// <param name="cell">The valid cell.</param>
    /// <param name="warningBySetting">The warning for each product setting, or null if the cell uses it.</param>
    public void Add(
        YamlMap written,
        ScenarioCell cell,
        IReadOnlyDictionary<YamlScalar, Problem?> warningBySetting
    )
    {
        foreach ((YamlScalar key, Problem? warning) in warningBySetting)
        {
            _warningByKey[key] = warning is null ? null : _warningByKey.GetValueOrDefault(key, warning);
        }

        foreach (PlannedComponent component in cell.Components)
        {
            Record(
                OptionWalk.Written.Of(cell, component, (written["components"] as YamlMap)?[component.Name])
            );
        }

        IReadOnlyList<YamlNode> items = (written["workload"] as YamlList)?.Items ?? [];
        foreach ((YamlNode item, WorkloadOptions workload) in items.Zip(cell.Workloads))
        {
            WorkloadKind kind = cell.Kinds.FindWorkload(workload.Kind)!;
            Record(OptionWalk.Written.Of(workload, item, WorkloadValidation.ConditionsOf(kind)));
        }
    }

    private void Record(IEnumerable<OptionVisit> visits)
    {
        foreach (OptionVisit visit in visits)
        {
            YamlScalar key = visit.Entry!.Key;
            if (visit.Unmet is null)
            {
                _warningByKey[key] = null;
            }
            else
            {
                _warningByKey.TryAdd(key, WarningFor(key, visit.Unmet));
            }
        }
    }

    private static Problem WarningFor(YamlScalar key, OptionCondition condition) =>
        new(
            key.Span,
            ProblemCode.DoesNotFit,
            ProblemSeverity.Warning,
            $"'{key.Text}' has no effect {condition.Cause}",
            $"remove '{key.Text}', or {condition.Remedy}"
        );
}
