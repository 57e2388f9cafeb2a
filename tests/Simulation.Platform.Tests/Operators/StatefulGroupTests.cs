using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Operators;

namespace Simulation.Platform.Tests.Operators;

public sealed class StatefulGroupTests
{
    private static readonly PodRequests Requests = new(500, new ByteSize(1 << 20));

    private static readonly CustomObject Group = new("database", "orders")
    {
        Members = 3,
        Version = "v1",
        Uid = 7,
        Finalizers = [StatefulGroup.Finalizer],
    };

    [Fact]
    public void Next_member_is_created_only_after_the_previous_one_is_ready()
    {
        Assert.Equal(["Create volume-claim/orders-0", "Create pod/orders-0"], Writes(Group));
        Assert.Empty(Writes(Group, Claim(0), Member(0) with { IsReady = false }));
        Assert.Equal(
            ["Create volume-claim/orders-1", "Create pod/orders-1"],
            Writes(Group, Claim(0), Member(0))
        );
    }

    [Fact]
    public void Update_replaces_one_member_at_a_time_in_reverse_order()
    {
        ClusterObject[] all = [Claim(0), Claim(1), Claim(2), Member(0), Member(1), Member(2)];
        CustomObject wanted = Group with { Version = "v2" };

        Assert.Equal(["Delete pod/orders-2"], Writes(wanted, all));
        Assert.Empty(Writes(wanted, [.. all[..5], Member(2) with { IsLeaving = true }]));
        Assert.Equal(
            ["Delete pod/orders-1"],
            Writes(wanted, [.. all[..5], Member(2) with { Version = "v2" }])
        );
    }

    [Fact]
    public void Scale_down_deletes_the_pod_before_its_volume()
    {
        CustomObject fewer = Group with { Members = 1 };

        Assert.Equal(["Delete pod/orders-1"], Writes(fewer, Claim(0), Claim(1), Member(0), Member(1)));
        Assert.Equal(["Delete volume-claim/orders-1"], Writes(fewer, Claim(0), Claim(1), Member(0)));
        Assert.Empty(Writes(fewer, Claim(0), Member(0)));
    }

    [Fact]
    public void Group_is_deleted_only_after_its_backup_completes()
    {
        CustomObject leaving = Group with { IsLeaving = true };
        var copy = new Backup("orders-7") { Since = SimTime.Zero };

        Assert.Equal(["Create backup/orders-7"], Writes(leaving, Claim(0), Member(0)));
        Assert.Empty(Writes(leaving, Claim(0), Member(0), copy with { Since = SimTime.Zero + 31.Seconds }));
        Assert.Equal(
            ["Delete volume-claim/orders-0", "Delete pod/orders-0", "Update database/orders"],
            Writes(leaving, Claim(0), Member(0), copy)
        );
    }

    private static VolumeClaim Claim(int number) => new(Group.MemberName(number)) { Group = Group.Name };

    private static Pod Member(int number) =>
        new(Group.MemberName(number))
        {
            Owner = Group.Key,
            Deployment = "db",
            Version = "v1",
            Requests = Requests,
            IsReady = true,
        };

    /// <summary>Returns the writes of one reconciliation at 60 s. Backups take 30 s.</summary>
    private static string[] Writes(CustomObject group, params ClusterObject[] others)
    {
        var runs = new Deployment("db")
        {
            Replicas = 0,
            Version = "v1",
            Requests = Requests,
        };
        var view = new ObjectView();
        view.Replace(1, [runs, group, .. others]);
        var writer = new ObjectWriter();

        new StatefulGroup("db", 30.Seconds, () => SimTime.Zero + 60.Seconds).Reconcile(
            group.Key,
            view,
            writer
        );

        return [.. writer.Writes.Select(write => $"{write.Verb} {write.Object.Key}")];
    }
}
