using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Operators;

/// <summary>
/// Compares the desired and actual state of groups, using only committed objects. It therefore works for any
/// reconciler.
/// </summary>
internal sealed class GroupChecker(World world, string name, OperatorOptions options)
{
    private readonly HashSet<string> _groupNames = [.. options.Objects.Select(one => one.Name)];
    private readonly List<string> _deletions = [];
    private readonly ObjectTable _objects = new();
    private readonly CountSeries _volumesLost = world.Metrics.Counts(name, "volumes-lost");
    private readonly LevelSeries _unreconciledGauge = world.Metrics.Levels(name, "astray");
    private readonly LevelSeries _membersDown = world.Metrics.Levels(name, "members-down");

    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Count(
            "volumes-lost",
            MetricUnit.Count,
            "Volumes that were deleted, losing their data, while the spec still required their member."
        ),
        ComponentMetric.Level(
            "astray",
            MetricUnit.Count,
            "Members and volumes that differ from the spec: missing, not ready, outdated or surplus."
        ),
        ComponentMetric.Level(
            "members-down",
            MetricUnit.Count,
            "The largest number of required members that are not ready in any one group."
        ),
    ];

    public void OnCommitted(CommittedChange change)
    {
        ClusterObject changed = change.After ?? change.Before!;
        bool isRelevant = changed switch
        {
            VolumeClaim claim => _groupNames.Contains(claim.Group),
            Backup => _groupNames.Contains(changed.Name)
                || _groupNames.Contains(StripNumberSuffix(changed.Name)),
            _ => changed.Kind == options.Resource || changed.Owner?.Kind == options.Resource,
        };
        if (!isRelevant)
        {
            return;
        }

        if (change.After is not null)
        {
            _objects.Put(changed);
        }
        else
        {
            _objects.Remove(changed.Key);
            if (changed is VolumeClaim claim && IsDesired(claim.Group, claim.Name))
            {
                _volumesLost.Add();
                MechanismLog
                    .In(world)
                    ?.Add(name, "volume-deleted", Symptoms.Metrics)
                    ?.Text = DescribeLoss(claim);
            }

            // Ignore pod deletions, which the cluster also causes, for example when a node is lost.
            if (changed is not Pod)
            {
                _deletions.Add(NameOf(changed));
            }
        }

        CompareWithDesired();
    }

    /// <summary>
    /// Returns the final state without revisions, nodes and times, which vary between runs.
    /// </summary>
    public EndState CaptureEndState() =>
        new(
            [.. _objects.All.Select(one => NameOf(one) + StateOf(one) + (one.IsLeaving ? " leaving" : ""))],
            [.. _deletions]
        );

    private static string StripNumberSuffix(string numbered) =>
        numbered[..Math.Max(0, numbered.LastIndexOf('-'))];

    /// <summary>
    /// Returns an object's name without the revision suffix of backups and generated names.
    /// </summary>
    private static string NameOf(ClusterObject one) =>
        one is Backup
        || one.Name.EndsWith(FormattableString.Invariant($"-{one.Uid}"), StringComparison.Ordinal)
            ? $"{one.Kind}/{StripNumberSuffix(one.Name)}"
            : one.Key.ToString();

    private static string StateOf(ClusterObject one) =>
        one switch
        {
            CustomObject group => FormattableString.Invariant(
                $" {group.Version} with {group.Members} members"
            ),
            Pod pod => $" {pod.Version} {(pod.IsReady ? "ready" : "not ready")}",
            _ => "",
        };

    /// <summary>Describes who deleted a volume that its group still needs, and what the sender knew.</summary>
    private string DescribeLoss(VolumeClaim claim)
    {
        OperatorControl control = OperatorControl.In(world, name)!;
        if (control.Deletes.FindLast(one => one.Volume == claim.Name) is not { } delete)
        {
            return $"the volume {claim.Name} was deleted, although {claim.Group} still needed it";
        }

        CustomObject group = FindGroup(claim.Group)!;
        string cache =
            delete.CachedGroup?.Uid != group.Uid
                ? $"its stale cache still showed the deleted predecessor of '{group.Name}'"
            : delete.CachedGroup.Revision != group.Revision
                ? $"its stale cache showed an earlier spec of {group.Name}"
            : "its cache was current";
        SimDuration slow = world.Loop.Now - delete.Sender.Node.Clock.Now;
        string rival = control.FindRival(delete.Sender) is { } other
            ? $", and it still acted as leader beside {other.Node.Name}"
                + (slow > 1.Seconds ? $", with a clock that was {Phrases.Format(slow)} behind" : "")
            : "";
        return $"the instance on {delete.Sender.Node.Name} deleted the volume {claim.Name}, which was still needed; "
            + $"when it sent the request {Phrases.Format(world.Loop.Now - delete.SentAt)} earlier, {cache}{rival}";
    }

    private CustomObject? FindGroup(string group) =>
        _objects.Find(new ObjectKey(options.Resource, group)) is CustomObject { IsLeaving: false } found
            ? found
            : null;

    private bool IsDesired(string group, string member) =>
        FindGroup(group) is { } wanted && wanted.NumberOf(member) < wanted.Members;

    private void CompareWithDesired()
    {
        int unreconciled = 0;
        int down = 0;
        foreach (
            CustomObject group in _objects
                .OfKind(options.Resource)
                .Cast<CustomObject>()
                .Where(one => !one.IsLeaving)
        )
        {
            int downHere = 0;
            for (int number = 0; number < group.Members; number++)
            {
                string member = group.MemberName(number);
                var pod = (Pod?)_objects.Find(new ObjectKey(Pod.KindName, member));
                bool isUp = pod is { IsReady: true, IsLeaving: false };
                bool hasVolume = _objects.Find(new ObjectKey(VolumeClaim.KindName, member)) is not null;
                downHere += isUp ? 0 : 1;
                unreconciled += isUp && hasVolume && pod!.Version == group.Version ? 0 : 1;
            }

            down = Math.Max(down, downHere);
        }

        unreconciled += _objects
            .OfKind(Pod.KindName)
            .Count(pod => !IsDesired(pod.Owner!.Value.Name, pod.Name));
        unreconciled += _objects
            .OfKind(VolumeClaim.KindName)
            .Cast<VolumeClaim>()
            .Count(claim => !IsDesired(claim.Group, claim.Name));
        _unreconciledGauge.Set(unreconciled);
        _membersDown.Set(down);
    }
}
