using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Overviews;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Exporters;
using Simulation.Reports.Rendering;

namespace Simulation.Cli.Comparisons;

/// <summary>Builds and prints the table of <c>simlab compare</c>. A terminal gets each section when it ends.</summary>
internal sealed class OverviewPrinter(Shell shell, ParseResult parsed, ReportPrinter printer)
{
    /// <summary>The number of designs up to which their changes are listed.</summary>
    private const int ChangedDesignsMax = 6;

    private bool IsVerbose => GlobalFlags.IsVerbose(parsed);

    /// <summary>Prints the table, and then the comparisons if there are any.</summary>
    /// <returns>Whether a stop left some cells unknown.</returns>
    public bool Print(
        OverviewBuilder builder,
        IReadOnlyList<ScenarioFile> files,
        IReadOnlyList<ComparedInput> inputs,
        IReadOnlyList<Comparison> comparisons
    )
    {
        OverviewDesigns designs = builder.DesignsOf(inputs);
        Block?[] introduction = IntroductionOf(files, designs.Compared);
        bool hasPage = printer.HtmlFile is not null || printer.Format == OutputFormat.Html;
        OverviewTable overview = builder.Build(designs, hasPage, soFar =>
            PrintLastSection(soFar, introduction)
        ) with
        {
            Commands = [.. CommandsFor(files, designs)],
        };
        DeterminismLayer.Release();

        OverviewDocument document = new(overview, IsVerbose);
        Block?[] significance =
        [
            .. comparisons.Select(
                (one, index) =>
                    new Section(
                        comparisons is [_] ? "Significance" : one.Title,
                        ComparisonDocument.Content(one)
                    )
                    {
                        Id = $"compared-{index + 1}",
                    }
            ),
        ];
        if (printer.IsText)
        {
            printer.Print(
                TerminalRenderer.RenderBelow(
                    [.. document.Ending(), .. significance],
                    shell.Width,
                    Formats.Brief
                )
            );
        }

        bool isPartial = overview.StopReason is not null;
        printer.Print(
            new CommandReport(document.Of(introduction, significance), () =>
                ComparisonTexts.Json(comparisons, overview)
            )
            {
                IsPartial = isPartial,
            },
            isQuiet: true
        );
        return isPartial;
    }

    private static Block?[] IntroductionOf(IReadOnlyList<ScenarioFile> files, ComparedDesign[] compared) =>
        [
            SystemLines.Of([.. files.SelectMany(file => file.Describe(isNamed: files.Count > 1))]) with
            {
                TitleIn = Formats.None,
            },
            new LabelledLines(
                compared.Length > ChangedDesignsMax
                    ? []
                    :
                    [
                        .. LabelledLine.Under(
                            "Changes",
                            compared
                                .Skip(1)
                                .Select(design =>
                                    ComparisonDocument.DescribeChanges(
                                        DesignDifference.Of(design, compared[0])
                                    )
                                )
                        ),
                    ]
            ),
        ];

    private IEnumerable<(string Label, string Command)> CommandsFor(
        IReadOnlyList<ScenarioFile> files,
        OverviewDesigns designs
    )
    {
        if (files is [{ Source: { Path: not "-" } source }])
        {
            string[] arguments = [source.Path, .. RepeatCommand.ArgumentsOf(source)];
            yield return ("Capacity in detail:", PrintedCommand.Of(["capacity", .. arguments]));
            yield return ("Every single failure:", PrintedCommand.Of(["survey", .. arguments]));
        }

        if (!IsVerbose && designs.All.Count > 1 && files.All(file => file.Source.Path != "-"))
        {
            yield return (
                "Significance and repeats:",
                PrintedCommand.Of([
                    "compare",
                    .. files.Select(file => file.Source.Path),
                    .. RepeatCommand.ArgumentsOf(files[0].Source),
                    "-v",
                ])
            );
        }
    }

    private void PrintLastSection(OverviewTable overview, Block?[] introduction)
    {
        if (!printer.IsText)
        {
            return;
        }

        if (overview.Sections is [_])
        {
            printer.Print(TerminalRenderer.Render(new(overview.Title, introduction), shell.Width));
        }

        bool isFirst = overview.Sections.SkipLast(1).All(section => section.Rows is []);
        Section table = new OverviewDocument(overview, IsVerbose).TableOf(
            overview.Sections[^1],
            isFirst,
            shell.Width ?? int.MaxValue
        );
        printer.Print(TerminalRenderer.RenderBelow([table], shell.Width, Formats.Brief));
        shell.Out.Flush();
    }
}
