using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reads the files of <c>--on</c> and <c>--params</c>, which override parts of a scenario.</summary>
internal sealed class OverrideFiles(LoadOptions options, ProblemList problems)
{
    /// <summary>The key of the real systems block, which does not affect the simulation.</summary>
    public const string RealKey = "real";

    /// <summary>Returns the scenario with the <c>real:</c> block of another file, if one is given.</summary>
    public YamlMap WithRealBlock(YamlMap map)
    {
        if (options.RealFile is not { } file || Read("--on", file) is not { } root)
        {
            return map;
        }

        if ((root as YamlMap)?.EntryOf(RealKey) is { } real)
        {
            return map.With(real.Key, real.Value);
        }

        problems.Error(
            ProblemCode.MissingKey,
            root.Span,
            $"'{RealKey}' is missing",
            "write real: {db: {speaks: postgres, nodes: {p1: {at: \"localhost:5432\"}}}}"
        );
        return map;
    }

    /// <summary>Returns the entries of the parameter file as <c>key=value</c> overrides.</summary>
    public IEnumerable<string> ReadParameters()
    {
        if (options.ParamsFile is not { } file || Read("--params", file) is not { } root)
        {
            return [];
        }

        if (root is not YamlMap map || map.Entries.Any(entry => entry.Value is not YamlScalar))
        {
            problems.Error(
                ProblemCode.BadParameter,
                SourceSpan.Outside(file),
                "a parameter file must contain only 'name: value' lines"
            );
            return [];
        }

        // The error about an unknown parameter quotes its value.
        ScenarioSecrets.Register(map, []);
        return map.Entries.Select(entry => $"{entry.Key.Text}={((YamlScalar)entry.Value).Text}");
    }

    private YamlNode? Read(string flag, string file)
    {
        if (options.ReadFile(file) is { } text)
        {
            return YamlReader.Read(file, text, problems);
        }

        problems.Error(
            ProblemCode.IncludeMissing,
            SourceSpan.OfFlag($"{flag} {file}"),
            options.FileRefusal(file) ?? $"file '{file}' not found"
        );
        return null;
    }
}
