using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>
/// Runs the steps of a rollout: scales the canary, pauses, runs analyses, and then promotes or aborts. As in Argo
/// Rollouts, it replaces the deployment controller, so a change of the version or the replica count from any source
/// goes through the steps.
/// </summary>
/// <remarks>
/// <paramref name="runAnalysis"/> returns the current result of an analysis and the delay until the next check.
/// </remarks>
internal sealed class RolloutReconciler(
    IApiHost host,
    GitOpsOptions options,
    Func<string, string, (AnalysisVerdict Verdict, SimDuration Again)> runAnalysis
) : IReconciler
{
    private readonly Dictionary<string, Progress> _progressByDeployment = [];

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        var slice = (EndpointSlice)view.Find(key with { Kind = EndpointSlice.KindName })!;
        if (view.Find(key with { Kind = Deployment.KindName }) is not Deployment { IsLeaving: false } live)
        {
            Remove(view.Find(key), slice, writer);
            return null;
        }

        var pods = new RolloutPods(live, view, writer);
        if (live.StableVersion is not { } stable)
        {
            writer.Update(live with { StableVersion = pods.OldestVersion });
            return null;
        }

        if (view.Find(key) is not Rollout rollout)
        {
            writer.Create(new Rollout(key.Name));
            return null;
        }

        string? aborted = rollout.AbortedVersion == live.Version ? live.Version : null;
        string? next = live.Version == stable || aborted is not null ? null : live.Version;
        if (rollout.CanaryVersion != next || rollout.AbortedVersion != aborted)
        {
            writer.Update(AtStep(rollout, 0) with { CanaryVersion = next, AbortedVersion = aborted });
            return null;
        }

        RolloutStrategy strategy = options.Strategies.First(one => one.Deployment == key.Name);
        if (slice.Split is { } split && split.Version != next)
        {
            return EndSplit(live, slice, split.Since + strategy.OldPodRetention, pods, writer);
        }

        if (next is null)
        {
            pods.ScaleWithinLimits([(stable, live.Replicas)]);
            return null;
        }

        bool isReached = strategy.IsRouted
            ? ScaleRouted(live, strategy, rollout.Step, slice, pods, writer)
            : ScaleUnrouted(live, strategy.WeightAt(rollout.Step), pods);
        StepOptions? step = strategy.Steps.ElementAtOrDefault(rollout.Step);
        return isReached || step is { Weight: null }
            ? CompleteStep(rollout, live, step, writer)
            : CheckDeadline(rollout, live, pods.AvailableOf(next), writer);
    }

    /// <summary>Deletes the rollout object and the traffic split of a pruned deployment.</summary>
    private static void Remove(ClusterObject? rollout, EndpointSlice slice, ObjectWriter writer)
    {
        if (rollout is not null)
        {
            writer.Delete(rollout);
        }

        if (slice.Split is not null)
        {
            writer.Update(slice with { Split = null });
        }
    }

    /// <summary>Divides the pods between the versions. Returns true once the division is complete.</summary>
    private static bool ScaleUnrouted(Deployment live, Ratio weight, RolloutPods pods)
    {
        bool canSurge = live.Rollout.MaxSurgeFor(live.Replicas) > 0;
        (int canary, int stable) = CanaryWeight.Split(live.Replicas, weight, canSurge);
        pods.ScaleWithinLimits([(live.StableVersion!, stable), (live.Version, canary)]);
        return pods.IsAt(live.Version, canary) && pods.IsAt(live.StableVersion!, stable);
    }

    /// <summary>Starts the new pods of a step and then sets its weight. Returns true once both are done.</summary>
    private bool ScaleRouted(
        Deployment live,
        RolloutStrategy strategy,
        int step,
        EndpointSlice slice,
        RolloutPods pods,
        ObjectWriter writer
    )
    {
        if (slice.Split is null)
        {
            return SetWeight(slice, live.Version, Ratio.Zero, writer);
        }

        int count = strategy.RoutedReplicasAt(step, live.Replicas);
        pods.ScaleAtOnce([(live.StableVersion!, live.Replicas), (live.Version, count)]);
        return pods.IsAt(live.Version, count)
            && SetWeight(slice, live.Version, strategy.WeightAt(step), writer);
    }

    /// <summary>
    /// Sends all traffic to the stable version, removes the other pods and then removes the split. The pods of an
    /// abandoned version remain until <paramref name="keptUntil"/>.
    /// </summary>
    private SimDuration? EndSplit(
        Deployment live,
        EndpointSlice slice,
        SimTime keptUntil,
        RolloutPods pods,
        ObjectWriter writer
    )
    {
        string version = slice.Split!.Version;
        if (version != live.StableVersion && !SetWeight(slice, version, Ratio.Zero, writer))
        {
            return null;
        }

        if (version != live.StableVersion && host.Now < keptUntil)
        {
            pods.Resize(live.StableVersion!, live.Replicas);
            return keptUntil - host.Now;
        }

        pods.ScaleAtOnce([(live.StableVersion!, live.Replicas)]);
        if (!pods.HasOtherVersions)
        {
            writer.Update(slice with { Split = null });
        }

        return null;
    }

    /// <summary>Sets a version's traffic weight. Returns true if it was already set.</summary>
    private bool SetWeight(EndpointSlice slice, string version, Ratio weight, ObjectWriter writer)
    {
        bool isDone = slice.Split is { } split && split.Version == version && split.Weight == weight;
        if (!isDone)
        {
            writer.Update(slice with { Split = new TrafficSplit(version, weight, host.Now) });
        }

        return isDone;
    }

    /// <summary>Completes a step if its pause or analysis is over. A null step promotes the version.</summary>
    private SimDuration? CompleteStep(
        Rollout rollout,
        Deployment live,
        StepOptions? step,
        ObjectWriter writer
    )
    {
        if (step is null)
        {
            writer.Update(live with { StableVersion = live.Version });
            return null;
        }

        if (rollout.Since + step.Pause - host.Now is { } left && left > SimDuration.Zero)
        {
            return left;
        }

        if (step.Analysis is { } analysis)
        {
            (AnalysisVerdict verdict, SimDuration again) = runAnalysis(
                analysis,
                $"{rollout.Name}/{live.Version}/{rollout.Step}/{rollout.Since}"
            );
            if (verdict == AnalysisVerdict.Open)
            {
                return again;
            }

            if (verdict == AnalysisVerdict.Bad)
            {
                writer.Update(rollout with { AbortedVersion = live.Version });
                return null;
            }
        }

        writer.Update(AtStep(rollout, rollout.Step + 1));
        return null;
    }

    /// <summary>
    /// Marks a rollout as stuck while no new pod has become available within the progress deadline. Returns the
    /// time until the deadline, or null.
    /// </summary>
    private SimDuration? CheckDeadline(
        Rollout rollout,
        Deployment live,
        int availableCount,
        ObjectWriter writer
    )
    {
        Progress? last = _progressByDeployment.GetValueOrDefault(rollout.Name);
        SimTime at =
            last?.StepSince != rollout.Since ? rollout.Since
            : availableCount > last.AvailableCount ? host.Now
            : last.At;
        _progressByDeployment[rollout.Name] = new Progress(rollout.Since, availableCount, at);
        SimDuration left = at + live.Rollout.Deadline - host.Now;
        bool isStuck = left <= SimDuration.Zero;
        if (isStuck != rollout.IsStuck)
        {
            writer.Update(rollout with { IsStuck = isStuck });
        }

        return isStuck ? null : left;
    }

    private Rollout AtStep(Rollout rollout, int step) =>
        rollout with
        {
            Step = step,
            Since = host.Now,
            IsStuck = false,
        };

    /// <summary>The available new pods of the step that began at <c>StepSince</c>, and their last increase.</summary>
    private sealed record Progress(SimTime StepSince, int AvailableCount, SimTime At);
}
