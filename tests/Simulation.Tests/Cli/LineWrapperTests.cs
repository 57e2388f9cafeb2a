using Simulation.Cli.Invocation;
using Simulation.Reports.Documents;
using Simulation.Reports.Terminal;

namespace Simulation.Tests.Cli;

public sealed class LineWrapperTests
{
    [Theory]
    [InlineData(
        "  one two three four five six seven eight nine",
        "  one two three four five six seven\n  eight nine"
    )]
    [InlineData(
        "  name  one two three four five six seven",
        "  name  one two three four five six\n        seven"
    )]
    [InlineData(
        "  a-name-that-leaves-no-room  one two three four",
        "  a-name-that-leaves-no-room\n      one two three four"
    )]
    [InlineData(
        "      |   ^^^ one two three four five six",
        "      |   ^^^ one two three four five\n      six"
    )]
    [InlineData(
        "wrote a.yaml; next: simlab run a.yaml --seed 7",
        "wrote a.yaml; next:\nsimlab run a.yaml --seed 7"
    )]
    public void Long_lines_break_at_spaces_with_a_hanging_indent(string line, string expected) =>
        Assert.Equal(expected, LineWrapper.Wrap(line, 40));

    [Theory]
    [InlineData("a.yaml:3:7: error LAB103: one two three four five six seven")]
    [InlineData("::error file=a.yaml,line=3::one two three four five six seven")]
    [InlineData("    3 | key: one two three four five six seven eight nine")]
    [InlineData("      |                                              ^^^^")]
    [InlineData("  replay   simlab replay a.yaml --seed 7 --set protocol=raft")]
    [InlineData("Report   results/a-very-long-scenario-name/7f3c91/report.html")]
    [InlineData("components:\n  store: {kind: kv-store, consistency: linearizable}\n")]
    public void Text_that_is_copied_or_parsed_stays_on_one_line(string text) =>
        Assert.Equal(text, LineWrapper.Wrap(text, 40));

    [Fact]
    public void Wrapped_spans_keep_their_tones()
    {
        Line line = new([
            new Span("FAIL  ", Tone.Bad),
            new Span("one two three four five six seven eight", Tone.Quiet),
        ]);

        IReadOnlyList<Line> rows = LineWrapper.Wrap([line], 40);

        Assert.Equal("FAIL  one two three four five six seven\n      eight\n", TerminalReport.Plain(rows));
        Assert.Contains(new Span("FAIL  ", Tone.Bad), rows[0].Spans);
        Assert.Contains(new Span("eight", Tone.Quiet), rows[1].Spans);
    }

    [Theory]
    [InlineData(null, 0, 80)]
    [InlineData(null, 132, 132)]
    [InlineData("100", 132, 100)]
    [InlineData("wide", 0, 80)]
    [InlineData("-5", 132, 132)]
    [InlineData("0", 132, null)]
    public void The_width_comes_from_COLUMNS_then_the_terminal_then_80(
        string? columns,
        int terminal,
        int? width
    ) => Assert.Equal(width, Shell.ChooseWidth(columns, terminal));
}
