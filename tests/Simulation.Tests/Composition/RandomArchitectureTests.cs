using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Composition.ArchitectureRunner;

namespace Simulation.Tests.Composition;

/// <summary>
/// Runs random architectures. A failure prints its scenario, which <c>simlab run</c> and <c>simlab shrink</c> accept.
/// </summary>
public sealed class RandomArchitectureTests
{
    private const int CopiedCount = 20;
    private const int LockedCount = 12;
    private const int ScriptedCount = 60;

    /// <summary>The disk faults that can destroy data after it was synced.</summary>
    private static readonly string[] DataLossFaults =
    [
        "lost-write",
        "lying-fsync",
        "fsync-error-then-clean",
        "bit-rot",
        "misdirected-write",
    ];

    [ScaledFact]
    public void Architectures_without_faults_serve_pass_the_audit_and_repeat() =>
        CheckAll(architecture => architecture.Healthy, FindProblemWithoutFaults);

    [ScaledFact]
    public void Architectures_with_faults_run_and_account_for_every_acknowledged_write() =>
        CheckAll(architecture => architecture.Faulty, FindProblemWithFaults);

    [ScaledFact]
    public void Architectures_with_key_routers_pools_and_preloaded_keys_obey_the_same_laws() =>
        CheckAll(
            architecture => architecture.Faulty,
            architecture => FindProblemWithoutFaults(architecture) ?? FindProblemWithFaults(architecture),
            TestScale.MemberSeeds(RandomArchitecture.TenantPairs.Count),
            RandomArchitecture.GenerateWithTenants
        );

    [ScaledFact]
    public void Architectures_with_scripts_obey_the_same_laws() =>
        CheckAll(
            architecture => architecture.Faulty,
            architecture => FindProblemWithoutFaults(architecture) ?? FindProblemWithFaults(architecture),
            TestScale.Seeds(ScriptedCount),
            RandomArchitecture.GenerateWithScript
        );

    [ScaledFact]
    public void A_correct_class_serves_every_caller_and_one_that_stores_nothing_never_passes() =>
        CheckAll(
            architecture => architecture.Faulty,
            FindProblemWithClass,
            TestScale.MemberSeeds(ScriptedCount),
            RandomArchitecture.GenerateWithClass
        );

