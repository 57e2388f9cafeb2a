using System.Globalization;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Learning;

/// <summary>
/// What a learner may change in an exercise. Everything else is part of the question, such as the load, the faults,
/// the seeds and the goals.
/// </summary>
/// <param name="Start">The scenario that the learner starts from.</param>
/// <param name="Paths">The paths that may change, with everything below them.</param>
/// <param name="Limits">The largest value of some paths.</param>
internal sealed record ExerciseRules(
    ScenarioDocument Start,
    IReadOnlyList<string> Paths,
    IReadOnlyList<(string Path, int Max)> Limits
)
{
    /// <summary>Each path that may change, with the limits at or below it.</summary>
    public IEnumerable<string> Descriptions =>
        from path in Paths
        let limits = from limit in Limits
        where IsWithin(limit.Path, path)
        let subject = limit.Path == path ? "" : limit.Path[(path.Length + 1)..] + " "
        select $" ({subject}at most {limit.Max})"
        select path + string.Concat(limits);

    /// <summary>Returns whether two nodes differ only in layout, quotes and the order of keys.</summary>
    public static bool AreEqual(YamlNode before, YamlNode? after) =>
        !Compare("", before, after, before.Span).Any();

    /// <summary>Returns whether the value at a path may change.</summary>
    public bool Allows(string path) => Paths.Any(allowed => IsWithin(path, allowed));

    /// <summary>Returns whether a value stays within the limit of its path, if that has one.</summary>
    public bool IsWithinLimit(string path, string? value) =>
        Limits.All(limit =>
            limit.Path != path
            || (int.TryParse(value, CultureInfo.InvariantCulture, out int number) && number <= limit.Max)
        );

    /// <summary>Returns the start with the values that another scenario has at the paths that may change.</summary>
    public ScenarioDocument TakeChangesFrom(ScenarioDocument changed) =>
        Paths.Aggregate(Start, (answer, path) =>
            changed.Find(path) is { } value ? answer.With(path, value) : answer.Without(path)
        );

    /// <summary>Returns an error for each rule that an answer breaks, in the order of its lines.</summary>
    public IReadOnlyList<Problem> Check(ScenarioDocument answer)
    {
        // The loader ignores these keys, and the bundled file has one.
        YamlMap root = answer.Root with
        {
            Entries = [.. answer.Root.Entries.Where(entry => !Anchors.IsDefinitionKey(entry.Key))],
        };
        IEnumerable<Problem> fixedValues =
            from difference in Compare("", Start.Root, root, root.Span)
            // The brief is no part of the question, so a corrected brief leaves the learners' files valid.
            where !Allows(difference.Path) && difference.Path is not ("title" or "description")
            select Error(difference.Where, $"{difference.Path} is fixed in this exercise", difference.Remedy);
        IEnumerable<Problem> exceeded =
            from limit in Limits
            let value = answer.TextAt(limit.Path)
            where value != Start.TextAt(limit.Path) && !IsWithinLimit(limit.Path, value)
            select Error(
                answer.Deepest(limit.Path).Node.Span,
                $"{limit.Path} may be at most {limit.Max} in this exercise",
                $"write an integer up to {limit.Max}"
            );
        return [.. fixedValues.Concat(exceeded).OrderBy(problem => problem.Where.Line)];
    }

    private static bool IsWithin(string path, string parent) =>
        path == parent || path.StartsWith(parent + ".", StringComparison.Ordinal);

    private static Problem Error(SourceSpan where, string message, string suggestion) =>
        new(where, ProblemCode.ExerciseRule, ProblemSeverity.Error, message, suggestion);

    /// <summary>Returns the deepest paths at which two nodes differ.</summary>
    /// <param name="before">The exercise's node, or null if the answer adds the path.</param>
    /// <param name="after">The answer's node, or null if the answer removes the path.</param>
    /// <param name="key">The position in the answer of the node's key, or else of the nearest key above it.</param>
    private static IEnumerable<Difference> Compare(
        string path,
        YamlNode? before,
        YamlNode? after,
        SourceSpan key
    )
    {
        string Below(string name) => path.Length == 0 ? name : $"{path}.{name}";
        return (before, after) switch
        {
            (YamlScalar old, YamlScalar now) when old.Text == now.Text => [],
            (YamlMap old, YamlMap now) => old
                .Keys.Union(now.Keys, StringComparer.Ordinal)
                .SelectMany(name =>
                    Compare(Below(name), old[name], now[name], now.EntryOf(name)?.Key.Span ?? key)
                ),

            // A path that may change can lie in a map that the exercise does not write.
            (null, YamlMap { Entries.Count: > 0 } added) => added.Entries.SelectMany(entry =>
                Compare(Below(entry.Key.Text), null, entry.Value, entry.Key.Span)
            ),
            (YamlList old, YamlList now) when old.Items.Count == now.Items.Count => ScenarioDocument
                .NamesIn(old)
                .GroupBy(item => item.Index, (_, names) => names.Last())
                .SelectMany(item =>
                    Compare(
                        Below(item.Name),
                        old.Items[item.Index],
                        now.Items[item.Index],
                        now.Items[item.Index].Span
                    )
                ),
            (null, _) => [new(path, key, "remove it")],
            (YamlScalar { Text.Length: < 40 } old, _) => [new(path, key, $"restore its value '{old.Text}'")],
            _ => [new(path, key, after is null ? "add it again" : "undo the change")],
        };
    }

    private sealed record Difference(string Path, SourceSpan Where, string Remedy);
}
