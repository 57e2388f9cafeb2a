using System.Globalization;
using System.Runtime.CompilerServices;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;
using Simulation.Reports.Runs.Blocks;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>
/// Writes everything that the player shows of one run. <c>Html/Assets/player/types.js</c> describes the fields. The
/// scenario's text is never included, because it can hold secrets.
/// </summary>
internal static class PlaybackJson
{
    public const string FileName = "playback.json";

    private const int Version = 1;
    private const int HashLength = 8;
    private const int FindingsMax = 6;

    private static readonly TopologyOutcome NoTopology = new([], [], [], [], []);

    /// <summary>A run's playback is in its own folder and in up to two reports.</summary>
    private static readonly ConditionalWeakTable<RunResult, string> Cache = [];

    /// <summary>Returns the playback. It has no stage if the run recorded no topology, as on real systems.</summary>
    public static string Write(RunResult run) => Cache.GetValue(run, one => JsonText.Line(ToJson(one)));

    /// <summary>Returns the playback of a deployment that has not run, which has only a stage.</summary>
    public static string WritePreview(TopologyOutcome topology) =>
        Write(
            new RunResult
            {
                Scenario = "",
                Title = "",
                Cell = [],
                Seed = 0,
                Id = "",
                Fingerprint = 0,
                LoadFingerprint = 0,
                Duration = 1.Milliseconds,
                Warmup = SimDuration.Zero,
                EventCount = 0,
                Faults = [],
                Workloads = [],
                Models = [],
                Expectations = [],
                Metrics = [],
                Happenings = [],
                Offences = [],
                ResolvedScenario = "",
                Topology = topology,
            }
        );

    private static JsonMap ToJson(RunResult run)
    {
        Report alone = new([run]);
        var clock = new PlaybackClock(run);
        ClientSteps[] clients = ClientSteps.Of(run, clock);
        FaultPeriod[] faults = FaultPeriod.Of(run);
        string[] reasons = DesignReason.Of(alone).FirstOrDefault()?.Sentences ?? [];
        IEnumerable<ulong> hashes = run.Topology?.Activity?.Hashes.Take(clock.StepCount) ?? [];
        JsonMap playback = new JsonMap()
            .With("version", Version)
            .With("id", run.Id)
            .With("scenario", run.Scenario)
            .With("title", run.Title)
            .With("description", run.Description.Trim())
            .With("design", NameOf(run))
            .With("seed", run.Seed.ToString(CultureInfo.InvariantCulture))
            .With("fingerprint", Figures.Hash(run.Fingerprint))
            .With("duration", Math.Max(1, PlaybackClock.Milliseconds(clock.End)))
            .With("warmup", run.Warmup.TotalMilliseconds)
            .With("step", clock.Step.TotalMilliseconds)
            .With("hashes", hashes.Select(hash => Figures.Hash(hash)[..HashLength]))
            .With("clients", clients.Select(one => one.ToJson()))
            .With("knowsLosses", KnowsLosses(run))
            .With("series", SeriesJson.Of(run))
            .With("story", Story.Of(run, clients, faults).Select(ToJson))
            .With("totals", TotalsJson.Of(run))
            .With("expectations", run.Expectations.Select(ToJson))
            .With("findings", FindingsOf(alone).Take(FindingsMax))
            .With("why", string.Join(' ', reasons))
            .With("reasons", reasons);
        var stage = new StageJson(run.Topology ?? NoTopology, clock);
        stage.AddTo(playback, run.LeaderTerms, faults);
        new ActivityJson(stage, clock).AddTo(playback, run.Topology?.Activity, run.Reshardings);
        return playback;
    }

    /// <summary>Returns the design's name, without the matrix keys whose values are clear alone.</summary>
    private static string NameOf(RunResult run) =>
        run.Cell.Count == 0
            ? run.Scenario
            : string.Join(
                ", ",
                run.Cell.Select(one =>
                    one.Key is "design" or "protocol" or "product" or "level" or "strategy"
                        ? one.Value
                        : $"{one.Key}={one.Value}"
                )
            );

    private static bool KnowsLosses(RunResult run) =>
        run.Workloads.Any(one => one.AcknowledgedWrites > 0)
        && run.Workloads.All(one => one.AreAllLossesKnown);

    private static object?[] ToJson(StoryLine line) =>
        [PlaybackClock.Milliseconds(line.Time), CompactJson.NameOf(line.Tone), line.Text, line.SimilarCount];

    private static JsonMap ToJson(ExpectationOutcome expectation) =>
        new JsonMap()
            .With("that", expectation.That)
            .With("during", expectation.Part)
            .With("judgement", RunJson.Word(expectation.Judgement))
            .With("was", expectation.Was)
            .With("rounded", expectation.ShortWas)
            .WithOnly(expectation.Claim.NeedsOneSeed, "needs_one_seed", true)
            .WithOnly(expectation.LacksEvidence, "lacks_evidence", true);

    private static JsonMap ToJson(Finding finding) =>
        new JsonMap()
            .With("verdict", finding.Word)
            .With(
                "text",
                $"expected {finding.Sentence}"
                    + (
                        finding.Expectation.Was.Length == 0 ? ""
                        : finding.Expectation.Judgement == Judgement.Unknown
                            ? $", but {finding.Expectation.ShortWas} is in doubt"
                        : $", but found {finding.Expectation.ShortWas}"
                    )
            )
            .With("time", finding.Expectation.At?.Nanoseconds / 1e6);

    /// <summary>Returns the checks that did not pass, starting with those that decide the verdict.</summary>
    private static IEnumerable<JsonMap> FindingsOf(Report report)
    {
        IEnumerable<JsonMap> findings = Finding
            .Of(report)
            .OrderBy(one => (one.Expectation.IsWarning, one.Expectation.Judgement != Judgement.Failed))
            .Select(ToJson);
        return report.Exit == ExitCode.NotDeterministic
            ? findings.Prepend(
                new JsonMap()
                    .With("verdict", "Failed")
                    .With("text", "the run is not deterministic")
                    .With("time", value: null)
            )
            : findings;
    }
}
