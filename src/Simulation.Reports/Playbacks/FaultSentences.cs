using System.Text.RegularExpressions;
using Simulation.Results.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>
/// The sentences for the start and the end of each kind of fault. In a template, <c>{0}</c> is the target, and
/// <c>[is|are]</c> agrees with it.
/// </summary>
internal static partial class FaultSentences
{
    private static readonly Dictionary<string, (string Start, string? End)> Stopping = new(
        StringComparer.Ordinal
    )
    {
        ["crash"] = ("{0} [crashes|crash]", "The crash of {0} ends"),
        ["restart"] = ("{0} [shuts|shut] down for a restart", null),
        ["rolling-restart"] = ("A rolling restart of {0} begins", null),
        ["pause"] = ("{0} [freezes|freeze]", "{0} [resumes|resume]"),
        ["out-of-memory"] = ("{0} [runs|run] out of memory", null),
        ["wipe"] = ("{0} [loses|lose] all data on disk", null),
        ["churn"] = ("{0} [starts|start] to crash repeatedly", "The repeated crashes end"),
        ["zone-outage"] = ("A zone outage takes down {0}", "The zone outage ends"),
        ["region-outage"] = ("A region outage takes down {0}", "The region outage ends"),
        ["cloud-outage"] = ("A cloud outage takes down {0}", "The cloud outage ends"),
        ["capacity-loss"] = ("A loss of capacity takes down {0}", "The capacity is back"),
        ["leader-kill"] = ("The leader, {0}, is killed", "The crash of {0} ends"),
    };

    private static readonly Dictionary<string, (string Start, string? End)> All = new(
        Stopping,
        StringComparer.Ordinal
    )
    {
        ["partition"] = ("A partition cuts {0}", "The cut is healed"),
        ["blackhole"] = ("All messages on {0} are dropped", "The cut is healed"),
        ["reject"] = ("All messages on {0} are refused", "The cut is healed"),
        ["region-isolated"] = ("{0} [is|are] cut off", "The cut is healed"),
        ["packet-loss"] = ("Packets are lost on {0}", "The packet loss ends"),
        ["latency"] = ("Messages are delayed on {0}", "The added latency ends"),
        ["bandwidth"] = ("The bandwidth of {0} is limited", "The bandwidth limit ends"),
        ["duplicate"] = ("Messages are duplicated on {0}", "The duplication ends"),
        ["reorder"] = ("Messages are reordered on {0}", "The reordering ends"),
        ["corrupt"] = ("Messages are corrupted on {0}", "The corruption ends"),
        ["clog"] = ("Messages are held back on {0}", "The held messages are delivered"),
        ["flap"] = ("{0} [starts|start] to disconnect and reconnect", "The flapping ends"),
        ["slow-cpu"] = ("The CPU slows down on {0}", "The CPU is fast again"),
        ["slow-service"] = ("{0} [slows|slow] down", "The slowdown of {0} ends"),
        ["zombie"] = ("{0} [starts|start] to ignore requests", "{0} [accepts|accept] requests again"),
        ["disk-latency"] = ("Disk syncs slow down on {0}", "Disk syncs are fast again"),
        ["limping-disk"] = ("The disk slows down on {0}", "The disk is fast again"),
        ["disk-stall"] = ("The disk stalls on {0}", "The disk stall ends"),
        ["disk-error"] = ("Disk syncs start to fail on {0}", "The disk errors end"),
        ["disk-full"] = ("The disk is full on {0}", "The disk has space again"),
        ["torn-write"] = ("A crash now tears writes on {0}", "Crashes no longer tear writes"),
        ["lost-write"] = ("The disk starts to lose writes on {0}", "The disk stops losing writes"),
        ["lying-fsync"] = ("Disk syncs stop persisting data on {0}", "Disk syncs persist data again"),
        ["fsync-error-then-clean"] = (
            "Disk syncs start to fail and discard data on {0}",
            "The disk errors end"
        ),
        ["bit-rot"] = ("Stored records are corrupted on {0}", null),
        ["misdirected-write"] = (
            "The disk starts to misplace writes on {0}",
            "The disk stops misplacing writes"
        ),
        ["clock-skew"] = ("The clock is set wrong on {0}", "The clock is corrected"),
        ["clock-drift"] = ("The clock starts to drift on {0}", "The clock is corrected"),
        ["clock-jump"] = ("The clock jumps on {0}", "The clock is corrected"),
        ["clock-strobe"] = ("The clock starts to jump back and forth on {0}", "The clock stops jumping"),
        ["ntp-lost"] = ("{0} [loses|lose] time synchronization", "Time synchronization is back"),
        ["clock-uncertainty"] = ("The clock becomes uncertain on {0}", "The clock uncertainty ends"),
        ["brownout"] = ("A brownout degrades {0}", "The brownout ends"),
        ["control-plane-outage"] = ("The control plane goes down", "The control plane is back"),
        ["slow-node"] = ("{0} [slows|slow] down", "The slowdown of {0} ends"),
        ["lossy-nic"] = ("The network card drops packets on {0}", "The packet loss ends"),
        ["one-way-slow"] = ("Outgoing messages are delayed on {0}", "The added latency ends"),
        ["fail-slow-then-recover"] = (
            "{0} [starts|start] to slow down gradually",
            "The slowdown of {0} ends"
        ),
        ["connection-exhaustion"] = ("Connections are limited on {0}", "The connection limit ends"),
        ["compaction-stall"] = ("Compaction stops on {0}", "Compaction resumes"),
        ["forced-split-brain"] = (
            "A replica is promoted by force, and any current leader is cut off",
            "The cut is healed"
        ),
        ["promote"] = ("An operator requests the promotion of {0}", null),
        ["membership-change"] = ("The replacement of a Raft member is requested", null),
        ["repair"] = ("A repair of {0} starts", null),
        ["cache-flush"] = ("{0} [is|are] flushed", null),
        ["cache-expire"] = ("Entries of {0} expire", null),
        ["replication-lag"] = ("Replication is delayed on {0}", "The replication delay ends"),
        ["fail-back"] = ("A failback of the primary is requested", null),
        ["load-spike"] = ("The request rate of {0} rises", "The request rate of {0} is back to normal"),
        ["retry-storm"] = (
            "The clients of {0} start to retry without backoff",
            "The clients retry as before"
        ),
        ["hot-key"] = ("The traffic of {0} shifts to one key", "The hot key cools down"),
        ["duplicate-request"] = (
            "The clients of {0} start to send requests twice",
            "The duplicate requests end"
        ),
        ["add-shard"] = ("A new shard is requested for {0}", null),
        ["remove-shard"] = ("The removal of a shard is requested for {0}", null),
        ["split-shard"] = ("The split of a shard is requested for {0}", null),
        ["move-replica"] = ("The move of a replica is requested for {0}", null),
        ["dns-error"] = ("The name servers stop answering", "The name servers answer again"),
        ["dns-stale"] = (
            "The name servers start to repeat old answers",
            "The name servers give current answers again"
        ),
        ["move-leaders"] = ("A change of leaders is requested for {0}", null),
        ["stale-rules"] = ("The mesh stops pushing changes", "The mesh pushes changes again"),
        ["sidecar-crash"] = ("Sidecars of {0} crash", null),
        ["certificate-authority-outage"] = (
            "The certificate authority goes down",
            "The certificate authority is back"
        ),
        ["wrong-rule"] = ("A wrong mesh rule is added", "The wrong mesh rule is removed"),
        ["manual-edit"] = ("A deployment is edited by hand", null),
        ["rollout"] = ("A rolling update starts", null),
        ["image-missing"] = ("The image of one version becomes unavailable", "The image is available again"),
        ["node-drain"] = ("A drain of {0} starts", "{0} [is|are] uncordoned"),
        ["spot-loss"] = ("{0} [gets|get] a spot termination notice", "The spot capacity is back"),
        ["api-lag"] = ("API servers start to return stale data", "API servers are current again"),
        ["api-overload"] = ("API servers are flooded with requests", "The flood of API requests ends"),
        ["watch-break"] = ("All watch connections are closed", null),
        ["operator-fault"] = ("A fault is set to follow one of the operator's writes", null),
        ["label-explosion"] = ("A high-cardinality label appears", "The high-cardinality label disappears"),
        ["metrics-outage"] = ("Pod metrics become unavailable", "Pod metrics are back"),
        ["quiet-partition"] = ("A source partition goes quiet", "The source partition has records again"),
        ["data-drift"] = ("The model's inputs start to drift", "The data drift ends"),
        ["feature-null"] = (
            "Some of the model's inputs become null",
            "The model's inputs are complete again"
        ),
    };

