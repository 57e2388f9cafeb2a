using Simulation.Tests.Surveys;

namespace Simulation.Tests.Releases;

public sealed class ReleasedExampleTests
{
    public static TheoryData<string> Examples => [.. Release.SubjectsOf("example")];

    [SlowTheory]
    [MemberData(nameof(Examples))]
    public void An_example_of_a_released_manual_keeps_its_exit_code(string name)
    {
        Dictionary<string, string> exits = Release
            .All.Select(release => release.Example(name)?.Text)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(
                text => text,
                text => $"{SurveyScenarios.Simlab(text, "run", "-", "--no-report", "-q").Exit}",
                StringComparer.Ordinal
            );

        Corrections.AssertListed("example", name, release =>
            release.Example(name) is var (text, exit) && exits[text] != exit
                ? [$"exit {exit} -> {exits[text]}"]
                : []
        );
    }
}
