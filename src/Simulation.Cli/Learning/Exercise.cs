using System.Globalization;
using Simulation.Experiments.Invocation;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Learning;

/// <summary>
/// A bundled scenario that fails until a learner changes it. Its description is the brief, its expectations are the
/// goals, and its last section, <c>x-exercise</c>, has the rules, the hints and a solution.
/// </summary>
internal sealed class Exercise
{
    private const string SectionKey = "x-exercise";

    private readonly string[] _lines;
    private readonly YamlMap _root;
    private readonly YamlMap _section;

    private Exercise(string text)
    {
        _lines = text.ReplaceLineEndings("\n").Split('\n');
        _root = ScenarioDocument.Parse(text).Root;
        _section = (YamlMap)_root[SectionKey]!;
        Rules = new(
            new(_root.Without(SectionKey)),
            TextsOf(_section["change"]),
            [
                .. ((_section["at-most"] as YamlMap)?.Entries ?? []).Select(one =>
                    (one.Key.Text, NumberOf(one.Value))
                ),
            ]
        );
    }

    /// <summary>The bundled exercises, from easy to hard.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
    [
        .. BundledScenarios
            .Exercises.Select(text => new Exercise(text))
            .OrderBy(one => NumberOf(one._section["order"])),
    ];

    public ExerciseRules Rules { get; }

    public string Name => TextOf(_root["name"]);

    /// <summary>The name of the learner's copy.</summary>
    public string FileName => Name + ".yaml";

    public string Title => TextOf(_root["title"]);

    public string Brief => TextOf(_root["description"]);

    public string Topic => TextOf(_section["topic"]);

    public IReadOnlyList<string> Hints => TextsOf(_section["hints"]);

    /// <summary>The new value of each path that the solution changes.</summary>
    public YamlMap Solution => (YamlMap)_section["solution"]!;

    /// <summary>The solution as YAML, in which a script keeps its lines.</summary>
    public string SolutionText => string.Concat(Solution.Entries.Select(FormatChange));

    /// <summary>Why the solution works, and the name of its pattern.</summary>
    public string Explanation => TextOf(_section["why"]);

    /// <summary>Plausible answers that fail, by name. Each has the form of <see cref="Solution"/>.</summary>
    public YamlMap WrongAnswers => (YamlMap)_section["wrong"]!;

    /// <summary>The seeds under which an answer is graded.</summary>
    public IReadOnlyList<string> Seeds => TextsOf(Rules.Start.Find("matrix.seed"));

    /// <summary>
    /// Whether the player can solve and grade the exercise. One with <c>editor: true</c> needs a change that the menu
    /// lacks, or has more than seeds in its matrix.
    /// </summary>
    public bool IsPlayable => _section["editor"] is not YamlScalar { Text: "true" };

    /// <summary>The position in <see cref="All"/>, from 1.</summary>
    public int Number => All.TakeWhile(one => one != this).Count() + 1;

    /// <summary>The next harder exercise, or null after the last one.</summary>
    public Exercise? Next => All.ElementAtOrDefault(Number);

    /// <summary>Returns the exercise with a name, or null if there is none.</summary>
    public static Exercise? Find(string? name) => All.FirstOrDefault(one => one.Name == name);

    /// <summary>Returns the learner's file for an answer. Its unchanged sections keep their layout.</summary>
    public string Write(ScenarioDocument answer)
    {
        IEnumerable<string> sections = _root.Entries.Zip(_root.Entries.Skip(1), (entry, next) =>
            ExerciseRules.AreEqual(entry.Value, answer.Find(entry.Key.Text))
                ? string.Join('\n', _lines[(entry.Key.Span.Line - 1)..(next.Key.Span.Line - 1)]) + "\n"
                : ResolvedYamlWriter.Write(_root with { Entries = [answer.Root.EntryOf(entry.Key.Text)!] })
        );
        return $"# Grade this exercise with: simlab learn {FileName}\n# You may change:\n"
            + string.Concat(Rules.Descriptions.Select(rule => $"#   {rule}\n"))
            + string.Concat(sections);
    }

    private static string FormatChange(YamlEntry change) =>
        change.Value is YamlScalar { Text: var text } && text.Contains('\n')
            ? $"{change.Key.Text}: |\n  {text.TrimEnd().Replace("\n", "\n  ", StringComparison.Ordinal)}\n"
            : ResolvedYamlWriter.Write(new YamlMap(change.Key.Span, [change]));

    private static string TextOf(YamlNode? node) => ((YamlScalar)node!).Text.Trim();

    private static string[] TextsOf(YamlNode? node) => [.. ((YamlList)node!).Items.Select(TextOf)];

    private static int NumberOf(YamlNode? node) => int.Parse(TextOf(node), CultureInfo.InvariantCulture);
}