    /// <summary>The kinds that have sentences. Any other, such as that of an extension, gets generic ones.</summary>
    public static IEnumerable<string> Kinds => All.Keys;

    /// <summary>Returns whether a kind of fault does nothing but crash or pause replicas.</summary>
    public static bool StopsReplicas(string kind) => Stopping.ContainsKey(kind);

    /// <summary>Returns whether a kind of fault stops all its replicas together, and not in turn.</summary>
    public static bool StopsReplicasAtOnce(string kind) =>
        StopsReplicas(kind) && kind is not ("rolling-restart" or "churn");

    /// <summary>Returns the sentences of an activation. The second is null if its end is not worth one.</summary>
    /// <param name="names">Names the target. Null if the run recorded no topology.</param>
    /// <param name="described">The fault's own description of its target, for one that cannot be named.</param>
    public static (string Start, string? End) Of(
        string kind,
        FaultActivation hit,
        TargetNames? names,
        string described
    )
    {
        if (names is not null && names.Of(hit) is null && StopsReplicas(kind))
        {
            return ($"The fault {kind} finds no target", null);
        }

        (string start, string? end) = All.GetValueOrDefault(kind, ($"{kind} hits {{0}}", $"{kind} ends"));
        NounPhrase target = names?.Of(hit)
            ?? (described.Length > 0 ? new(described) { IsName = true } : new("the system"));
        return (
            hit.Links is [{ IsCut: true } cut] && names is not null
                ? Describe(cut, names)
                : Fill(start, target),
            end is null ? null : Fill(end, target)
        );
    }

    private static string Describe(TopologyLink cut, TargetNames names)
    {
        (NounPhrase near, NounPhrase far) = names.SidesOf(cut);
        return Fill(
                cut.IsOneWay ? "A one-way cut stops messages from {0} to " : "A partition cuts {0} off from ",
                near
            ) + far.Text;
    }

    private static string Fill(string template, NounPhrase target)
    {
        string text =
            template[0] == '{' && !target.IsName
                ? char.ToUpperInvariant(target.Text[0]) + target.Text[1..]
                : target.Text;
        return AgreementRegex()
            .Replace(template, target.IsPlural ? "${plural}" : "${singular}")
            .Replace("{0}", text, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\[(?<singular>\w+)\|(?<plural>\w+)\]")]
    private static partial Regex AgreementRegex();
}
