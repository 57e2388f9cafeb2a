using System.Text.RegularExpressions;
using Simulation.Experiments.Invocation;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Lab;

/// <summary>Finds the scripts that belong to scenario text, in order to copy, edit or trust them.</summary>
internal static partial class ScriptFiles
{
    private static readonly Lazy<HashSet<string>> Bundled = new(() =>
        [
            .. from name in BundledScenarios.Names
            from value in ValuesIn(BundledScenarios.Find(name)!)
            let code = ScriptReader.IsFileName(value) ? BundledScenarios.FindScript(value) : value
            where code is not null
            select ScriptReader.Normalize(code),
        ]
    );

    /// <summary>Returns whether normalized code is that of a bundled scenario.</summary>
    public static bool IsBundled(string code) => Bundled.Value.Contains(code);

    /// <summary>Returns the script files that a scenario and its designs name.</summary>
    public static IEnumerable<string> NamedIn(string scenario) =>
        ValuesIn(scenario).Where(ScriptReader.IsFileName).Distinct(StringComparer.Ordinal);

    /// <summary>
    /// Returns a scenario in which each line <c>script: FILE</c> is replaced with the file's code. The scenario's own
    /// script moves to the end.
    /// </summary>
    /// <param name="read">Returns the text of a file that the scenario names, or null to keep the name.</param>
    public static string Inline(string scenario, Func<string, string?> read)
    {
        string last = "";
        string replaced = ScriptLine()
            .Replace(scenario, line =>
            {
                (string indent, string file) = (line.Groups["indent"].Value, line.Groups["file"].Value);
                if (read(file) is not { } text)
                {
                    return line.Value;
                }

                string code = ScriptReader.Normalize(text);
                string block =
                    $"{indent}script: |{(char.IsWhiteSpace(code[0]) ? "2" : "")} # a copy of {file}\n"
                    + string.Concat(
                        code[..^1].Split('\n').Select(one => one.Length == 0 ? "\n" : $"{indent}  {one}\n")
                    );
                last = indent.Length == 0 ? block : last;
                return indent.Length == 0 ? "" : block;
            });
        return last.Length == 0 ? replaced : $"{replaced.TrimEnd()}\n\n{last}";
    }

    private static IEnumerable<string> ValuesIn(string scenario) =>
        scenario.Contains(ScriptReader.Key + ":", StringComparison.Ordinal)
        && YamlReader.Read("scenario", scenario, new ProblemList()) is YamlMap root
            ? ((root["designs"] as YamlMap)?.Entries ?? [])
                .Select(design => design.Value)
                .Prepend(root)
                .Select(part => ((part as YamlMap)?[ScriptReader.Key] as YamlScalar)?.Text)
                .OfType<string>()
            : [];

    [GeneratedRegex(
        """^(?<indent> *)script:(?> +)["']?(?<file>[^"'\n]+?\.m?js)["']? *(#.*)?\r?$\n?""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex ScriptLine();
}
