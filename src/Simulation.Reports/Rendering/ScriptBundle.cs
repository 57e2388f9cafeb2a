using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;

namespace Simulation.Reports.Rendering;

/// <summary>
/// Joins embedded JavaScript modules into one classic script, so that a report is one file and the build needs no
/// Node.js. Modules may use only <c>import { a, b } from "./name.js";</c> and exported declarations, without cycles.
/// </summary>
internal static partial class ScriptBundle
{
    private static readonly ConditionalWeakTable<string, string> Cache = [];

    /// <summary>Returns an expression that runs a module after its imports, and whose value is its exports.</summary>
    /// <param name="entry">The module's path among the assets, such as <c>player/index.js</c>.</param>
    public static string Of(string entry) => Cache.GetValue(string.Intern(entry), Join);

    private static string Join(string entry)
    {
        string folder = entry[..(entry.LastIndexOf('/') + 1)];
        StringBuilder script = new("(() => {\n\"use strict\";\nconst modules = {};\n");
        HashSet<string> added = new(StringComparer.Ordinal);
        string Add(string path)
        {
            if (added.Add(path))
            {
                string source = ImportRegex()
                    .Replace(CommentRegex().Replace(HtmlPage.ReadAsset(path), ""), import =>
                        $"const {import.Groups["names"].Value} = {Add(folder + import.Groups["file"].Value)};"
                    );
                IEnumerable<string> exports = ExportRegex()
                    .Matches(source)
                    .Select(match => match.Groups["name"].Value);
                script
                    .Append($"modules[\"{path}\"] = (() => {{\n{ExportRegex().Replace(source, "")}")
                    .Append($"return {{ {string.Join(", ", exports)} }};\n}})();\n");
            }

            return $"modules[\"{path}\"]";
        }

        string result = Add(entry);
        return script.Append($"return {result};\n}})()\n").ToString();
    }

    [GeneratedRegex("""^import (?<names>\{[^}]*\}) from "\./(?<file>[^"]+)";""", RegexOptions.Multiline)]
    private static partial Regex ImportRegex();

    [GeneratedRegex(@"^export (?=(?:async )?(?:function|const|class) (?<name>\w+))", RegexOptions.Multiline)]
    private static partial Regex ExportRegex();

    /// <summary>Matches the documentation comments that have their lines to themselves.</summary>
    [GeneratedRegex(@"^ */\*\*(?>[\s\S]*?\*/)\n", RegexOptions.Multiline)]
    private static partial Regex CommentRegex();
}
