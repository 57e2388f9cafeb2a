using System.Globalization;
using Simulation.Kernel.Nodes;
using Simulation.Results.Problems;

namespace Simulation.Reports.Playbacks;

/// <summary>
/// The sentence for each kind of component event. In a template, <c>{0}</c> is the node, <c>{1}</c> is a phrase such as
/// " of db.3" or empty, and <c>{2}</c> is the event's detail.
/// </summary>
internal static class EventSentences
{
    private const int DetailLengthMax = 80;

    /// <summary>Routine events, and those that the story takes from another record.</summary>
    private static readonly HashSet<string> Noise = new(StringComparer.Ordinal)
    {
        "alert-annotation",
        "anti-entropy-repair",
        "checkpoint-begun",
        "checkpoint-complete",
        "hint-delivered",
        "map-keeper-elected",
        "map-keeper-stepped-down",
        "read-repair",
        "resharding-begun",
        "resharding-done",
        "snapshot-taken",
        "stale-set-refused",
        "transaction-wounded",
        "votes-counted",
        "writes-fetched",
    };

    private static readonly Dictionary<string, (StoryTone Tone, string Template)> All = new(
        StringComparer.Ordinal
    )
    {
        ["leader-elected"] = (StoryTone.Change, "{0} is elected leader{1}"),
        ["leader-stepped-down"] = (StoryTone.Change, "{0} steps down as leader{1}"),
        ["leadership-transferred"] = (StoryTone.Change, "The leadership{1} is handed over"),
        ["primary-suspected"] = (StoryTone.Plain, "{0} suspects the primary{1}"),
        ["primary-elected"] = (StoryTone.Change, "{0} is elected primary{1}"),
        ["failover"] = (StoryTone.Change, "{0} starts to serve as primary{1}"),
        ["failed-back"] = (StoryTone.Change, "The primary{1} fails back to {0}"),
        ["handed-over"] = (StoryTone.Change, "{0} takes over as primary{1}, as planned"),
        ["primary-resumed"] = (StoryTone.Change, "{0} resumes as primary{1}"),
        ["stepped-down"] = (StoryTone.Change, "{0} steps down as primary{1}"),
        ["rolled-back"] = (StoryTone.Loss, "{0} rolls back writes that the new primary{1} lacks"),
        ["full-copy"] = (StoryTone.Plain, "{0} gets a full copy of the data{1}"),
        ["view-changed"] = (StoryTone.Plain, "{0} continues to replicate {2}"),
        ["members-changed"] = (StoryTone.Change, "The voters{1} are now {2}"),
        ["chain-reconfigured"] = (StoryTone.Change, "The chain{1} is reconfigured"),
        ["chain-state-installed"] = (StoryTone.Plain, "{0} catches up with the chain{1}"),
        ["snapshot-installed"] = (StoryTone.Plain, "{0} catches up from a snapshot{1}"),
        ["damage-found"] = (StoryTone.Bad, "{0} finds damaged records{1}"),
        ["damage-repaired"] = (StoryTone.Good, "{0} has repaired its damaged records{1}"),
        ["commit-interrupted"] = (StoryTone.Plain, "A commit is interrupted on {0}"),
        ["coordinator-recovered"] = (StoryTone.Plain, "The coordinator on {0} recovers {2}"),
        ["transaction-in-doubt"] = (StoryTone.Bad, "A transaction is in doubt on {0}"),
        ["transaction-timed-out"] = (StoryTone.Bad, "A transaction times out on {0}"),
        ["presumed-aborted"] = (StoryTone.Plain, "{0} presumes that a transaction has aborted"),
        ["lease-expired"] = (StoryTone.Plain, "The lease of a transaction expires on {0}"),
        ["hand-over-put-off"] = (StoryTone.Plain, "The switch to the new shard is postponed"),
        ["range-split"] = (StoryTone.Change, "A key range{1} is split"),
        ["ranges-joined"] = (StoryTone.Change, "Two key ranges{1} are merged"),
        ["cache-stampede"] = (StoryTone.Bad, "Many requests miss the same key{1} at once"),
        ["dirty-writes-lost"] = (StoryTone.Loss, "{0} loses unflushed writes{1}"),
        ["unsynced-writes-lost"] = (StoryTone.Loss, "{0} has lost writes{1} that it had not synced"),
        ["lock-acquired"] = (StoryTone.Plain, "{0} acquires lock {2}"),
        ["lock-lost"] = (StoryTone.Bad, "{0} finds that it has lost lock {2}"),
        ["member-suspected"] = (StoryTone.Plain, "{0} suspects {2}"),
        ["member-declared-dead"] = (StoryTone.Bad, "{0} declares {2} dead"),
        ["suspicion-refuted"] = (StoryTone.Plain, "{0} refutes a suspicion"),
        ["member-rejoined"] = (StoryTone.Good, "{0} rejoins the group"),
        ["circuit-opened"] = (StoryTone.Bad, "A circuit breaker{1} opens on {0}"),
        ["circuit-closed"] = (StoryTone.Good, "A circuit breaker{1} closes on {0}"),
        ["out-of-memory"] = (StoryTone.Bad, "A process{1} runs out of memory on {0}"),
        ["replica-ejected"] = (StoryTone.Plain, "A caller on {0} ejects a failing replica"),
        ["replica-replaced"] = (StoryTone.Change, "A replica{1} is replaced"),
        ["scaled"] = (StoryTone.Change, "The autoscaler{1} scales {2}"),
        ["cold-servers-started"] = (StoryTone.Change, "Cold servers{1} start to serve"),
        ["controller-elected"] = (StoryTone.Change, "{0} is elected controller{1}"),
        ["controller-stepped-down"] = (StoryTone.Change, "{0} steps down as controller{1}"),
        ["in-sync-shrunk"] = (StoryTone.Plain, "A replica{1} leaves the in-sync set"),
        ["in-sync-expanded"] = (StoryTone.Plain, "A replica{1} joins the in-sync set"),
        ["memory-alarm-raised"] = (StoryTone.Bad, "A memory alarm on {0} blocks publishers"),
        ["memory-alarm-cleared"] = (StoryTone.Good, "The memory alarm on {0} is cleared"),
        ["messages-lost"] = (StoryTone.Loss, "{0} loses messages{1}"),
        ["endpoint-unhealthy"] = (StoryTone.Plain, "Health checks mark {2} as down"),
        ["endpoint-healthy"] = (StoryTone.Plain, "Health checks mark {2} as healthy"),
        ["traffic-moved"] = (StoryTone.Change, "The router moves traffic: {2}"),
        ["controllers-elected"] = (StoryTone.Change, "The controllers{1} now run on {0}"),
        ["store-leader-elected"] = (StoryTone.Change, "{0} is elected leader of the cluster's store"),
        ["store-leader-stepped-down"] = (StoryTone.Change, "{0} steps down as leader of the cluster's store"),
        ["node-lost"] = (StoryTone.Bad, "The cluster marks {2} as lost"),
        ["rollout-completed"] = (StoryTone.Good, "The rollout of {2} is complete"),
        ["rollout-finished"] = (StoryTone.Good, "The rollout{1} is complete"),
        ["rollout-stuck"] = (StoryTone.Bad, "The rollout of {2} is stuck"),
        ["rollout-aborted"] = (StoryTone.Bad, "The rollout is aborted"),
        ["rollout-promoted"] = (StoryTone.Change, "The rollout is promoted"),
        ["drain-completed"] = (StoryTone.Good, "A node drain is complete"),
        ["drain-blocked"] = (StoryTone.Bad, "A node drain is blocked"),
        ["liveness-probe-failed"] = (StoryTone.Bad, "{2} fails its liveness probe"),
        ["startup-probe-failed"] = (StoryTone.Bad, "{2} fails its startup probe"),
        ["alert-fired"] = (StoryTone.Bad, "Alert {2} fires"),
        ["alert-resolved"] = (StoryTone.Good, "Alert {2} is resolved"),
        ["paged"] = (StoryTone.Bad, "The on-call engineer is paged: {2}"),
        ["rule-failed"] = (StoryTone.Bad, "A monitoring rule fails: {2}"),
        ["job-started"] = (StoryTone.Plain, "The job{1} starts"),
        ["job-failed"] = (StoryTone.Bad, "The job{1} fails: {2}"),
        ["checkpoint-failed"] = (StoryTone.Bad, "A checkpoint{1} fails"),
        ["step-done"] = (StoryTone.Good, "Step {2} is done"),
        ["step-failed"] = (StoryTone.Bad, "Step {2} fails"),
        ["worker-lost"] = (StoryTone.Bad, "A worker is lost in step {2}"),
        ["run-triggered"] = (StoryTone.Plain, "A run{1} is triggered"),
        ["champion-moved"] = (StoryTone.Change, "Model {2} becomes the champion"),
        ["challenger-moved"] = (StoryTone.Change, "Model {2} becomes the challenger"),
        ["challenger-rolled-back"] = (StoryTone.Bad, "Challenger {2} is rolled back"),
        ["drift-detected"] = (StoryTone.Bad, "Drift is detected in the inputs of model {2}"),
        ["quality-lost"] = (StoryTone.Bad, "Model {2} has lost quality"),
        ["version-failed"] = (StoryTone.Bad, "Model {2} fails on {0}"),
        ["version-serves"] = (StoryTone.Plain, "{0} serves model {2}"),
        ["operator-elected"] = (StoryTone.Change, "The operator on {0} becomes active"),
        ["synced"] = (StoryTone.Plain, "The cluster is synced with Git"),
        ["drift-healed"] = (StoryTone.Good, "A manual change is reverted"),
        ["sync-failed"] = (StoryTone.Bad, "A sync with Git fails"),
        ["sync-retried"] = (StoryTone.Plain, "A sync with Git is retried"),
        ["pruned"] = (StoryTone.Plain, "An object that is not in Git is deleted"),
        ["application-exited"] = (StoryTone.Bad, "The process{1} on {0} ends with {2}"),
    };

    /// <summary>The events that have a sentence or are noise. Any other gets a generic sentence.</summary>
    public static IEnumerable<string> Names => All.Keys.Concat(Noise);

    public static bool IsNoise(string name) => Noise.Contains(name);

    /// <summary>Returns the sentence for an event.</summary>
    /// <param name="owner">The event's component or shard, or null if the sentence need not name it.</param>
    public static StoryLine Of(Happening happening, string? owner)
    {
        string detail = Redaction.Shorten(happening.Detail, DetailLengthMax);
        (StoryTone tone, string template) = All.GetValueOrDefault(
            happening.Name,
            (StoryTone.Plain, detail.Length == 0 ? "{0} reports {3}" : "{0} reports {3}: {2}")
        );
        string text = string.Format(
            CultureInfo.InvariantCulture,
            template,
            happening.Node,
            owner is null ? "" : $" of {owner}",
            detail,
            happening.Name
        );
        return new StoryLine(happening.Time, tone, text);
    }
}
