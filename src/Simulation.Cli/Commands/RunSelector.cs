using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>
/// The options that select one run: a stored run by id or folder, or a scenario file with a seed and
/// parameters.
/// </summary>
internal sealed class RunSelector
{
    private readonly Option<ulong?> _seed = CommonOptions.SeedOption();
    private readonly SwarmFlags _swarm = new();
    private readonly ScenarioFlags _scenario = new(runLimit: null);
    private readonly RepeatOptions _repeat;
    private readonly Option<string> _outFolder = CommonOptions.OutOption();

    public RunSelector() => _repeat = new RepeatOptions(_scenario.UserCode);

    /// <summary>The options, in help order.</summary>
    public IEnumerable<Option> Options =>
        [_seed, .. _swarm.All, .. _scenario.All.Union(_repeat.All), _outFolder];

    /// <summary>Returns the scenario source of the selected run.</summary>
    /// <exception cref="CommandFailure">There is no such run.</exception>
    public ScenarioSource CreateSource(ParseResult parsed, string what, Shell shell)
    {
        if (IsScenario(what))
        {
            string[] unused =
                Path.GetFileName(what) == StoredResult.ScenarioFile
                    ? ["--out"]
                    : ["--out", _repeat.Code.Name, _repeat.AllowChanged.Name];
            IgnoredOptions.Warn(parsed, shell, "because no stored run is read", unused);
            return SourceOfFile(parsed, what);
        }

        string folder = FindFolder(parsed, what);
        StoredFiles.WarnOfDamage(folder, shell);
        return _repeat.SourceIn(folder, parsed) with { Seed = parsed.GetValue(_seed) };
    }

    /// <summary>
    /// Returns the folder of the selected run, without reading its scenario. Returns null if the run is not stored,
    /// which includes a stored scenario with another seed.
    /// </summary>
    /// <exception cref="CommandFailure">There is no such run, or it has a newer format.</exception>
    public string? FindStored(ParseResult parsed, string what)
    {
        if (!IsScenario(what))
        {
            string folder = FindFolder(parsed, what);
            bool hasSameSeed =
                parsed.GetValue(_seed) is not { } seed || seed == RunOutline.Read(folder)?.Run.Seed;
            return hasSameSeed && File.Exists(StoredRuns.ResultPath(folder)) ? folder : null;
        }

        if (
            Path.GetFileName(what) != StoredResult.ScenarioFile
            || StoredResult.Of(SourceOfFile(parsed, what)) is null
        )
        {
            return null;
        }

        string parent = Path.GetDirectoryName(what)!;
        StoredRuns.CheckFormat(parent);
        return parent;
    }

    /// <summary>Returns whether the user accepts a repeat that differs from the stored run.</summary>
    public bool AllowsChange(ParseResult parsed) => parsed.GetValue(_repeat.AllowChanged);

    /// <summary>
    /// Returns the exit code for a scenario with errors. For a stored run, it throws an error with advice.
    /// </summary>
    /// <exception cref="CommandFailure">The source is a stored run.</exception>
    public static ExitCode Reject(ScenarioSource source, LoadedScenario scenario) =>
        StoredResult.Of(source) is null
            ? ExitCode.WrongInput
            : throw StoredResult.CannotLoad(Path.GetDirectoryName(source.Path)!, scenario);

    /// <summary>Returns whether the argument names a scenario instead of a stored run.</summary>
    public static bool IsScenario(string what) =>
        File.Exists(what)
        || (what.EndsWith(".yaml", StringComparison.Ordinal) && BundledScenarios.Exists(what));

    private ScenarioSource SourceOfFile(ParseResult parsed, string file) =>
        _swarm.Apply(parsed, _scenario.SourceOf(parsed, file)) with
        {
            Seed = parsed.GetValue(_seed),
            CodeFolders = parsed.GetValue(_repeat.Code)!,
        };

    private string FindFolder(ParseResult parsed, string run)
    {
        const string Reason = "applies to a scenario file, not to a stored run";
        IgnoredOptions.Reject(parsed, Reason, ["--set", "--params", .. SwarmFlags.Names]);
        return StoredRuns.Find(parsed.GetValue(_outFolder)!, run);
    }
}
