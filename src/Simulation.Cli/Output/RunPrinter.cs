using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Json;
using Simulation.Reports.Rendering;
using Simulation.Reports.Terminal;
using Simulation.Results.Problems;

namespace Simulation.Cli.Output;

/// <summary>Prints the reports of the scenarios that a command ran.</summary>
internal sealed class RunPrinter
{
    private readonly Shell _shell;
    private readonly ReportPrinter _printer;

    /// <summary>Creates the printer for the given number of scenarios.</summary>
    /// <exception cref="CommandFailure">An HTML page was requested for several scenarios.</exception>
    public RunPrinter(Shell shell, ReportPrinter printer, int scenarios)
    {
        (_shell, _printer) = (shell, printer);
        if (scenarios > 1 && (printer.Format == OutputFormat.Html || printer.HtmlFile is not null))
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{(printer.HtmlFile is null ? "-o html" : "--html")} takes one scenario, not {scenarios}; "
                    + "each results folder has its own report.html"
            );
        }
    }

    /// <summary>The name of the output format.</summary>
    public string Format => _printer.Format;

    /// <summary>The root of all results, which printed commands name.</summary>
    public string? Root { get; init; }

    /// <summary>Whether to print only what did not pass.</summary>
    public bool IsQuiet { get; init; }

    /// <summary>Whether text is limited to the first screen, the warnings and what did not pass.</summary>
    public bool IsBrief { get; init; }

    /// <summary>Prints each scenario's report, if it has one. JSON and JUnit output is a single document.</summary>
    /// <remarks>The output also records the runs that did not finish, which are not a pass.</remarks>
    /// <param name="scenarios">The scenarios, in the order of the command line.</param>
    /// <param name="exit">The exit code of the whole command.</param>
    public void Print(
        IReadOnlyList<(string Name, Report? Report, TerminalFacts Facts)> scenarios,
        ExitCode exit
    )
    {
        scenarios = [.. scenarios.Select(one => one with { Report = one.Report?.WithRoot(Root) })];
        bool showsPasses = !IsQuiet || Format is OutputFormat.Json or OutputFormat.JUnit;
        (Report Report, TerminalFacts Facts)[] shown =
        [
            .. from one in scenarios
            where one.Report is not null && (showsPasses || one.Facts.Exit != ExitCode.Held)
            select (one.Report!, one.Facts),
        ];
        IEnumerable<Report> reports = shown.Select(one => one.Report);
        IEnumerable<string> withoutReport = scenarios
            .Where(one => one.Report is null)
            .Select(one => one.Name);
        if (Format == OutputFormat.Json && scenarios.Count > 1)
        {
            JsonMap batch = new JsonMap()
                .With("exit", (int)exit)
                .With("missing_reports", withoutReport)
                .With("reports", reports.Select(ReportJson.Of));
            _shell.Out.Write(JsonText.Write(batch));
            return;
        }

        if (Format == OutputFormat.JUnit && scenarios is not [{ Report: not null }])
        {
            _shell.Out.Write(JUnitXml.WriteAll(reports, withoutReport));
            return;
        }

        if (Format == OutputFormat.GitHub)
        {
            IEnumerable<TestSuite?> unfinished = scenarios.Select(one =>
                JUnitXml.Unfinished(one.Name, one.Report)
            );
            _shell.Out.Write(
                TestRenderer.GitHub(new TestReport("simlab", [.. unfinished.OfType<TestSuite>()]))
            );
        }

        foreach ((int index, (Report report, TerminalFacts facts)) in shown.Index())
        {
            _shell.Out.Write(index > 0 && !IsQuiet && Format != OutputFormat.GitHub ? "\n" : "");
            Print(report, facts with { HasBar = Format == OutputFormat.Human, Width = _shell.Width });
            _shell.Out.Flush();
        }

        PrintOverallVerdict(scenarios, exit);
        if (scenarios is [(_, { } only, _)])
        {
            _printer.WritePage(() => HtmlReport.Write(only), isPartial: only.MissingRuns > 0);
        }
    }

    /// <summary>Ends text with the command's verdict, because the last report may be a pass.</summary>
    private void PrintOverallVerdict(
        IReadOnlyList<(string Name, Report? Report, TerminalFacts Facts)> scenarios,
        ExitCode exit
    )
    {
        bool isText = Format is OutputFormat.Human or OutputFormat.Plain or OutputFormat.Markdown;
        bool isRedundant = scenarios is [var only] && (only.Report is null || only.Facts.Exit == exit);
        if (!isText || isRedundant || exit == ExitCode.Held)
        {
            return;
        }

        IEnumerable<string> lines =
            from one in scenarios
            where one.Facts.Exit != ExitCode.Held
            let missing = one.Report is null ? "no run finished" : StoppedRuns.DescribeMissing(one.Report)
            select $"- {one.Name}: {missing ?? $"exit {(int)one.Facts.Exit}"}\n";
        string text = $"\nOverall: not passed, exit {(int)exit}\n{string.Concat(lines)}";
        _shell.Out.Write(LineWrapper.Wrap(VisibleText.Of(text), _shell.Width));
    }

    private void Print(Report report, TerminalFacts facts)
    {
        if (Format is OutputFormat.Human or OutputFormat.Plain)
        {
            _printer.Print(
                IsQuiet
                    ? TerminalReport.ComposeFailures(report, facts)
                    : TerminalReport.Compose(report, facts, IsBrief ? Formats.Brief : Formats.Verbose)
            );
        }
        else
        {
            _shell.Out.Write(ExporterCatalog.All.Single(one => one.Name == Format).Write(report, facts));
        }
    }
}
