using Simulation.Components;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Refuses the valid values that a component cannot honour with its other keys.</summary>
internal static class IgnoredOptionCheck
{
    /// <summary>Adds an error at each such value.</summary>
    public static void Check(YamlMap root, IReadOnlyList<PlannedComponent> components, ProblemList problems)
    {
        foreach (PlannedComponent component in components)
        {
            foreach (IgnoredOption option in component.Kind.IgnoredOptions(component.Options))
            {
                if (
                    (root["components"] as YamlMap)?[component.Name] is YamlMap written
                    && (option.UnlessSet is null || written.At(option.UnlessSet) is null)
                )
                {
                    problems.Error(
                        ProblemCode.DoesNotFit,
                        (written.At(option.Key) ?? written).Span,
                        option.Message,
                        option.Suggestion
                    );
                }
            }
        }
    }
}
