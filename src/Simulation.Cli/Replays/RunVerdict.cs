using System.Text.Json;
using Simulation.Cli.Stored;
using Simulation.Histories;
using Simulation.Kernel.Time;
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
                Read(outline.Run, root.GetProperty("runs")[0])
            )
            : null;

    private static RunVerdict Read(RunResult outline, JsonElement run) =>
        new(
            outline with
            {
                Expectations = [.. Failed(run, "expectations").Select(ReadExpectation)],
                Models = [.. Failed(run, "models").Where(model => IsRequired(model, run)).Select(ReadModel)],
            },
            (ExitCode)run.GetProperty("exit").GetInt32()
        );

    /// <summary>
    /// Returns whether a violated model is a failure. In results that do not record this, it was one only in a failed
    /// run, and only through an expectation if there were any.
    /// </summary>
    private static bool IsRequired(JsonElement model, JsonElement run) =>
        model.TryGetProperty("severity", out JsonElement severity) ? severity.ValueEquals("error")
        : run.GetProperty("expectations").GetArrayLength() == 0
            ? run.GetProperty("exit").GetInt32() == (int)ExitCode.Failed
        : Failed(run, "expectations")
            .Any(one => one.Text("because").Contains(model.Text("because"), StringComparison.Ordinal));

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
