using System.Text.Json;
using Simulation.Checkers;
using Simulation.Cli.Stored;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Cli.Replays;

/// <summary>The verdict of a run, and the first failure, at which a replay stops by default.</summary>
/// <param name="Run">The result. For a stored run, it has only the outline and the failed checks.</param>
/// <param name="Exit">The run's exit code.</param>
internal sealed record RunVerdict(RunResult Run, ExitCode Exit)
{
    /// <summary>The time of the first failure, or null if nothing failed or the time is unknown.</summary>
    public SimTime? FailedAt { get; init; } = FailureSignature.MomentOf(Run);

    /// <summary>The key of the first failure, or null if it has no single one.</summary>
    public string? Key =>
        FailedAt is null
            ? null
            : Run.Models.FirstOrDefault(one => one is { Judgement: Judgement.Failed, IsWarning: false })?.Key
                ?? Run.Expectations.FirstOrDefault(one => one.At == FailedAt)?.Key;

    /// <summary>The failed check and its reason, or null if there is none.</summary>
    public string? Reason =>
        FailureSignature.Of(Run) is { } signature
        && FailureSignature.BecauseOf(Run) is { Length: > 0 } because
            ? $"{signature.Claim}: {Prose.WithShortTimes(because).ReplaceLineEndings(" ")}"
            : null;

    /// <summary>Reads the verdict of the run in a folder. Returns null if it is missing or damaged.</summary>
    public static RunVerdict? Read(string folder) =>
        RunOutline.Read(folder) is { } outline
            ? StoredJson.Read(Path.Combine(folder, "result.json"), root =>
                Read(outline.Run, root.GetProperty("runs")[0], StoredFiles.ListInScenario(folder, "check"))
            )
            : null;

    private static RunVerdict Read(RunResult outline, JsonElement run, IReadOnlyList<YamlNode> checks) =>
        new(
            outline with
            {
                Expectations = [.. Failed(run, "expectations").Select(ReadExpectation)],
                Models =
                [
                    .. Failed(run, "models").Select(ReadModel).Where(model => !IsWarning(model, run, checks)),
                ],
            },
            (ExitCode)run.GetProperty("exit").GetInt32()
        );

    /// <summary>
    /// Returns whether a violated model is no failure. <c>result.json</c> does not record that, so it is taken from the
    /// entry of <c>check:</c> or the expectation that requested the model.
    /// </summary>
    private static bool IsWarning(ModelOutcome model, JsonElement run, IReadOnlyList<YamlNode> checks)
    {
        YamlMap? check = checks
            .OfType<YamlMap>()
            .FirstOrDefault(one =>
                (one["history"] as YamlScalar)?.Text == model.Workload
                && (one["models"] as YamlList)?.Items.OfType<YamlScalar>().Any(name => IsModel(name.Text))
                    == true
            );
        return check is not null
            ? check["severity"] is YamlScalar { Text: "warn" }
            : run.GetProperty("expectations")
                .EnumerateArray()
                .Any(one =>
                    one.Text("that").Split($"({model.Workload}) is not ") is [_, var name] && IsModel(name)
                );

        bool IsModel(string name) =>
            name == ConsistencyModels.AllOfThem || ConsistencyModels.Find(name)?.Name == model.Model;
    }

    private static IEnumerable<JsonElement> Failed(JsonElement run, string list) =>
        run.GetProperty(list).EnumerateArray().Where(one => one.Text("judgement") == "failed");

    private static ExpectationOutcome ReadExpectation(JsonElement one) =>
        new(
            one.Text("that"),
            one.Text("file"),
            one.GetProperty("line").GetInt32(),
            one.Text("severity") == "warn",
            Judgement.Failed,
            one.Text("was"),
            one.Text("because"),
            one.TryGetProperty("at_ns", out _) ? TimeOf(one, "at_ns") : null
        );

    private static ModelOutcome ReadModel(JsonElement one) =>
        new(
            one.Text("workload"),
            one.Text("model"),
            Judgement.Failed,
            one.Text("anomaly"),
            one.Text("because"),
            [.. one.GetProperty("operations").EnumerateArray().Select(ReadOperation)]
        );

    private static Operation ReadOperation(JsonElement one) =>
        new()
        {
            Index = one.GetProperty("index").GetInt32(),
            Process = one.GetProperty("process").GetInt32(),
            Function = one.Text("f"),
            Key = one.GetProperty("key").GetString(),
            Invoked = new SimTime(one.GetProperty("invoked_ns").GetInt64()),
            Completed = TimeOf(one, "completed_ns"),
            InvokedOrder = 0,
            CompletedOrder = 0,
        };

    private static SimTime? TimeOf(JsonElement parent, string key) =>
        parent.Number(key) is { } nanoseconds ? new SimTime(nanoseconds) : null;
}
