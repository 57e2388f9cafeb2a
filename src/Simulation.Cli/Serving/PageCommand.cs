using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Reports.Files;
using Simulation.Server.Lab;

namespace Simulation.Cli.Serving;

/// <summary>Runs a command on scenario text from a page, in a confined process that can be killed.</summary>
/// <param name="root">The results folder.</param>
internal sealed partial class PageCommand(string root, bool allowsScripts)
{
    /// <summary>The maximum number of output characters sent to the browser.</summary>
    private const int OutputLengthMax = 64 << 10;

    /// <summary>Runs a scenario and stores its results.</summary>
    public async Task<FinishedRun> RunAsync(
        string text,
        string[] options,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    )
    {
        try
        {
            return await ExecuteAsync("run", ["--out", root, .. options], text, onProgress, cancel)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            StagingFolder.DeleteAbandonedBelow(root);
            throw;
        }
    }

    /// <summary>Builds the table of a scenario's designs, and stores nothing.</summary>
    public async Task<FinishedRun> TabulateAsync(
        string text,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    )
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simlab-table-");
        try
        {
            string page = Path.Combine(folder.FullName, "table.html");
            FinishedRun run = await ExecuteAsync("compare", ["--html", page], text, onProgress, cancel)
                .ConfigureAwait(false);
            return File.Exists(page)
                ? run with
                {
                    Said = "",
                    Table = await File.ReadAllTextAsync(page, cancel).ConfigureAwait(false),
                }
                : run;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task<FinishedRun> ExecuteAsync(
        string command,
        string[] options,
        string text,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    )
    {
        ProcessStartInfo start = ConfinedProcess.StartInfo(
            Directory.GetCurrentDirectory(),
            command,
            [ScenarioInput.StdinName, "-o", "plain", "--color", "never", .. options],
            allowsScripts
        );
        start.Environment[Shell.ProgressVariable] = "always";
        StringBuilder errors = new();
        using ChildProcess process = new(start, line => HandleLine(line, errors, onProgress));
        await SendAsync(process.Input, text, cancel).ConfigureAwait(false);
        (int exit, string report) = await process.FinishAsync(cancel).ConfigureAwait(false);
        string output = errors + report;
        Match folder = ReportLineRegex().Match(output);
        return new FinishedRun(
            exit,
            folder.Success ? $"{folder.Groups["scenario"].Value}/{folder.Groups["id"].Value}" : null,
            output.Length > OutputLengthMax ? output[..OutputLengthMax] : output
        );
    }

    private static async Task SendAsync(StreamWriter input, string text, CancellationToken cancel)
    {
        try
        {
            await using (input.ConfigureAwait(false))
            {
                await input.WriteAsync(text.AsMemory(), cancel).ConfigureAwait(false);
            }
        }
        catch (IOException)
        {
            // The process exited early. Its output gives the reason.
        }
    }

    /// <summary>Reports progress by parsing the child's progress bar, and collects all other lines.</summary>
    private static void HandleLine(string line, StringBuilder output, Action<RunProgress> onProgress)
    {
        if (ProgressBarRegex().Match(line) is { Success: true } bar)
        {
            int percent = int.Parse(bar.Groups["percent"].ValueSpan, CultureInfo.InvariantCulture);
            (string done, string all) = (bar.Groups["done"].Value, bar.Groups["all"].Value);
            onProgress(
                new RunProgress(percent, $"{done} of {all} runs done, now {bar.Groups["label"].Value}")
            );
        }
        else if (line.Trim().Length > 0 && output.Length < OutputLengthMax)
        {
            output.Append(line).Append('\n');
        }
    }

    [GeneratedRegex(@"^  [#.]+ +(?<percent>\d+)%  (?<done>\d+)/(?<all>\d+)  (?<label>.*?) *$")]
    private static partial Regex ProgressBarRegex();

    [GeneratedRegex(
        @"^Report   .*?(?<scenario>[^/\\\n]+)[/\\](?<id>[^/\\\n]+)[/\\]report\.html$",
        RegexOptions.Multiline
    )]
    private static partial Regex ReportLineRegex();
}
