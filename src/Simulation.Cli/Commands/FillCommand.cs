using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>Makes lean results full.</summary>
internal sealed class FillCommand : Command
{
    private const string HelpText = """
        Make lean results full, by adding the histories and event logs that they omit.
        Run it before you update simlab, because another version may not reproduce a stored run.

        Examples:
          simlab fill
          simlab fill 7f3c91 a41b02
        """;

    private readonly Argument<string[]> _runs = new("RUNS")
    {
        Description = "Ids or folders of stored runs. Default: all results.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly RepeatOptions _repeat = new();
    private readonly Shell _shell;

    public FillCommand(Shell shell, ILaboratory laboratory)
        : base("fill", HelpText)
    {
        _shell = shell;
        _runs.Validators.Add(UsageErrors.RejectOptions);
        Add(_runs.WithResultIds());
        Array.ForEach<Option>([_outFolder, .. _repeat.UserCode.All, _repeat.Code], Add);
        SetAction(parsed =>
            (int)Run(
                FindResults(parsed),
                new StoredRunRepeater(
                    shell,
                    laboratory,
                    folder => _repeat.SourceIn(folder, parsed),
                    allowsChange: false
                )
            )
        );
    }

    private List<string> FindResults(ParseResult parsed)
    {
        string root = parsed.GetValue(_outFolder)!;
        List<string> results = parsed.GetValue(_runs) is [_, ..] names
            ? [.. names.Select(name => StoredRuns.FindResults(root, name))]
            : StoredRuns.ResultFolders(root).FindAll(folder => File.Exists(StoredRuns.ResultPath(folder)));
        return results.Count > 0
            ? results
            : throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"there are no results in {root}; name their folder with --out"
            );
    }

    private ExitCode Run(List<string> results, StoredRunRepeater repeater)
    {
        _shell.Stop.DelayExit();
        List<ExitCode> exits = [];
        foreach (string result in results.TakeWhile(_ => !_shell.IsInterrupted))
        {
            int first = exits.Count;
            exits.AddRange(
                ResultsFolder
                    .RunFoldersOf(result)
                    .TakeWhile(_ => !_shell.IsInterrupted)
                    .Select(run => Fill(run, repeater))
            );
            string whole =
                Directory.GetParent(Path.TrimEndingDirectorySeparator(result))
                    is { Name: "runs", Parent: { } matrix }
                && File.Exists(StoredRuns.ResultPath(matrix.FullName))
                    ? matrix.FullName
                    : result;

            // A result that was refused may have a newer format, which a refresh would damage.
            if (exits.Skip(first).Any(exit => exit is ExitCode.Held or ExitCode.Unknown))
            {
                FileOutput.WriteTo(whole, () => StorageManifest.Refresh(whole));
            }
        }

        DeterminismLayer.Release();
        _shell.Print(
            $"full: {exits.Count(exit => exit == ExitCode.Held)} of {Figures.Some(exits.Count, "run")}\n"
        );
        return _shell.IsInterrupted ? ExitCode.Interrupted : exits.DefaultIfEmpty().Max();
    }

    /// <summary>Fills one run. A failure is printed, so that the other runs are still filled.</summary>
    private ExitCode Fill(string folder, StoredRunRepeater repeater)
    {
        ResultFiller filler = new(new StoredRun(folder), repeater);
        try
        {
            StoredRuns.CheckFormat(folder);
            FileOutput.WriteTo(folder, filler.Fill);
            return ExitCode.Held;
        }
        catch (CommandFailure failure)
        {
            _shell.Say("simlab: " + failure.Message);
            return failure.Exit;
        }
        finally
        {
            if (filler.Added.Count > 0)
            {
                _shell.Print($"{folder}: added {string.Join(", ", filler.Added)}\n");
            }
        }
    }
}
