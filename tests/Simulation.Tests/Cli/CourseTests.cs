using System.Text.RegularExpressions;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Learning;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class CourseTests
{
    public static TheoryData<int> Lessons => [.. Enumerable.Range(1, Course.Lessons.Count)];

    [Theory]
    [MemberData(nameof(Lessons))]
    public void Each_lesson_loads_its_scenario_with_the_suggested_overrides(int number)
    {
        Lesson lesson = Course.Lessons[number - 1];
        string file = lesson.Scenario + ".yaml";

        int asIs = TestScenario.LoadFile(file).Count;
        int changed = TestScenario.LoadFile(file, [.. lesson.Overrides]).Count;

        Assert.True(lesson.Overrides.Count == 0 ? changed == asIs : changed <= asIs);
    }

    [SlowTheory]
    [MemberData(nameof(Lessons))]
    public void Each_label_that_a_lesson_quotes_is_printed_by_its_command(int number)
    {
        Lesson lesson = Course.Lessons[number - 1];
        string[] labels =
        [
            .. Regex.Matches(lesson.Observation, @"(?<= ')[^']+(?=')").Select(one => one.Value),
        ];

        string output =
            labels.Length == 0 ? "" : SimlabProgram.Run(["run", lesson.Scenario, "--no-report"]).Output;

        Assert.All(labels, label => Assert.Contains(label, output));
        Assert.Contains(
            $"After the run\nLook at    {lesson.Observation}",
            InProcessCli.Run("", "learn", $"{number}").Output
        );
    }

    [Fact]
    public void Learn_lists_every_lesson_and_accepts_only_valid_lesson_numbers()
    {
        using var words = new StringWriter();
        Shell shell = SampleShell(words);

        int course = CommandLine.Run(["learn"], shell, new SampleLaboratory());
        int last = CommandLine.Run(["learn", "11"], shell, new SampleLaboratory());
        int none = CommandLine.Run(["learn", "12"], shell, new SampleLaboratory());

        Assert.Equal((0, 0, 64), (course, last, none));
        Assert.All(Course.Lessons, lesson => Assert.Contains(lesson.Title, words.ToString()));
        Assert.Contains("Lesson 11 of 11", words.ToString());
        Assert.Contains("choose a lesson from 1 to 11", words.ToString());
    }

    [Fact]
    public void The_scenario_index_lists_each_scenario_with_its_title()
    {
        string page = File.ReadAllText(Repository.PathOf("scenarios", "README.md"));
        string[] files = Directory.GetFiles(Repository.PathOf("scenarios"), "*.yaml");

        Assert.NotEmpty(files);
        Assert.All(files, file =>
        {
            string title = ScenarioFiles.ParseTitle(File.ReadLines(file));
            Assert.Contains($"[`{Path.GetFileName(file)}`]({Path.GetFileName(file)}) | {title} |", page);
        });
    }

    private static Shell SampleShell(StringWriter words) =>
        new()
        {
            Out = words,
            Error = words,
            In = TextReader.Null,
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
        };
}
