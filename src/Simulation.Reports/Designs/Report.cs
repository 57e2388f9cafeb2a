using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Tracing;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>All runs of one scenario. This is the input of every exporter.</summary>
internal sealed class Report
{
    /// <summary>The matrix key that distinguishes simulated from real runs.</summary>
    private const string WorldKey = "world";

    private readonly ExitCode _exitOfRuns;

    /// <summary>Creates the report of a scenario.</summary>
    /// <param name="runs">At least one run, in matrix order.</param>
    /// <param name="otherSeeds">
    /// Runs that count for the verdict and the ranges, but are neither shown nor stored.
    /// </param>
    public Report(IReadOnlyList<RunResult> runs, IReadOnlyList<RunResult>? otherSeeds = null)
    {
        Invariant.That(runs.Count > 0);
        StoredRuns = ByWorld(runs);
        OtherSeeds = otherSeeds ?? [];
        Id = runs.Count == 1 ? runs[0].Id : JoinedId(runs);
        _exitOfRuns = Verdicts.Exit([.. runs, .. OtherSeeds]);
        JudgedRuns = SeedVerdicts.Combine([.. StoredRuns, .. OtherSeeds]);
        Seed = OtherSeeds.Count > 0 ? runs[0].Seed : SeedVerdicts.ChooseShown(runs);
        Designs = [.. Design.Group(JudgedRuns).Select(design => design.Showing(Seed))];
        Runs = [.. Designs.SelectMany(design => design.Runs)];
    }

    /// <summary>The shown run of each design, in matrix order.</summary>
    public IReadOnlyList<RunResult> Runs { get; }

    /// <summary>The seed that tables, charts and explanations show.</summary>
    public ulong Seed { get; }

    /// <summary>The runs that a results folder holds, each with its own verdicts.</summary>
    public IReadOnlyList<RunResult> StoredRuns { get; }

    /// <summary>The further runs, each with its own verdicts.</summary>
    public IReadOnlyList<RunResult> OtherSeeds { get; }

    /// <summary>All runs, with the verdicts of <see cref="SeedVerdicts"/>.</summary>
    public IReadOnlyList<RunResult> JudgedRuns { get; }

    /// <summary>The runs grouped by matrix cell.</summary>
    public IReadOnlyList<Design> Designs { get; }

    /// <summary>The run's id, or a six-digit hexadecimal hash of all run ids if there are several.</summary>
    public string Id { get; }

    /// <summary>The space-time diagrams of anomalies and faults. Empty if events were not recorded.</summary>
    public IReadOnlyList<SpaceTime.SpaceTimeDiagram> Diagrams { get; init; } = [];

    /// <summary>Whether the runs were stored, so that <c>simlab replay</c> can find them by id.</summary>
    public bool IsStored { get; init; } = true;

    /// <summary>The scenario's name.</summary>
    public string Scenario => Runs[0].Scenario;

    /// <summary>The scenario's title, or its name if it has none.</summary>
    public string Title => Runs[0].Title.Length > 0 ? Runs[0].Title : Scenario;

    /// <summary>The exit code for these runs. It is not a pass if planned runs are missing.</summary>
    public ExitCode Exit => _exitOfRuns == ExitCode.Held && MissingRuns > 0 ? ExitCode.Unknown : _exitOfRuns;

    /// <summary>The distinct seeds of all runs, in ascending order.</summary>
    public IReadOnlyList<ulong> Seeds => [.. JudgedRuns.Select(run => run.Seed).Distinct().Order()];

    /// <summary>The number of planned runs that did not finish, as after Ctrl+C or the time limit.</summary>
    internal int MissingRuns { get; init; }

    /// <summary>Receives the bugs of single sections. If null, such a bug is thrown.</summary>
    internal ReportDefects? Defects { get; set; }

    /// <summary>What a reader must know to interpret the results.</summary>
    internal IReadOnlyList<ReportWarning> Warnings => field ??= ReportWarning.Of(this);

    /// <summary>Whether any run has an expectation or a required model.</summary>
    internal bool HasExpectations => Verdicts.RequireAnything(Runs);

    /// <summary>Each run with the checks that decide the exit code.</summary>
    internal IEnumerable<(RunResult Run, IReadOnlyList<ExpectationOutcome> Checks)> Checks =>
        JudgedRuns.Zip(Verdicts.ChecksOf(JudgedRuns));

    /// <summary>The cache of <see cref="Timeline.Of"/>, by workload.</summary>
    internal Dictionary<string, IReadOnlyList<Timeline>> Timelines { get; } = new(StringComparer.Ordinal);

    /// <summary>The cache of <see cref="HeadlineRow.Of"/>.</summary>
    internal IReadOnlyList<HeadlineRow>? HeadlineRows { get; set; }

    /// <summary>
    /// The root of all results, for printed commands. It is null in stored files, whose bytes must not depend on
    /// their location.
    /// </summary>
    internal string? Root { get; private set; }

    /// <summary>Returns whether <c>simlab replay</c> can find a run by its id.</summary>
    internal bool Stores(RunResult run) => IsStored && OtherSeeds.All(other => other.Seed != run.Seed);

    /// <summary>Returns the report with commands that find its runs in a results folder.</summary>
    internal Report WithRoot(string? root)
    {
        var copy = (Report)MemberwiseClone();
        copy.Root = root;
        return copy;
    }

    /// <summary>Adds the world as a matrix key if some runs were not simulated.</summary>
    private static IReadOnlyList<RunResult> ByWorld(IReadOnlyList<RunResult> runs) =>
        runs.All(run => run.IsRepeatable) || runs.Any(run => run.Cell.Any(value => value.Key == WorldKey))
            ? runs
            : [.. runs.Select(run => run with { Cell = [.. run.Cell, new CellValue(WorldKey, run.World)] })];

    private static string JoinedId(IReadOnlyList<RunResult> runs)
    {
        ulong hash = Trace.Hash(string.Join(',', runs.Select(run => run.Id)));
        return (hash >> 40).ToString("x6", CultureInfo.InvariantCulture);
    }
}
