using System.Text.Json;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Reports.Json;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Lab;

/// <summary>The recorded outcome of one run, for detecting that a re-execution gives a different one.</summary>
internal sealed class StoredResult
{
    /// <summary>The name of the scenario file in a run's results folder.</summary>
    public const string ScenarioFile = "scenario.resolved.yaml";

    private readonly StoredOrigin _origin;
    private readonly string? _id;
    private readonly string? _fingerprint;
    private readonly ulong _seed;
    private readonly int _exitCode;
    private readonly bool _isReal;
    private readonly string _servers;
    private readonly List<string?> _verdicts;
    private readonly List<(string? Workload, string? Model, string? Verdict)> _models;

    private StoredResult(JsonElement run, StoredOrigin origin)
    {
        _origin = origin;
        _id = GetString(run, "id");
        _fingerprint = GetString(run, "fingerprint");
        _seed = run.GetProperty("seed").GetUInt64();
        _exitCode = run.GetProperty("exit").GetInt32();
        _isReal = run.TryGetProperty("world", out _);
        _servers = run.TryGetProperty("servers", out JsonElement servers)
            ? string.Join(", ", servers.EnumerateArray())
            : "";
        _verdicts =
        [
            .. run.GetProperty("expectations").EnumerateArray().Select(one => GetString(one, "judgement")),
        ];
        _models =
        [
            .. run.GetProperty("models")
                .EnumerateArray()
                .Select(one =>
                    (GetString(one, "workload"), GetString(one, "model"), GetString(one, "judgement"))
                ),
        ];
    }

    /// <summary>
    /// Returns the stored outcome of the run that the source repeats. Returns null if the source is not the
    /// scenario of a stored run, or if it overrides the seed or the faults.
    /// </summary>
    public static StoredResult? Of(ScenarioSource source) =>
        Path.GetFileName(source.Path) == ScenarioFile
        && !source.IsSwarm
        && ReadBeside(source.Path) is { } stored
        && (source.Seed ?? stored._seed) == stored._seed
            ? stored
            : null;

    /// <summary>
    /// Reads the outcome of the run whose folder contains the file, or returns null if there is none.
    /// </summary>
    public static StoredResult? ReadBeside(string file) => In(Path.GetDirectoryName(file) ?? "");

    /// <summary>Reads the outcome of the run in a folder. Returns null if it is missing or damaged.</summary>
    public static StoredResult? In(string folder) =>
        StoredJson.Read(Path.Combine(folder, "result.json"), root =>
            root.GetProperty("runs") is var runs && runs.GetArrayLength() == 1
                ? new StoredResult(runs[0], StoredOrigin.Of(folder))
                : null
        );

    /// <summary>
    /// Returns the error for a stored scenario that has problems, with the ways to load it after all.
    /// </summary>
    public static CommandFailure CannotLoad(string folder, LoadedScenario scenario)
    {
        var origin = StoredOrigin.Of(folder);
        return new CommandFailure(
            ExitCode.WrongInput,
            $"cannot load the scenario stored in {folder}."
                + (
                    scenario.NamesUserCode
                        ? " If its extensions or applications have moved, name their folder with --code."
                        : ""
                )
                + (
                    origin.Version == SimlabExecutable.BuildId
                        ? ""
                        : $" {origin.Describe()}{origin.BuildAdvice()}"
                )
        );
    }

    /// <summary>Returns whether a planned run has the stored id, and so the same scenario text and user code.</summary>
    public bool HasIdOf(PlannedRun run) => run.Scenario is { } cell && RunId.Of(cell.Identity) == _id;

    /// <summary>Returns whether this build wrote the result from the same scenario text, without a full run.</summary>
    public bool IsRepeatedBy(PlannedRun run) =>
        !_isReal && _origin.Version == SimlabExecutable.BuildId && HasIdOf(run);

    /// <summary>Returns a warning if a complete repeat differs from the stored run, and null otherwise.</summary>
    /// <param name="result">The repeat.</param>
    /// <param name="allowsChange">Whether the repeat may have another fingerprint.</param>
    /// <exception cref="CommandFailure">The fingerprint differs although it may not.</exception>
    public string? Compare(RunResult result, bool allowsChange)
    {
        if (ServerWarning(result) is { } warning)
        {
            return warning;
        }

        int exit = (int)Verdicts.Exit([result]);
        string? difference = FingerprintDifference(result) is { } changed
            ? allowsChange
                ? changed
                : throw _origin.Refusal(changed)
            : exit != _exitCode
                ? $"its exit code is now {exit} and was {_exitCode}"
                : !result.Expectations.Select(one => RunJson.Word(one.Judgement)).SequenceEqual(_verdicts)
                    ? "the verdicts of its expectations have changed"
                    : null;
        return difference is null ? null : _origin.Warning(difference);
    }

    /// <summary>Returns a warning if a repeat used other versions of real servers, and null otherwise.</summary>
    public string? ServerWarning(RunResult result)
    {
        string servers = string.Join(", ", result.Applications?.Servers ?? []);
        return _servers.Length > 0 && servers.Length > 0 && servers != _servers
            ? $"warning: this run used {_servers} and now uses {servers}, so it can differ. "
                + "To repeat it, set 'program' to the earlier server."
            : null;
    }

    /// <summary>
    /// Returns a warning if a verdict on a stored history contradicts the stored one, and null otherwise.
    /// </summary>
    /// <param name="file">The history file, whose name includes the workload if the run has several.</param>
    /// <param name="model">The name of the consistency model.</param>
    /// <param name="isViolated">The new verdict.</param>
    public string? ChangeWarning(string file, string model, bool isViolated)
    {
        string name = HistoryFiles.UncompressedName(Path.GetFileName(file));
        string opposite = RunJson.Word(isViolated ? Judgement.Held : Judgement.Failed);
        return _models.Exists(stored =>
            stored.Model == model
            && stored.Verdict == opposite
            && (name == HistoryFiles.OnlyName || name == HistoryFiles.NameOf(stored.Workload ?? ""))
        )
            ? $"warning: the stored run {(isViolated ? "passed" : "failed")} "
                + $"{model}, unlike this check. {_origin.Describe()}"
            : null;
    }

    /// <summary>Returns how the fingerprint of a complete repeat differs, or null if it does not.</summary>
    public string? FingerprintDifference(RunResult result)
    {
        string fingerprint = Figures.Hash(result.Fingerprint);
        return _isReal ? "the stored run was measured on a real system, and this one is simulated"
            : fingerprint != _fingerprint ? $"its fingerprint is now {fingerprint} and was {_fingerprint}"
            : null;
    }

    private static string? GetString(JsonElement parent, string key) => parent.GetProperty(key).GetString();
}
