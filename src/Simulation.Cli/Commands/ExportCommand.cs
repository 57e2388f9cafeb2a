using System.CommandLine;
using System.Text;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Commands;

/// <summary>Writes a stored run in the format of another tool.</summary>
internal sealed class ExportCommand : Command
{
    private const string HistoryFormat = "history";
    private const string EventsFormat = "events";

    private static readonly (string Name, string Summary)[] Formats =
    [
        .. RunExporterCatalog.All.Select(one => (one.Name, one.Summary)),
        (HistoryFormat, "a workload's history.jsonl, as a full result stores it"),
        (EventsFormat, "the event log events.jsonl.gz, as a full result stores it"),
    ];

    private static readonly string HelpText = $"""
        Export a stored run in the format of another tool. The run is simulated again only if its folder lacks the data.

        {string.Join('\n', Formats.Select(one => $"  {one.Name, -13} {one.Summary}"))}

        Examples:
          simlab export 7f3c91 --to jepsen
          simlab export 7f3c91 --to chrome-trace --file trace.json
        """;

    private readonly Argument<string> _run = CommonOptions.WordArgument(
        "RUN",
        "A run's id, or its results folder."
    );
    private readonly Option<string> _targetFormat = new("--to")
    {
        Description = "The format: " + string.Join(", ", Formats.Select(one => one.Name)) + ".",
        HelpName = "TOOL",
        Required = true,
    };
    private readonly Option<string?> _file = CommonOptions.FileOption("the usual file name for the format");
    private readonly Option<string?> _workload = new("--workload")
    {
        Description =
            "Export only this workload. Its history includes the workloads that share its data. "
            + "Default: all workloads.",
        HelpName = "NAME",
    };
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly RepeatOptions _repeat = new();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public ExportCommand(Shell shell, ILaboratory laboratory)
        : base("export", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        _targetFormat.AcceptOnly([.. Formats.Select(one => one.Name)]);
        Add(_run.WithRunIds());
        Array.ForEach<Option>([_targetFormat, _file, _workload, _outFolder, .. _repeat.All], Add);
        SetAction(parsed => (int)Run(parsed));
    }

