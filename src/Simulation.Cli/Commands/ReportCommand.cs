using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Cli.Stored;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Prints a stored report in the requested format.</summary>
internal sealed class ReportCommand : Command
{
    private static readonly (string Format, string File)[] Formats =
    [
        ("md", "summary.md"),
        ("json", "result.json"),
        ("junit", "junit.xml"),
        ("csv", "metrics.csv"),
        ("html", "report.html"),
    ];

    public ReportCommand(Shell shell)
        : base("report", "Print a stored run's report, for example: simlab report 7f3c91 --format md")
    {
        Argument<string> run = CommonOptions.WordArgument(
            "RUN",
            "A run id from 'simlab list runs', or a results folder."
        );
        string[] names = [.. Formats.Select(form => form.Format)];
        Option<string> format = new("--format")
        {
            Description = "The report format: " + string.Join(", ", names) + ".",
            HelpName = "FORM",
            DefaultValueFactory = _ => "md",
        };
        format.AcceptOnly(names);
        Option<string> root = CommonOptions.OutOption();
        Add(run.WithResultIds());
        Array.ForEach<Option>([format, root], Add);
        SetAction(parsed =>
        {
            string folder = StoredRuns.FindResults(parsed.GetValue(root)!, parsed.GetValue(run)!);
            string file = Formats.Single(form => form.Format == parsed.GetValue(format)).File;
            StoredRuns.CheckFormat(folder);
            shell.Out.Write(StoredFiles.ReadReport(Path.Combine(folder, file)));
            return (int)ExitCode.Held;
        });
    }
}
