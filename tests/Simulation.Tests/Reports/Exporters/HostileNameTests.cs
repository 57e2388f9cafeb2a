using System.Text.RegularExpressions;
using System.Xml.Linq;
using Simulation.Reports;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Exporters;

/// <summary>Checks that user-supplied titles, names and values are escaped in every output.</summary>
public sealed class HostileNameTests
{
    private const string Hostile = "a\u001b[31m<b>b</b>\a|`=1`\u009b\rb";

    private static readonly Report Report = new([Named(42), Named(43)]);

    [Fact]
    public void No_output_contains_a_control_character()
    {
        string[] outputs =
        [
            .. ExporterCatalog.All.Select(one => one.Write(Report, Facts)),
            .. ChartCatalog.Draw(Report).Select(chart => chart.Svg),
            SummaryMarkdown.Write(Report, []),
            MetricsCsv.Write(Report.Runs),
            OpenMetricsText.Write(Report.Runs),
            HtmlReport.Write(Report),
        ];

        Assert.All(outputs, output =>
            Assert.DoesNotContain(output, letter => char.IsControl(letter) && letter is not ('\n' or '\t'))
        );
    }

    [Fact]
    public void XML_outputs_stay_well_formed()
    {
        Assert.All(ChartCatalog.Draw(Report), chart => Assert.NotNull(XDocument.Parse(chart.Svg).Root));
        Assert.Contains(
            "\u241b[31m<b>b</b>",
            XDocument.Parse(JUnitXml.Write(Report)).Root!.Element("testsuite")!.Attribute("name")!.Value
        );
    }

    [Fact]
    public void Markup_is_escaped_in_Markdown()
    {
        string summary = SummaryMarkdown.Write(Report, []);

        Assert.DoesNotContain("<b>", Regex.Replace(summary, "(`+).*?\\1", ""), StringComparison.Ordinal);
        Assert.Contains("# a\u241b\\[31m&lt;b>b&lt;/b>", summary, StringComparison.Ordinal);
        Assert.Contains("a\u241b\\[31m&lt;b>b&lt;/b>\u2407\\|\\`=1\\`", summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("=HYPERLINK(1)", "'=HYPERLINK(1)")]
    [InlineData("+people", "'+people")]
    [InlineData("-a,b", "\"'-a,b\"")]
    [InlineData("@sum", "'@sum")]
    [InlineData("-12.5", "-12.5")]
    [InlineData("+3", "+3")]
    [InlineData("a=b", "a=b")]
    [InlineData("say \"a\"", "\"say \"\"a\"\"\"")]
    [InlineData("", "")]
    public void CSV_cells_escape_formulas_but_not_numbers(string text, string cell) =>
        Assert.Equal(cell, CsvText.Cell(text));

    private static TerminalFacts Facts => new(null, null, 2, null, false, ExitCode.Failed);

    private static RunResult Named(ulong seed)
    {
        RunResult run = SampleRuns.Run("session", seed);
        return run with
        {
            Title = Hostile,
            Cell = [new CellValue("level", Hostile)],
            Workloads = [run.Workloads[0] with { Name = Hostile }],
            Faults = [run.Faults[0] with { Target = Hostile }],
        };
    }
}
