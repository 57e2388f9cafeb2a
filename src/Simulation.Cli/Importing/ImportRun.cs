using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Import;
using Simulation.Import.Checking;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Writing;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Importing;

/// <summary>The outcome of an import.</summary>
/// <param name="System">The model and the log.</param>
/// <param name="Scenario">The scenario that was written.</param>
/// <param name="Files">The paths of the written files.</param>
/// <param name="SelfCheck">The comparison with the imported traces.</param>
/// <param name="Against">The comparison with the second capture.</param>
/// <param name="FactsPath">The facts file that was read, or null if a new one was created.</param>
internal sealed record ImportResult(
    ImportedSystem System,
    ScenarioDraft Scenario,
    OutputFiles Files,
    IReadOnlyList<EntryCheck> SelfCheck,
    IReadOnlyList<EntryCheck> Against,
    string? FactsPath
);

/// <summary>Imports a system, simulates it to compare it with its traces, and writes the files.</summary>
internal sealed class ImportRun(
    Shell shell,
    ILaboratory laboratory,
    string name,
    OutputFiles files,
    bool overwritesEdits
)
{
    private const int Stages = 2;

    private readonly ProgressBar _bar = new(shell, shell.HasProgress, Stages);

    /// <summary>Returns the result, or prints the errors in the input and returns null.</summary>
    public ImportResult? Execute(ImportOptions options)
    {
        try
        {
            RequireNoEdits([]);
            ImportedSystem system = Importer.Import(
                options with
                {
                    Progress = (fraction, label) => Draw(0, fraction, label),
                }
            );
            SystemModel model = system.Model;
            LoadPlan load = LoadPlan.For([.. model.Entries.Select(entry => (entry, entry.Rate.Value))]);
            IReadOnlyList<EntryCheck> checks = model.IsSkeleton
                ? []
                : Check(
                    model,
                    [
                        .. model.Entries.Select(entry =>
                            (entry, entry.TracedRate ?? entry.Rate.Value, entry.Traced!)
                        ),
                    ],
                    "self-check"
                );
            IReadOnlyList<EntryCheck> against =
                system.Against.Count == 0
                    ? []
                    : Check(model, system.Against, "predicting the second capture");
            ScenarioDraft scenario = ScenarioWriter.Write(name, model, load, checks);
            Load(scenario);
            RequireNoEdits(scenario.Tables.Keys);
            FileOutput.WriteTo(files.ScenarioPath, () => files.Write(scenario));
            if (options.FactsPath is null)
            {
                FileOutput.WriteTo(files.FactsPath, () => files.CreateFacts(FactsTemplate.Write(model)));
            }

            return new(system, scenario, files, checks, against, options.FactsPath);
        }
        catch (UnreadableFileException unreadable)
        {
            throw new CommandFailure(ExitCode.NoSuchFile, unreadable.Message);
        }
        catch (ImportException invalid)
        {
            _bar.Clear();
            shell.Say(invalid.HasPosition ? invalid.Message : "simlab: " + invalid.Message);
            return null;
        }
        finally
        {
            _bar.Clear();
        }
    }

    private static EntryStatistics StatisticsOf(RunResult run, string workload)
    {
        History history = run.Workloads.First(one => one.Name == workload).History;
        List<long> times = [];
        long count = 0;
        foreach (
            Operation request in history.InvokedIn(SimTime.Zero + run.Warmup, SimTime.Zero + run.Duration)
        )
        {
            count += request.Completed is null ? 0 : 1;
            if (request is { Outcome: Outcome.Succeeded, Completed: { } completed })
            {
                times.Add((completed - request.Invoked).Nanoseconds);
            }
        }

        Samples samples = new(times);
        return new(
            count,
            count == 0 ? 0 : 1 - ((double)times.Count / count),
            samples.Count == 0 ? null : samples.Median,
            samples.Percentile(99)
        );
    }

    private void Draw(int stage, double fraction, string label)
    {
        if (shell.IsInterrupted)
        {
            throw Interrupted();
        }

        _bar.Draw(stage, fraction, label);
    }

    private static CommandFailure Interrupted() =>
        new(ExitCode.Interrupted, "interrupted; nothing was written");

    private void RequireNoEdits(IEnumerable<string> tables)
    {
        if (
            !overwritesEdits
            && FileOutput.WriteTo(files.ScenarioPath, () => files.FindEdited(tables)) is { } edited
        )
        {
            throw new CommandFailure(
                ExitCode.CannotWrite,
                $"{edited} was edited or was not written by an import. Move your changes to {files.FactsPath} "
                    + "and pass --force to overwrite it, or choose another --name."
            );
        }
    }

    private List<EntryCheck> Check(
        SystemModel model,
        IReadOnlyList<(Entry Entry, double Rate, EntryStatistics Traced)> entries,
        string label
    )
    {
        LoadPlan load = LoadPlan.For([.. entries.Select(one => (one.Entry, one.Rate))]);
        RunWishes options = new()
        {
            Progress = fraction => _bar.Draw(1, fraction, label),
            IsCancelled = () => shell.IsInterrupted,
        };
        RunResult run = Load(ScenarioWriter.Write(name, model, load, [])).Runs[0].Run(options)
            ?? throw Interrupted();
        return
        [
            .. entries.Select(one =>
                ModelCheck.Compare(one.Entry, one.Rate, one.Traced, StatisticsOf(run, one.Entry.Name))
            ),
        ];
    }

    /// <summary>Loads a scenario from memory.</summary>
    /// <exception cref="ImportException">The scenario exceeds a limit of simlab.</exception>
    private LoadedScenario Load(ScenarioDraft scenario)
    {
        string path = name + ".yaml";
        Dictionary<string, string> texts = new(scenario.Tables, StringComparer.Ordinal)
        {
            [path] = scenario.Text.ToString(),
        };
        LoadedScenario loaded = laboratory.Load(new() { Path = path, Texts = texts });
        return loaded.Found.FirstOrDefault(problem => problem.Severity == ProblemSeverity.Error) is null
            ? loaded
            : throw new ImportException(
                $"the imported scenario is not valid, so nothing was written:\n{loaded.Problems(false)}"
            );
    }
}
