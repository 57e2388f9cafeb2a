using Simulation.Cli.Invocation;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;

namespace Simulation.Cli.Output;

/// <summary>The result of a command, from which every output format is derived.</summary>
/// <param name="Document">The report for people.</param>
/// <param name="Json">Returns the JSON output.</param>
internal sealed record CommandReport(Document Document, Func<string> Json)
{
    /// <summary>The verdicts for <see cref="OutputFormat.OfVerdicts"/>, or null if the command has none.</summary>
    public TestReport? Tests { get; init; }

    /// <summary>Returns the CSV output. Null if the command has none.</summary>
    public Func<string>? Csv { get; init; }

    /// <summary>Whether an interrupt or the time limit stopped the command before it finished.</summary>
    public bool IsPartial { get; init; }
}

/// <summary>Prints the result of a command in the requested output format.</summary>
internal sealed class ReportPrinter(Shell shell, string format)
{
    /// <summary>The name of the format.</summary>
    public string Format => format;

    /// <summary>The value of <c>--color</c>.</summary>
    public required string Color { get; init; }

    /// <summary>The file to which the HTML page is also written, or null.</summary>
    public required string? HtmlFile { get; init; }

    /// <summary>Whether the format is text for a terminal or a log.</summary>
    public bool IsText => format is OutputFormat.Human or OutputFormat.Plain or OutputFormat.GitHub;

    /// <summary>Prints a result, and writes its HTML page if that was requested.</summary>
    /// <param name="isQuiet">Whether to leave out the text for a terminal.</param>
    public void Print(CommandReport result, bool isQuiet = false)
    {
        if (IsText && !isQuiet)
        {
            Print(TerminalRenderer.Render(result.Document, shell.Width));
        }

        shell.Out.Write(
            format switch
            {
                OutputFormat.Json => result.Json(),
                OutputFormat.Csv => result.Csv!(),
                OutputFormat.Markdown => MarkdownRenderer.Render(result.Document),
                OutputFormat.Html => HtmlRenderer.Render(result.Document),
                OutputFormat.JUnit => TestRenderer.JUnit(result.Tests!),
                OutputFormat.GitHub when result.Tests is { } tests => TestRenderer.GitHub(tests),
                _ => "",
            }
        );
        WritePage(() => HtmlRenderer.Render(result.Document), result.IsPartial);
    }

    /// <summary>Prints lines, in colour if the format has it.</summary>
    public void Print(IReadOnlyList<Line> lines) =>
        shell.Print(lines, format == OutputFormat.Human ? Color : null);

    /// <summary>Writes the HTML page if <c>--html</c> was given.</summary>
    /// <param name="isPartial">Whether work is missing. That is always assumed after an interrupt.</param>
    public void WritePage(Func<string> page, bool isPartial)
    {
        if (HtmlFile is { } file)
        {
            PartialOutput.WritePage(shell, file, page(), isPartial || shell.IsInterrupted);
        }
    }
}
