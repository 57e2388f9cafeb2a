using System.Text.Json.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Agreement;

/// <summary>Compares the models with recordings of real servers under faults. No server is needed.</summary>
[Landing]
public sealed class RecordedAgreementTests
{
    /// <summary>The batch that the controls replay. Later batches would only add time.</summary>
    private const string FirstBatch = "d017478d";

    private static readonly string[] Timers =
    [
        "down-after-milliseconds",
        "failover-timeout",
        "cluster-node-timeout",
        "heartbeat-interval",
        "election-timeout",
        "ttl",
        "loop_wait",
        "retry_timeout",
        "electionTimeoutMillis",
    ];

    public static TheoryData<string> Recordings => [.. Recording.All.Keys];

    public static TheoryData<string> DisagreeingReaders =>
        [
            .. AgreementTables
                .ReadKnown()
                .Select(one => one.Recording)
                .OfType<ReaderRecording>()
                .Select(one => one.Name),
        ];

    [SlowTheory]
    [MemberData(nameof(Recordings))]
    public void A_recording_agrees_unless_it_is_a_known_disagreement(string name)
    {
        Recording recording = Recording.All[name];
        KnownDisagreement? known = AgreementTables
            .ReadKnown()
            .SingleOrDefault(one => one.Recording == recording);

        var replay = Replay.Of(recording, known?.IsCloseRace == true ? Replay.CloseRaceSeeds : Replay.Seeds);

        string details = $"\n{replay}\n{recording.Scenario}";
        if (known is null or { IsCloseRace: true })
        {
            Assert.True(replay.Agrees, $"The model disagrees with the real servers.{details}");
        }

        if (known is not null)
        {
            bool agrees = replay.Agrees && replay.Comparisons[^1].Seed <= Replay.Seeds;
            Assert.False(agrees, $"The model agrees now, so remove the row from known.tsv.{details}");
        }
    }

    [SlowTheory]
    [MemberData(nameof(DisagreeingReaders))]
    public void A_false_pass_that_repeats_is_disclosed(string name)
    {
        var recording = (ReaderRecording)Recording.All[name];
        IEnumerable<string> found = Replay
            .Of(recording)
            .Comparisons.SelectMany(one => ((ReaderAnswers)one.Simulated).Violated);

        // The recorder's readers return to their own server. A default client does so too, but one that never roams does not.
        found = found.Concat(recording.ViolationsWithDefaultClients);
        string[] missed = [.. recording.RepeatedViolations.Except(found)];

        RunResult run = LeanRun.Of(recording.Scenario, seed: 1, new RunOptions());

        Assert.True(
            missed is [] || run.Gaps.Any(),
            $"Every real run violates {string.Join(" and ", missed)}. No seed does, and the run names no gap."
        );
    }

    /// <summary>Both real runs of each recording violate the claim.</summary>
    [SlowTheory]
    [InlineData("redis-sentinel-readers-246665", "history(users) is linearizable")]
    [InlineData("redis-sentinel-readers-246665", "history(users) is monotonic-reads")]
    [InlineData("redis-sentinel-readers-246665", "max(staleness) < 10s")]
    [InlineData("patroni-readers-651895", "max(staleness) < 1s")]
    [InlineData("patroni-readers-651903", "history(users) is monotonic-reads")]
    [InlineData("patroni-readers-651903", "history(users) is read-your-writes")]
    [InlineData("patroni-readers-651905", "lost_writes == 0")]
    [InlineData("patroni-404221", "unavailability < 30s")]
    public void No_seed_passes_what_the_real_servers_fail(string name, string claim)
    {
        string scenario = Recording.All[$"037c65e1/{name}"].Scenario.MustReplace("lost_writes == 0", claim);

        Assert.All(Enumerable.Range(1, Replay.Seeds), seed =>
            Assert.NotEqual(
                Judgement.Held,
                TestScenario
                    .RunWithNamedModels(TestScenario.Load($"seed: {seed}\n{scenario}")[0])
                    .Expectations[0]
                    .Judgement
            )
        );
    }

    /// <summary>In these recordings, a coordinator resumes with a backlog of old writes.</summary>
    [SlowTheory]
    [InlineData("fitted/cassandra-08")]
    [InlineData("fitted/cassandra-25")]
    [InlineData("fitted/cassandra-28")]
    public void No_seed_loses_a_marker_that_Cassandra_kept(string name) =>
        Assert.All(Enumerable.Range(1, Replay.Seeds), seed =>
            Assert.DoesNotContain("lost_markers", Recording.All[name].Compare((ulong)seed)[0].Differences)
        );

    [SlowFact]
    public void Most_eventful_recordings_disagree_with_a_run_without_faults() =>
        AssertDetected(recording => recording with { Faults = [] }, fractionMax: 0.1);

    /// <summary>
    /// A fault that ends before any timer expires has the same outage, so some recordings still agree.
    /// </summary>
    [SlowFact]
    public void Most_eventful_recordings_disagree_with_a_run_whose_timers_are_tripled() =>
        AssertDetected(WithTripledTimers, fractionMax: 0.5);

    [Fact]
    public void The_pages_have_the_latest_scores_and_every_random_recording_has_one()
    {
        AgreementTables.ScoreNewRecordings();

        string page = AgreementPage.Write(
            AgreementTables.ReadLatest(),
            AgreementTables.ReadKnown(),
            AgreementTables.ReadLeftOut(),
            AgreementTables.ReadBatches()
        );

        AssertWritten(page, "results/validation/agreement.md");
        AssertWritten(EvidencePage.Write(), "results/validation/evidence.md");
        AssertWritten(EvidencePage.WriteLines(), "src/Simulation.Cli/Reference/evidence.tsv");
        Assert.Empty(AgreementTables.FindUnscored());
    }

    private static void AssertWritten(string text, string path) =>
        Assert.Equal(Golden.ExpectedAt(Repository.PathOf(path), text), text);

    /// <summary>
    /// Takes the eventful recordings whose first seed agreed, and counts those that survive a mistake.
    /// </summary>
    private static void AssertDetected(
        Func<DatabaseRecording, DatabaseRecording> withMistake,
        double fractionMax
    )
    {
        DatabaseRecording[] eventful =
        [
            .. AgreementTables
                .ReadBlind()
                .Where(score => score is { Recording.Batch: FirstBatch, FirstSeedAgrees: true })
                .Select(score => score.Recording)
                .OfType<DatabaseRecording>()
                .Where(recording => recording.IsEventful),
        ];

        int agreeing = eventful.Count(one => withMistake(one).Compare(seed: 1)[0].Agrees);

        Assert.NotEmpty(eventful);
        Assert.True(
            agreeing <= fractionMax * eventful.Length,
            $"{agreeing} of {eventful.Length} still agree"
        );
    }

    private static DatabaseRecording WithTripledTimers(DatabaseRecording recording)
    {
        JsonObject settings = recording.Settings.DeepClone().AsObject();
        foreach (string timer in Timers.Where(settings.ContainsKey))
        {
            settings[timer] = 3 * (int)settings[timer]!;
        }

        return recording with
        {
            Settings = settings,
        };
    }
}
