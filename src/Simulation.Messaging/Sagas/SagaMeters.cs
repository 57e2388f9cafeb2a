using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// The metrics of a saga component. Each change is counted once, when the first orchestrator applies it.
/// </summary>
internal sealed class SagaMeters(World world, string component, IReadOnlyList<SagaStepOptions> steps)
{
    /// <summary>The metrics that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount("committed", "Sagas that completed all their steps."),
        ComponentMetric
            .WorkCount("undone", "Sagas that were rolled back by compensating their steps.")
            .AsMechanism("a saga was rolled back by compensating its steps"),
        ComponentMetric.WorkCount("undos", "Steps that were compensated."),
        ComponentMetric
            .WorkCount("repeats", "Step retries.")
            .AsMechanism("a step without an outcome was retried"),
        ComponentMetric
            .WorkCount("keys-hit", "Duplicate attempts that had no effect because of an idempotency key.")
            .AsMechanism("a repeated step had no effect, because its idempotency key was known"),
        ComponentMetric.Count(
            "leftovers",
            MetricUnit.Count,
            "Unsent events found by polling an outbox (choreography)."
        ),
        ComponentMetric.WorkCount(
            "dirty-reads",
            "Steps that ran on a key that another unfinished saga had changed in the same store."
        ),
        ComponentMetric.WorkCount("lock-waits", "Attempts that found a step's lock held by another saga."),
        ComponentMetric.Backlog("open", "Sagas that are in progress or stuck."),
        ComponentMetric
            .Samples(
                "half-time",
                MetricUnit.Duration,
                "How long a saga's partial effects were visible, from the end of its first step to the end "
                    + "of the saga."
            )
            .WaitingIn("open"),
    ];

    private readonly Dictionary<int, int> _transitionCounts = [];
    private readonly Dictionary<int, SimTime> _partialSince = [];

    /// <summary>The unfinished sagas that have changed each key in each store.</summary>
    private readonly Dictionary<(string Store, string Key), HashSet<int>> _openSagasByKey = [];

    public CountSeries IdempotencyKeyHits { get; } = world.Metrics.Counts(component, "keys-hit");

    public CountSeries StepRetries { get; } = world.Metrics.Counts(component, "repeats");

    public CountSeries LockWaits { get; } = world.Metrics.Counts(component, "lock-waits");

    public CountSeries LeftoverOutboxRows { get; } = world.Metrics.Counts(component, "leftovers");

    private CountSeries DirtyReads { get; } = world.Metrics.Counts(component, "dirty-reads");

    private CountSeries Committed { get; } = world.Metrics.Counts(component, "committed");

    private CountSeries CompensatedSagas { get; } = world.Metrics.Counts(component, "undone");

    private CountSeries CompensatedSteps { get; } = world.Metrics.Counts(component, "undos");

    private LevelSeries OpenSagas { get; } = world.Metrics.Levels(component, "open");

    private SampleSeries PartialStateDuration { get; } = world.Metrics.Samples(component, "half-time");

    /// <inheritdoc cref="MechanismLog.Add"/>
    public MechanismLog.Episode? Explain(string name, Explained symptoms, double weight = 0) =>
        MechanismLog.In(world)?.Add(component, name, symptoms, weight);

    /// <summary>Returns a phrase such as <c>step 2 (payment)</c>, given the step's index.</summary>
    public string NameOf(int step) => $"step {step + 1} ({steps[step].Call})";

    /// <summary>
    /// Records a saga's state change at the given true time. <c>before</c> is null for a new saga.
    /// </summary>
    public void Record(SagaRecord? before, SagaRecord after, SimTime now)
    {
        if (_transitionCounts.TryGetValue(after.Id, out int known) && known >= after.TransitionCount)
        {
            return;
        }

        _transitionCounts[after.Id] = after.TransitionCount;
        if (before is null)
        {
            OpenSagas.Add(1);
            return;
        }

        CompensatedSteps.Add(before.IsCompensating ? 1 : 0);
        TrackDirtyReads(before, after);
        TrackRefusal(before, after);
        if (before.Step == 0 && after.Step == 1)
        {
            _partialSince[after.Id] = now;
        }

        if (after.Ended is not null)
        {
            OpenSagas.Add(-1);
            (after.IsCompensating ? CompensatedSagas : Committed).Add();
            if (_partialSince.Remove(after.Id, out SimTime since))
            {
                PartialStateDuration.Record(now - since);
            }
        }
    }

    /// <summary>
    /// Counts a dirty read if another unfinished saga has changed the same key in the step's store.
    /// </summary>
    /// <remarks>Source: Richardson, "Microservices Patterns", 2018, section 4.3.</remarks>
    private void TrackDirtyReads(SagaRecord before, SagaRecord after)
    {
        if (!after.IsCompensating)
        {
            HashSet<int> changing = OpenSagasOnKey(before.Step, before.Key);
            if (changing.Count > (changing.Contains(after.Id) ? 1 : 0))
            {
                DirtyReads.Add();
                Explain("dirty-read", Symptoms.Metrics)?.Text =
                    $"{NameOf(before.Step)} ran on {before.Key} while another saga that had changed it was "
                    + "unfinished, because each step commits separately";
            }

            changing.Add(after.Id);
        }

        if (after.Ended is not null)
        {
            for (int place = 0; place < steps.Count; place++)
            {
                OpenSagasOnKey(place, after.Key).Remove(after.Id);
            }
        }
    }

    private void TrackRefusal(SagaRecord before, SagaRecord after)
    {
        if (
            after.IsCompensating
            && !before.IsCompensating
            && steps[before.Step].Rejects(before.Step, before.Key, before.Value)
        )
        {
            Explain($"refusal-at-step-{before.Step + 1}", Symptoms.UsualFailures)?.Text =
                $"{NameOf(before.Step)} refused a saga, as 'refuses: {steps[before.Step].Refuses}' specifies";
        }
    }

    private HashSet<int> OpenSagasOnKey(int step, string key)
    {
        (string, string) about = (steps[step].Call, key);
        if (!_openSagasByKey.TryGetValue(about, out HashSet<int>? changing))
        {
            _openSagasByKey.Add(about, changing = []);
        }

        return changing;
    }
}
