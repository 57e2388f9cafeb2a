using System.Globalization;
using Simulation.Components.Scripts;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the parameters that a script uses as a boolean or number although they are text to it.</summary>
internal static class ScriptParameterCheck
{
    /// <summary>Warns about each such use in reachable code, and returns one doubt for each parameter.</summary>
    public static IReadOnlyList<ScriptDoubt> Check(
        LoadedScript script,
        IEnumerable<string> functions,
        ProblemList problems
    )
    {
        List<ScriptDoubt> doubts = [];
        foreach (
            ParameterRead read in script
                .Compiled.ReachableFrom(functions)
                .SelectMany(one => one.ParameterReads)
        )
        {
            if (
                script.Parameters.FirstOrDefault(one => ScriptComponent.IdentifierOf(one.Name) == read.Member)
                    is { } parameter
                && ReplacementOf(parameter.Value.Text, read.Type) is { } replacement
            )
            {
                string type = read.Type == ReadType.Number ? "a number" : "a boolean";
                string message =
                    $"params.{read.Member} is the text \"{parameter.Value.Text}\", but is used as {type}";
                string remedy = $"set '{parameter.Name}' to {replacement}";
                ScriptText source = script.Compiled.Source;
                problems.Warning(ProblemCode.Script, script.SpanOf(read.Site), message, remedy);
                doubts.Add(
                    new(
                        $"params.{read.Member} is {type}",
                        source.File,
                        read.Site.Line,
                        $"At {source.Describe(read.Site)}, {message}. To get a verdict, {remedy}."
                    )
                    {
                        ChangesBehavior = true,
                    }
                );
            }
        }

        return [.. doubts.DistinctBy(one => one.Claim, StringComparer.Ordinal)];
    }

    /// <summary>Returns what to write instead of a value, or null if JavaScript reads it as it was meant.</summary>
    private static string? ReplacementOf(string text, ReadType type) =>
        (type, text.ToLowerInvariant()) switch
        {
            (ReadType.Condition, "off" or "no") => "false",
            (ReadType.True, "on" or "yes") => "true",
            (ReadType.Number, _) when !IsNumber(text) => NumberFor(text),
            _ => null,
        };

    private static string? NumberFor(string text) =>
        QuantityText.TryRatio(text, out Ratio ratio, out _)
            ? ratio.Value.ToString(CultureInfo.InvariantCulture)
        : QuantityText.TryDuration(text, out SimDuration duration, out _)
            ? string.Create(CultureInfo.InvariantCulture, $"{duration.Nanoseconds / 1e6}, in milliseconds")
        : QuantityText.TryRate(text, out _, out _)
        || QuantityText.TrySize(text, out _, out _)
        || QuantityText.TryBandwidth(text, out _, out _)
        || IsNumber(text.TrimEnd('k', 'K', 'M', 'G', '%').Replace("_", "", StringComparison.Ordinal))
            ? "a plain number"
        : null;

    private static bool IsNumber(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
}
