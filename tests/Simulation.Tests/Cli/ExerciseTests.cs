using Simulation.Cli.Learning;
using Simulation.Components;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;
using Simulation.Testing;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Cli;

/// <summary>Tests that each bundled exercise is fair, and that <c>simlab learn</c> enforces its rules.</summary>
public sealed class ExerciseTests : IDisposable
{
    private readonly Site _site = new();

    public static TheoryData<string> Names => [.. Exercise.All.Select(one => one.Name)];

    public void Dispose() => _site.Dispose();

    internal static ScenarioDocument Change(Exercise exercise, YamlNode changes) =>
        ((YamlMap)changes).Entries.Aggregate(exercise.Rules.Start, (answer, change) =>
            answer.With(change.Key.Text, change.Value)
        );

    [Fact]
    public void Every_file_is_listed_before_the_lessons_with_a_position_of_its_own()
    {
        string[] files = Directory.GetFiles(Repository.PathOf("scenarios", "exercises"));

        string list = InProcessCli.Run("", "learn").Output.Split("Lessons")[0];

        Assert.Equal(
            Enumerable.Range(1, 16).Select(order => $"{order}"),
            Exercise.All.Select(one =>
                ScenarioDocument
                    .Parse(File.ReadAllText(files.Single(file => Path.GetFileName(file) == one.FileName)))
                    .TextAt("x-exercise.order")
            )
        );
        Assert.All(files, file => Assert.Contains($" {Path.GetFileNameWithoutExtension(file)} ", list));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void The_learners_copy_has_the_scenario_and_the_rules_but_no_hint(string name)
    {
        Exercise exercise = Exercise.Find(name)!;

        string copy = exercise.Write(exercise.Rules.Start);

        Assert.True(ExerciseRules.AreEqual(exercise.Rules.Start.Root, ScenarioDocument.Parse(copy).Root));
        Assert.All(exercise.Rules.Paths, path => Assert.Contains($"#   {path}", copy));
        Assert.DoesNotContain("x-exercise", copy);
        Assert.Equal(["1", "2", "3", "4", "5"], exercise.Seeds);
        Assert.True(exercise.Hints.Count >= 2 && exercise.Explanation.Length > 100);
    }

    [Fact]
    public void Another_title_or_description_breaks_no_rule()
    {
        ExerciseRules rules = Exercise.Find("lose-a-cloud")!.Rules;

        Assert.Empty(rules.Check(rules.Start.With("title", "Mine").Without("description")));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_change_of_the_question_is_refused(string name)
    {
        Exercise exercise = Exercise.Find(name)!;
        ScenarioDocument solved = Change(exercise, exercise.Solution);
        ScenarioDocument[] cheats =
        [
            solved.Without("expect.0"),
            solved.With("expect.0.severity", "warn"),
            solved.With("matrix.seed", "[7]"),
            solved.With("duration", "1s"),
            solved.With("include", "other.yaml"),
            .. solved.Find("faults") is null ? [] : new[] { solved.Without("faults") },
            .. solved.Find("workload.0") is null
                ? []
                : new[]
                {
                    solved.With("workload.0.rate", "0.01/s"),
                    solved.With("workload.0.timeout", "61s"),
                },
        ];

        Assert.All(cheats, cheat =>
        {
            (int exit, _, string error) = Grade(cheat.Text);
            Assert.Equal(65, exit);
            Assert.Matches(@"answer\.yaml:\d+:\d+: error LAB190: \S+ is fixed in this exercise", error);
            Assert.Contains($"You may change:\n  {exercise.Rules.Paths[0]}", error);
        });
    }

    [SlowTheory]
    [MemberData(nameof(Names))]
    public void The_start_and_the_wrong_answers_fail(string name)
    {
        Exercise exercise = Exercise.Find(name)!;

        (int exit, string output, string error) = Simulate(exercise.Write(exercise.Rules.Start), "learn");
        int[] wrongExits =
        [
            .. exercise.WrongAnswers.Entries.Select(one =>
                Simulate(Change(exercise, one.Value).Text, "learn").Exit
            ),
        ];

        Assert.Equal((1, ""), (exit, error));
        Assert.Matches(
            @"\n  FAIL  .*: holds in \d+ of \d+ runs(?s:.*)\nNot yet\. To see why: simlab run ",
            output
        );
        Assert.All(wrongExits, code => Assert.True(code is 1 or 65, $"a wrong answer exits with {code}"));
        Assert.True(wrongExits.Count(code => code == 1) >= 2, "the simulation must fail two wrong answers");
    }

    [SlowFact]
    public void Grading_does_not_compute_what_only_a_report_shows()
    {
        Exercise exercise = Exercise.Find("count-everywhere")!;
        long BytesOf(string command, params string[] flags)
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            Assert.Equal(1, Simulate(exercise.Write(exercise.Rules.Start), command, flags).Exit);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        long reported = BytesOf("run", "--no-report", "--blame", "none");

        Assert.InRange(BytesOf("learn"), 1_000_000, reported / 10);
    }

    [SlowTheory]
    [MemberData(nameof(Names))]
    public void The_solution_holds_on_ten_other_seeds(string name)
    {
        Exercise exercise = Exercise.Find(name)!;
        string text = Change(exercise, exercise.Solution).Text;

        (int exit, string output, _) = Simulate(text, "run", "--seeds", "6..15", "--no-report", "--quiet");

        Assert.True(exit == 0, output);
    }

    [SlowTheory]
    [Landing]
    [MemberData(nameof(Names))]
    public void The_printed_solution_solves_the_exercise(string name)
    {
        Exercise exercise = Exercise.Find(name)!;
        string printed = InProcessCli.Run("", "learn", name, "--solution").Output;
        string changes = printed[
            printed.IndexOf("\n\n", StringComparison.Ordinal)..printed.LastIndexOf(
                "\n\n",
                StringComparison.Ordinal
            )
        ];

        (int exit, string output, string error) = Simulate(
            exercise.Write(Change(exercise, ScenarioDocument.ParseValue(changes + "\n"))),
            "learn"
        );

        Assert.True((exit, error) == (0, ""), output + error);
        Assert.Contains("\nSolved.\n", output);
        Assert.EndsWith(exercise.Explanation + "\n", printed);
    }

    [SlowTheory]
    [MemberData(nameof(Names))]
    public void A_solution_with_sorted_keys_and_Windows_line_ends_is_accepted(string name)
    {
        Exercise exercise = Exercise.Find(name)!;
        string text = ResolvedYamlWriter.Write(SortKeys(Change(exercise, exercise.Solution).Root));

        (int exit, string output, string error) = Simulate(
            "\ufeff# mine\r\n" + text.ReplaceLineEndings("\r\n"),
            "learn"
        );

        Assert.True(exit == 0, output + error);
    }

    [Theory]
    [InlineData("workers: 2", "workers: 20", "components.api.workers is fixed", "restore its value '2'")]
    [InlineData(
        "kind: service",
        "kind: service\n    replicas: 9",
        "components.api.replicas is fixed",
        "remove it"
    )]
    [InlineData("workers: 2", "wrokers: 2", "LAB110", "did you mean 'workers'?")]
    [InlineData("rate: 60/s", "rate: 6/s", "workload.users.rate is fixed", "restore its value '60/s'")]
    [InlineData(
        "name: survive-a-spike",
        "name: survive-a-spoke",
        "the name of an exercise",
        "'survive-a-spike'?"
    )]
    public void A_refusal_names_the_line_and_the_remedy(
        string old,
        string changed,
        string cause,
        string remedy
    )
    {
        Exercise exercise = Exercise.Find("survive-a-spike")!;
        string text = exercise.Write(exercise.Rules.Start).Replace(old, changed, StringComparison.Ordinal);
        int line =
            text.AsSpan(0, text.IndexOf(changed, StringComparison.Ordinal) + changed.Length).Count('\n') + 1;

        (int exit, _, string error) = Grade(text);

        Assert.Equal(65, exit);
        Assert.All([$"answer.yaml:{line}:", cause, remedy], part => Assert.Contains(part, error));
    }

    [Theory]
    [InlineData("7")]
    [InlineData("\"${many}\"")]
    public void A_value_beyond_its_limit_is_refused(string shards)
    {
        (int exit, _, string error) = Grade(
            Exercise.Find("shard-the-orders")!.Rules.Start.With("components.db.shards", shards).Text
        );

        Assert.Equal(65, exit);
        Assert.Contains("components.db.shards may be at most 6", error);
    }

    [Theory]
    [InlineData(64, "did you mean 'lose-a-cloud'?", "loose-a-cloud")]
    [InlineData(64, "did you mean 'shard-the-orders'?", "sharding")]
    [InlineData(64, "--hint needs an exercise", "3", "--hint", "1")]
    [InlineData(64, "--jobs applies only when a file is graded", "lose-a-cloud", "--jobs", "1")]
    [InlineData(66, "'simlab learn lose-a-cloud' writes lose-a-cloud.yaml", "elsewhere/lose-a-cloud.yaml")]
    public void A_wrong_argument_gets_advice(int expected, string advice, params string[] words)
    {
        (int exit, _, string error) = InProcessCli.Run("", ["learn", .. words]);

        Assert.Equal(expected, exit);
        Assert.Contains(advice, error);
    }

    [Fact]
    public void Hints_are_printed_only_as_far_as_requested()
    {
        IReadOnlyList<string> hints = Exercise.Find("lose-a-cloud")!.Hints;

        string two = InProcessCli.Run("", "learn", "lose-a-cloud", "--hint", "2").Output;
        string all = InProcessCli.Run("", "learn", "lose-a-cloud", "--hint", "99").Output;

        Assert.Equal(hints.Take(2), hints.Where(two.Contains));
        Assert.Equal(hints, hints.Where(all.Contains));
    }

    [SlowFact]
    [Landing]
    public async Task The_learners_file_is_written_once_and_never_overwritten()
    {
        Assert.Equal(0, (await _site.RunAsync("learn", "lose-a-cloud")).Exit);
        Assert.Contains(
            "name: lose-a-cloud",
            await File.ReadAllTextAsync(
                _site.PathOf("lose-a-cloud.yaml"),
                TestContext.Current.CancellationToken
            )
        );
        _site.Write("lose-a-cloud.yaml", "my work");

        (int exit, string output) = await _site.RunAsync("learn", "lose-a-cloud");

        Assert.Equal(0, exit);
        Assert.Contains("already exists", output);
        Assert.Equal(
            "my work",
            await File.ReadAllTextAsync(
                _site.PathOf("lose-a-cloud.yaml"),
                TestContext.Current.CancellationToken
            )
        );
    }

    private static YamlNode SortKeys(YamlNode node) =>
        node switch
        {
            YamlMap map => map with
            {
                Entries =
                [
                    .. map
                        .Entries.Select(entry => entry with { Value = SortKeys(entry.Value) })
                        .OrderBy(entry => entry.Key.Text, StringComparer.Ordinal),
                ],
            },
            YamlList list => list with { Items = [.. list.Items.Select(SortKeys)] },
            _ => node,
        };

    private (int Exit, string Output, string Error) Grade(string text)
    {
        _site.Write("answer.yaml", text);
        return InProcessCli.Run("", "learn", _site.PathOf("answer.yaml"));
    }

    /// <summary>
    /// Runs a command on a file, in a separate process if the scenario needs one to be deterministic.
    /// </summary>
    private (int Exit, string Output, string Error) Simulate(
        string text,
        string command,
        params string[] flags
    )
    {
        _site.Write("answer.yaml", text);
        string[] words = [command, _site.PathOf("answer.yaml"), "--jobs", "1", .. flags];
        return TestScenario.Load(text.TrimStart('\ufeff'))[0].Isolation == Isolation.None
            ? InProcessCli.Run("", words)
            : SimlabProgram.Run(words);
    }
}
