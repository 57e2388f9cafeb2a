using Simulation.Components.Extensions;
using Simulation.Components.Scripts;
using Simulation.Language.Format;
using Simulation.Language.Matrix;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Scripts;

namespace Simulation.Scenarios.Loading;

/// <summary>Reads and compiles the key <c>script:</c>, once for all cells that share it.</summary>
/// <param name="textOf">Returns the text of one of the scenario's YAML files.</param>
internal sealed class ScriptReader(
    LoadOptions options,
    UserCodeGate gate,
    BindContext context,
    Func<string, string?> textOf
)
{
    public const string Key = "script";

    /// <summary>The description of the key in the schema and the reference.</summary>
    public const string Summary =
        "Your own logic and checks in JavaScript: a file relative to this one, or the code itself. Endpoints and "
        + "workloads name its exported functions with 'run'. The code reads parameters as params.NAME.";

    /// <summary>Marks code whose lines are not those of its file, also in the stored format.</summary>
    private const string FoldedSuffix = "#" + Key;

    private readonly Dictionary<YamlNode, LoadedScript?> _scripts = [];
    private readonly ProblemList _problems = context.Problems;

    /// <summary>Returns whether the value of the key is a file's name, as opposed to code.</summary>
    public static bool IsFileName(string value) =>
        !value.Contains('\n', StringComparison.Ordinal)
        && (value.EndsWith(".js", StringComparison.Ordinal) || value.AsSpan().IndexOfAny("(=;") < 0);

    /// <summary>Returns a scenario or design without its code, in which <c>${...}</c> is not a parameter.</summary>
    public static YamlMap WithoutCode(YamlMap map) =>
        map[Key] is null || (map[Key] is YamlScalar name && IsFileName(name.Text)) ? map : map.Without(Key);

    /// <summary>Returns text without a byte order mark and with line feeds, of which exactly one ends it.</summary>
    public static string Normalize(string text) =>
        text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n').TrimEnd() + "\n";

    /// <summary>Returns the script of a cell. Reports a problem and returns null if it cannot be parsed.</summary>
    public LoadedScript? Read(YamlNode written, IReadOnlyList<Parameter> parameters)
    {
        YamlNode value =
            written is YamlScalar name && IsFileName(name.Text)
                ? new ParameterSubstitution(parameters, _problems).Apply(name)
                : written;
        LoadedScript? script = _scripts[value] = _scripts.GetValueOrDefault(value)
            ?? value switch
            {
                YamlMap stored => ReadStored(stored),
                YamlScalar { IsNull: false, Text: not "" } file when IsFileName(file.Text) => ReadFile(file),
                YamlScalar { IsNull: false, Text: not "" } code => ReadInline(
                    code,
                    value == written ? textOf(code.Span.File) : null
                ),
                _ => Refuse(
                    ProblemCode.WrongShape,
                    value,
                    $"'{Key}' needs the name of one file, or code",
                    "write script: app.js"
                ),
            };
        foreach (ScriptProblem problem in script?.Compiled.Problems ?? [])
        {
            _problems.Error(
                ProblemCode.Script,
                script!.SpanOf(problem.Site),
                problem.Message,
                problem.Suggestion
            );
        }

        return script?.Compiled is null or { Problems.Count: > 0, Declarations.Count: 0 }
            ? null
            : script with
            {
                Parameters =
                [
                    .. script.Parameters.UnionBy(parameters, one => one.Name, StringComparer.Ordinal),
                ],
            };
    }

    private LoadedScript? ReadFile(YamlScalar name)
    {
        string path = DistributionBinder.PathsOf(name)[0];
        if (options.ReadFile(path) is not { } text)
        {
            return Refuse(
                ProblemCode.IncludeMissing,
                name,
                options.FileRefusal(path) ?? $"file '{path}' not found",
                "name a JavaScript file relative to this file, or write the code below 'script: |'"
            );
        }

        text = Normalize(SecretReferences.Resolve(text));
        ReferencedSecrets.ReportUnset([name with { Text = text }], _problems);
        return RawText.ReportInvalidCharacter(path, text, _problems)
            ? null
            : Compile(name, new ScriptText(path, text), site => new SourceSpan(
                path,
                site.Line,
                site.Column,
                1
            ));
    }

    /// <summary>
    /// Reads code in a YAML file. If the code is folded or escaped, its lines are not those of the file. A run then
    /// counts positions from the start of the code, as in <c>sale.yaml#script:2:9</c>.
    /// </summary>
    private LoadedScript? ReadInline(YamlScalar code, string? fileText, ScriptText? origin = null)
    {
        string text = Normalize(code.Text);
        var positions = new ScalarPositions(code with { Text = text }, Normalize(fileText ?? ""));

        ScriptText source = origin
            ?? (
                positions.Shift is (int lines and >= 0, int columns and >= 0)
                    ? new ScriptText(code.Span.File, text, lines + 1, columns)
                    : new ScriptText(code.Span.File + FoldedSuffix, text)
            );
        LoadedScript? script = Compile(code, source, site =>
            positions.SpanOf(site.Line - source.FirstLine + 1, site.Column - source.Indent)
        );
        return script is not null && positions.Shift is null
            ? FoldedComments.Check(script, positions, _problems)
            : script;
    }

    private LoadedScript? ReadStored(YamlMap map)
    {
        if (
            OptionsBinder.Bind<StoredScriptOptions>(map, context with { Owner = $"'{Key}'" })
            is not { } stored
        )
        {
            return null;
        }

        var code = (YamlScalar)map["source"]!;
        var origin = new ScriptText(stored.File, Normalize(stored.Source), stored.Line, stored.Indent);
        if (ReadInline(code, textOf(code.Span.File), origin) is not { } script)
        {
            return null;
        }

        if (stored.File.EndsWith(FoldedSuffix, StringComparison.Ordinal))
        {
            FoldedComments.CheckStored(script, _problems);
        }
        else if (map["file"] is YamlScalar name)
        {
            WarnIfOriginalDiffers(name, origin);
        }

        return script with
        {
            Parameters = Parameter.Declared(map, _problems),
        };
    }

    /// <summary>Warns that a fix in the file from which a script was copied has no effect.</summary>
    private void WarnIfOriginalDiffers(YamlScalar name, ScriptText copy)
    {
        static string Unindented(string text) =>
            string.Join('\n', Normalize(text).Split('\n', StringSplitOptions.TrimEntries)).Trim();
        string path = DistributionBinder.PathsOf(name)[0];
        if (path == name.Span.File || options.ReadFile(path) is not { } original)
        {
            return;
        }

        bool isInline = copy is not { FirstLine: 1, Indent: 0 };
        bool isSame = isInline
            ? Unindented(original).Contains(Unindented(copy.Text), StringComparison.Ordinal)
            : Normalize(original) == copy.Text;
        if (!isSame)
        {
            _problems.Warning(
                ProblemCode.Script,
                name.Span,
                $"this scenario runs its own copy of the script, which differs from the code in '{name.Text}'",
                isInline
                    ? "to test that code, copy it into 'source'"
                    : $"to test that code, write 'script: {name.Text}', and move any 'params' to the top level"
            );
        }
    }

    private LoadedScript? Compile(YamlScalar value, ScriptText source, Func<ScriptSite, SourceSpan> spanOf)
    {
        if (!options.IsScriptTrusted(source.Text) && !gate.Request())
        {
            return Refuse(
                ProblemCode.Extension,
                value,
                $"scripts are refused here: {options.UserCodeRefusal}",
                "use 'simlab run FILE', or 'simlab serve --allow-scripts'"
            );
        }

        string[] lines = source.Text.Split('\n');
        int WordLengthAt(ScriptSite site) =>
            (lines.ElementAtOrDefault(site.Line - source.FirstLine) ?? "")
                .Skip(site.Column - source.Indent - 1)
                .TakeWhile(letter => char.IsLetterOrDigit(letter) || letter == '_')
                .Count();
        return new LoadedScript(ScriptCompiler.Compile(source), value.Span, site =>
            spanOf(site) with
            {
                Length = Math.Max(1, WordLengthAt(site)),
            }
        );
    }

    private LoadedScript? Refuse(string code, YamlNode value, string message, string suggestion)
    {
        _problems.Error(code, value.Span, message, suggestion);
        return null;
    }
}
