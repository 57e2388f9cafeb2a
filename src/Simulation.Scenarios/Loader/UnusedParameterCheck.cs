using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Loader;

/// <summary>Warns about parameters that no scenario text, script or matrix <c>include</c> entry refers to.</summary>
internal sealed class UnusedParameterCheck(
    YamlMap map,
    IReadOnlyList<Parameter> parameters,
    ProblemList problems
)
{
    public void Check(IEnumerable<string> usedElsewhere, bool areAllScriptsRead)
    {
        YamlMap[] parts =
        [
            map.Without("params").Without("matrix").Without(Designs.Key),
            .. ((map[Designs.Key] as YamlMap)?.Entries ?? []).Select(one => one.Value).OfType<YamlMap>(),
        ];
        if (!areAllScriptsRead && parts.Any(part => part[ScriptReader.Key] is not null))
        {
            return;
        }

        var substitution = new ParameterSubstitution(parameters, new ProblemList());
        Array.ForEach(parts, part => substitution.ApplyToMap(ScriptReader.WithoutCode(part)));
        substitution.Use(usedElsewhere);
        YamlNode? included = (map["matrix"] as YamlMap)?["include"];
        substitution.Use(
            ((included as YamlList)?.Items ?? [])
                .OfType<YamlMap>()
                .SelectMany(entry => entry.Entries.Select(pair => pair.Key.Text))
        );
        substitution.ReportUnusedTo(problems);
    }
}