    private ExitCode Run(ParseResult parsed)
    {
        string format = parsed.GetValue(_targetFormat)!;
        if (
            format == EventsFormat
            && (parsed.GetValue(_file) == "-" || parsed.GetValue(_workload) is not null)
        )
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                "--to events writes one compressed file for the whole run, so it takes neither "
                    + "--workload nor '--file -'"
            );
        }

        StoredRun run = new(StoredRuns.Find(parsed.GetValue(_outFolder)!, parsed.GetValue(_run)!));
        _shell.Outputs.CheckInputs(
            from name in (string[])[StoredRuns.ResultFile, StoredResult.ScenarioFile, StorageManifest.Name]
            select Path.Combine(run.Folder, name)
        );
        StoredFiles.WarnOfDamage(run.Folder, _shell);
        string? workload = parsed.GetValue(_workload);
        if (run.Outline?.Workloads.Select(one => one.Name).ToList() is { } names)
        {
            CheckWorkload(names, workload, needsOne: format == HistoryFormat);
        }

        StoredRunRepeater repeater = _repeat.CreateRepeater(parsed, _shell, _laboratory);
        string file = format switch
        {
            HistoryFormat => WriteHistory(run, repeater, workload, parsed.GetValue(_file)),
            EventsFormat => WriteEvents(run, repeater, parsed.GetValue(_file)),
            _ => WriteForTool(run, repeater, parsed),
        };
        DeterminismLayer.Release();
        if (file != "-")
        {
            _shell.Say($"wrote {file}: {Formats.Single(one => one.Name == format).Summary}");
        }

        return ExitCode.Held;
    }

    private string WriteForTool(StoredRun run, StoredRunRepeater repeater, ParseResult parsed)
    {
        RunExporter exporter = RunExporterCatalog.All.Single(one =>
            one.Name == parsed.GetValue(_targetFormat)
        );
        string? workload = parsed.GetValue(_workload);
        string? file = parsed.GetValue(_file);
        if (
            file is not null
            && exporter.Data == ExportedData.Metrics
            && run.Find(exporter.File) is { } stored
            && Path.GetFullPath(stored) == Path.GetFullPath(file)
        )
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{file} is the run's stored data; choose another file with --file"
            );
        }

        string text = run.Export(exporter, workload) ?? FromRepeat(run, exporter, workload, repeater);
        return Create(file, exporter.File, stream => stream.Write(Encoding.UTF8.GetBytes(text)));
    }

    private static string FromRepeat(
        StoredRun run,
        RunExporter exporter,
        string? workload,
        StoredRunRepeater repeater
    )
    {
        TraceRecords trace = new();
        RunResult result = exporter.Data is ExportedData.Histories or ExportedData.Operations
            ? repeater.RecreateHistories(run)
            : repeater.Recreate(run, exporter.Data == ExportedData.Events ? trace : null);
        return exporter.Write(FilterWorkload(result, workload), trace.Lines);
    }

    private string WriteHistory(StoredRun run, StoredRunRepeater repeater, string? workload, string? target)
    {
        string name = workload is null
            ? HistoryFiles.OnlyName
            : run.Outline?.HistoryOf(workload) ?? HistoryFiles.NameOf(workload);
        if (run.FindHistory(name) is { } stored)
        {
            return Copy(stored, target, name, () => HistoryFiles.Open(stored));
        }

        RunResult result = repeater.RecreateHistories(run);
        CheckWorkload([.. result.Workloads.Select(one => one.Name)], workload, needsOne: true);
        History history = FilterWorkload(result, workload).Workloads[0].Told;
        return Create(target, name, stream => HistoryFiles.Write(history, stream));
    }

    /// <summary>Writes to a temporary file first, so that the log of a different run is never left behind.</summary>
    private string WriteEvents(StoredRun run, StoredRunRepeater repeater, string? file)
    {
        if (run.FindEvents() is { } stored)
        {
            return Copy(stored, file, StorageManifest.EventsFile, () => File.OpenRead(stored));
        }

        string partial = FileOutput.WriteTo(Path.GetTempPath(), Path.GetTempFileName);
        try
        {
            FileOutput.WriteTo(partial, () =>
                StoredRunRepeater.WithEventLog(partial, events => repeater.Recreate(run, events))
            );
            return Copy(partial, file, StorageManifest.EventsFile, () => File.OpenRead(partial));
        }
        finally
        {
            File.Delete(partial);
        }
    }

    private string Copy(string stored, string? file, string usual, Func<Stream> open)
    {
        if (Path.GetFullPath(file ?? usual) == Path.GetFullPath(stored))
        {
            return file ?? usual;
        }

        using Stream source = FileOutput.WriteTo(file ?? usual, open);
        return Create(file, usual, source.CopyTo);
    }

    /// <summary>Writes the file that the user named, or else one like the usual one, and returns its path.</summary>
    private string Create(string? file, string usual, Action<Stream> write)
    {
        switch (file)
        {
            case null:
                return DefaultName.Write(usual, write);
            case "-":
                PrintThroughFile(write);

                return file;
            default:
                FileOutput.WriteTo(file, () => AtomicFiles.Write(file, write));
                return file;
        }
    }

    /// <summary>A history can be larger than any string.</summary>
    private void PrintThroughFile(Action<Stream> write)
    {
        using FileStream bytes = File.Create(Path.GetTempFileName(), 1 << 16, FileOptions.DeleteOnClose);
        write(bytes);
        bytes.Position = 0;
        using var text = new StreamReader(bytes);
        while (text.ReadLine() is { } line)
        {
            _shell.Out.Write(line + "\n");
        }
    }

    private static void CheckWorkload(List<string> names, string? workload, bool needsOne)
    {
        string all = string.Join(", ", names);
        string? problem = workload is not null
            ? names.Contains(workload)
                ? null
                : $"no workload '{workload}'; the workloads are: {all}"
            : !needsOne || names.Count == 1
                ? null
                : names.Count == 0
                    ? "the run has no workload, so it has no history"
                    : $"the run has several workloads; choose one with --workload: {all}";
        if (problem is not null)
        {
            throw new CommandFailure(ExitCode.WrongCommand, problem);
        }
    }

    private static RunResult FilterWorkload(RunResult result, string? workload)
    {
        CheckWorkload([.. result.Workloads.Select(one => one.Name)], workload, needsOne: false);
        return result with
        {
            Workloads = [.. result.Workloads.Where(one => workload is null || one.Name == workload)],
        };
    }

    private sealed class TraceRecords : ITraceSink
    {
        public List<TraceLine> Lines { get; } = [];

        public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail) =>
            Lines.Add(new TraceLine(time, kind, source, target, detail));
    }
}
