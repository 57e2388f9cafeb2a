using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Operators;

/// <summary>
/// The built-in reconciler, which works like a StatefulSet. Each member has a volume. Members are created or
/// upgraded one at a time, once the others are ready. A group is backed up before deletion.
/// </summary>
/// <remarks>
/// As in most operators, deletions specify a name but no UID. Sources: Kubernetes, "StatefulSets" and
/// "Finalizers". For the resulting bugs, see Sun et al., "Automatic Reliability Testing for Cluster
/// Management Controllers", OSDI 2022.
/// </remarks>
internal sealed class StatefulGroup(string deployment, SimDuration backup, Func<SimTime> clock) : IReconciler
{
    /// <summary>The finalizer that keeps a group until its backup is complete.</summary>
    public const string Finalizer = "backup";

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not CustomObject group)
        {
            return null;
        }

        if (group.IsLeaving)
        {
            return group.Finalizers.Contains(Finalizer) ? BackUpAndDelete(group, view, writer) : null;
        }

        if (!group.Finalizers.Contains(Finalizer))
        {
            writer.Update(group with { Finalizers = [.. group.Finalizers, Finalizer] });
            return null;
        }

        if (EnsureMembers(group, view, writer) && !ScaleDown(group, view, writer))
        {
            UpgradeNext(group, view, writer);
        }

        return null;
    }

    private static Pod? MemberOf(CustomObject group, int number, ObjectView view) =>
        (Pod?)view.Find(new ObjectKey(Pod.KindName, group.MemberName(number)));

    /// <summary>
    /// Creates the first missing member once its predecessors are ready. Returns whether all are ready.
    /// </summary>
    private bool EnsureMembers(CustomObject group, ObjectView view, ObjectWriter writer)
    {
        for (int number = 0; number < group.Members; number++)
        {
            string name = group.MemberName(number);
            if (view.Find(new ObjectKey(VolumeClaim.KindName, name)) is null)
            {
                writer.Create(new VolumeClaim(name) { Group = group.Name });
            }

            Pod? member = MemberOf(group, number, view);
            if (
                member is null
                && view.Find(new ObjectKey(Deployment.KindName, deployment)) is Deployment runs
            )
            {
                writer.Create(
                    new Pod(name)
                    {
                        Owner = group.Key,
                        Deployment = deployment,
                        Version = group.Version,
                        Requests = runs.Requests,
                    }
                );
            }

            if (member is not { IsReady: true, IsLeaving: false })
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Deletes the last surplus member and then its volume. Returns whether there is one.</summary>
    private static bool ScaleDown(CustomObject group, ObjectView view, ObjectWriter writer)
    {
        VolumeClaim? last = ClaimsOf(group, view).MaxBy(claim => group.NumberOf(claim.Name));
        if (last is null || group.NumberOf(last.Name) < group.Members)
        {
            return false;
        }

        if (view.Find(new ObjectKey(Pod.KindName, last.Name)) is not { } member)
        {
            writer.Delete(last with { Uid = 0 });
        }
        else if (!member.IsLeaving)
        {
            writer.Delete(member with { Uid = 0 });
        }

        return true;
    }

    /// <summary>Deletes the last member with an outdated version, so that it is recreated.</summary>
    private static void UpgradeNext(CustomObject group, ObjectView view, ObjectWriter writer)
    {
        for (int number = group.Members - 1; number >= 0; number--)
        {
            if (MemberOf(group, number, view) is { } member && member.Version != group.Version)
            {
                writer.Delete(member with { Uid = 0 });
                return;
            }
        }
    }

    private SimDuration? BackUpAndDelete(CustomObject group, ObjectView view, ObjectWriter writer)
    {
        string name = FormattableString.Invariant($"{group.Name}-{group.Uid}");
        if (view.Find(new ObjectKey(Backup.KindName, name)) is not Backup copy)
        {
            writer.Create(new Backup(name) { Since = clock() });
            return backup;
        }

        SimDuration left = copy.Since + backup - clock();
        if (left > SimDuration.Zero)
        {
            return left;
        }

        foreach (ClusterObject one in ClaimsOf(group, view).Concat(view.OwnedBy(group.Key)))
        {
            writer.Delete(one with { Uid = 0 });
        }

        writer.Update(group with { Finalizers = [.. group.Finalizers.Where(one => one != Finalizer)] });
        return null;
    }

    private static IEnumerable<VolumeClaim> ClaimsOf(CustomObject group, ObjectView view) =>
        view.All(VolumeClaim.KindName).Cast<VolumeClaim>().Where(claim => claim.Group == group.Name);
}
