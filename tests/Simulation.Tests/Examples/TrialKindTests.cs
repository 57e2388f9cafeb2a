using Simulation.Catalogue;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Tests.Cli;
using Simulation.Trial;

namespace Simulation.Tests.Examples;

/// <summary>Checks that a kind from an external assembly appears wherever built-in kinds do.</summary>
public sealed class TrialKindTests
{
    private static readonly ILaboratory Lab = new Laboratory(
        LabCatalog.Kinds with
        {
            Components = [.. LabCatalog.Kinds.Components, NoteBookDefinition.Kind],
        }
    );

    [Theory]
    [InlineData("note-book  ", "list", "components")]
    [InlineData("page-turned  ", "list", "events")]
    [InlineData("The node that keeps the notes.", "explain", "note-book")]
    [InlineData("emitted by note-book", "explain", "page-turned")]
    [InlineData(", note-book\n", "explain", "register")]
    [InlineData("\"const\": \"note-book\"", "schema")]
    public void Commands_list_and_explain_a_custom_kind(string expected, params string[] words)
    {
        var output = new StringWriter();
        using Shell shell = InProcessCli.CreateShell(output, output);

        int exit = CommandLine.Run(words, shell, Lab);

        Assert.Equal(0, exit);
        Assert.Contains(expected, output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_reference_includes_a_custom_kind()
    {
        string pages = string.Concat(Lab.Reference.Select(page => page.Text));

        Assert.Contains("## note-book\n\nNotes on one node.\n", pages, StringComparison.Ordinal);
        Assert.Contains("| `note-book` | `page-turned` |", pages, StringComparison.Ordinal);
    }

    [Fact]
    public void A_custom_kind_runs_and_its_table_appears_in_the_report()
    {
        LoadedScenario scenario = Lab.Load(
            new ScenarioSource
            {
                Path = "notes.yaml",
                Text = """
                scenario: v1
                name: notes
                duration: 20s
                components:
                  notes: {kind: note-book}
                  front: {kind: cache}
                workload:
                  - {name: people, target: front, rate: 20/s, keys: {count: 5, pick: uniform} }
                faults:
                  - {id: gone, at: 10s, for: 1s, inject: crash, roles: [scribe]}
                reached: [page-turned]
                expect:
                  - that: notes.notes > 10
                  - that: availability > 50%
                """,
            }
        );

        Assert.Equal("", scenario.Problems(false));
        RunResult result = scenario.Runs[0].Run(new RunWishes())!;
        string page = HtmlReport.Write(new Report([result]));

        Assert.All(result.Expectations, outcome => Assert.Equal(Judgement.Held, outcome.Judgement));
        Assert.Contains("of: notes", result.ResolvedScenario, StringComparison.Ordinal);
        Assert.Equal("notes-1", Assert.Single(result.Nodes, node => node.Processes.Contains("notes")).Name);
        Assert.Contains("<section id=\"notes\"", page, StringComparison.Ordinal);
        Assert.Contains("<th scope=\"col\" class=\"number\">taken</th>", page, StringComparison.Ordinal);
    }
}