    [SlowFact]
    public void Losses_are_unknown_if_an_outbox_carries_the_results_of_a_pipeline_to_a_class()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: relayed-results
            duration: 20s
            components:
              topic: {kind: message-broker}
              checkpoints: {kind: kv-store, protocol: raft}
              db: {kind: database, isolation: serializable}
              index: {kind: actors, run: Forgetful, replicas: 1}
              both: {kind: derived-store, by: outbox, reads: source, source: db, sink: index}
              job: {kind: pipeline, of: topic, into: both, window: off, sink: idempotent,
                    checkpoint: {into: checkpoints, every: 3s}}
            workload: [{name: w, target: topic, kind: messages, rate: 5/s, lasts: 10s}]
            expect: [{that: lost_writes == 0}]
            script: |
              export class Forgetful { get(key) {} put(key, value) {} cas(key, old, value) { return true; } }
            """
        );

        Assert.Equal(Judgement.Unknown, run.Expectations[0].Judgement);
        Assert.Contains("class Forgetful", run.Expectations[0].Because, StringComparison.Ordinal);
    }

    [ScaledFact]
    public void Two_copies_of_an_architecture_each_report_what_they_report_alone() =>
        CheckAll(
            architecture => TwoCopies.Of(architecture).Together,
            architecture => TwoCopies.Of(architecture).FindDifference(),
            TestScale.Seeds(CopiedCount)
        );

    [ScaledFact]
    public void Locks_are_exclusive_without_faults_and_fenced_with_them() =>
        CheckAll(
            architecture => architecture.WithPausedHolder,
            architecture => FindProblemWithoutFaults(architecture) ?? FindStaleWrite(architecture),
            TestScale.Seeds(LockedCount),
            RandomArchitecture.GenerateWithLock
        );

    private static string? FindProblemWithClass(RandomArchitecture architecture)
    {
        RunResult healthy = Run(architecture.Healthy);
        RunResult faulty = Run(architecture.Faulty);
        RunResult forgetful = Run(architecture.Healthy.MustReplace("disk.put(key, value);", ""));
        bool mayLose =
            architecture.Graph.IsLossy
            || architecture.Graph.Has("classic")
            || faulty.Faults.Any(fault => DataLossFaults.Contains(fault.Kind));
        bool isWritten = forgetful.Fingerprint != healthy.Fingerprint;
        return FindUnmet(
            healthy.Expectations.Where(one =>
                one.That != "availability == 100%" || !FailsOnlyByWriteConflicts(healthy.Workloads[0].History)
            ),
            mayBeUnknown: true
        )
            ?? (mayLose ? null : FindUnmet(faulty.Expectations.Where(IsAboutLosses), mayBeUnknown: true))
            ?? (
                isWritten
                && forgetful.Expectations.Where(IsAboutLosses).All(one => one.Judgement == Judgement.Held)
                    ? "a class that stores nothing loses no write"
                    : null
            );
    }

    private static string? FindStaleWrite(RandomArchitecture architecture)
    {
        RunResult run = Run(architecture.WithPausedHolder);
        return !architecture.Lock!.IsDurable || run.Faults.Any(fault => DataLossFaults.Contains(fault.Kind))
            ? null
            : FindUnmet(run.Expectations.Where(one => one.That == LockPart.Fenced), mayBeUnknown: true);
    }

    private static string? FindProblemWithoutFaults(RandomArchitecture architecture)
    {
        RunResult run = Run(architecture.Healthy);
        IEnumerable<ExpectationOutcome> expectations = run.Expectations.Where(one =>
            one.That != "availability == 100%" || !FailsOnlyByWriteConflicts(run.Workloads[0].History)
        );

        // The audit cannot follow a write into a service that stores nothing.
        return FindUnmet(expectations, mayBeUnknown: architecture.Graph.HasStatelessSink)
            ?? (Run(architecture.Healthy).Fingerprint == run.Fingerprint ? null : "the fingerprint changed");
    }

    /// <summary>A transactional database may abort one of two concurrent writes to a key.</summary>
    private static bool FailsOnlyByWriteConflicts(History history)
    {
        Operation[] all = [.. history.Operations];
        bool IsConflict(Operation aborted) =>
            aborted.Error?.Split(": ")[^1] is "write-conflict" or "wounded" or "presumed-abort"
            && Array.Exists(all, other =>
                other is { Outcome: Outcome.Succeeded, OnlyReads: false }
                && other.Key == aborted.Key
                && other.Invoked < aborted.Completed
                && aborted.Invoked < other.Completed
            );

        return Array.FindAll(all, one => one.Outcome != Outcome.Succeeded) is [_, ..] failed
            && Array.TrueForAll(failed, IsConflict);
    }

    private static string? FindProblemWithFaults(RandomArchitecture architecture)
    {
        RunResult run = Run(architecture.Faulty);
        bool mayLose =
            architecture.Graph.IsLossy
            || run.Faults.Any(fault => DataLossFaults.Contains(fault.Kind))
            || run.Writes.SelectMany(row => row.Explanations).Any(IsUnsyncedInClassicQueue)
            || MayDeliverLate(architecture, run);

        // The audit ends at a pipeline's input, so it cannot count the results that a store loses.
        bool IsUnexplained(string? unknown) =>
            unknown is not null
            && !(mayLose && unknown.StartsWith("Results that a pipeline wrote", StringComparison.Ordinal));

        if (
            run.Writes.FirstOrDefault(row => IsUnexplained(row.UnknownBecause) || row.Pending > 0) is { } open
        )
        {
            return $"{open.Component} is not accounted for: {open.UnknownBecause ?? open.Explanations[^1].Because}";
        }

        // Durable components keep every write through crashes and partitions, although they may repeat it.
        return mayLose ? null : FindUnmet(run.Expectations.Where(IsAboutLosses), mayBeUnknown: true);
    }

    /// <summary>
    /// TCP can deliver a gateway's abandoned write after a later one. The store cannot recognize it as a relay's retry.
    /// </summary>
    private static bool MayDeliverLate(RandomArchitecture architecture, RunResult run) =>
        architecture.Faulty.Contains("sink: gateway", StringComparison.Ordinal)
        && run.Faults.Any(fault => fault.Kind == "partition");

    /// <summary>RabbitMQ confirms a classic queue's messages before it syncs them.</summary>
    private static bool IsUnsyncedInClassicQueue(WriteExplanation loss) =>
        loss.Because.Contains("had not synced them when the power failed", StringComparison.Ordinal);

    private static bool IsAboutLosses(ExpectationOutcome expectation) =>
        expectation.That is "lost_writes == 0" or "history(w) is at-least-once"
        || expectation.That.EndsWith(".missing == 0", StringComparison.Ordinal);

    private static string? FindUnmet(IEnumerable<ExpectationOutcome> expectations, bool mayBeUnknown) =>
        expectations
            .Where(one =>
                one.Judgement == Judgement.Failed || (one.Judgement == Judgement.Unknown && !mayBeUnknown)
            )
            .Select(one => $"'{one.That}' is {one.Judgement}: {one.Was} {one.Because}")
            .FirstOrDefault();

    private static void CheckAll(
        Func<RandomArchitecture, string> textOf,
        Func<RandomArchitecture, string?> findProblem,
        int[]? seeds = null,
        Func<int, RandomArchitecture>? generate = null
    )
    {
        List<string> failures = [];
        seeds ??= TestScale.MemberSeeds(RandomArchitecture.Pairs.Count);
        foreach (int seed in seeds)
        {
            RandomArchitecture? architecture = null;
            string? problem;
            try
            {
                architecture = (generate ?? RandomArchitecture.Generate)(seed);

                // The default tier starts no worker process.
                problem =
                    TestScale.IsFull || !architecture.Graph.Has("polly") ? findProblem(architecture) : null;
            }
            catch (Exception crash)
            {
                problem = $"crash: {crash}";
            }

            if (problem is not null)
            {
                failures.Add($"seed {seed}: {problem}\n{(architecture is null ? "" : textOf(architecture))}");
            }
        }

        Assert.True(
            failures.Count == 0,
            $"{failures.Count} of {seeds.Length} failed.\n{string.Join('\n', failures)}"
        );
    }
}
