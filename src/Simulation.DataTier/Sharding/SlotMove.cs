using Simulation.Components.Sharding;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>One run of <c>redis-cli --cluster reshard</c>, on a machine that no fault reaches.</summary>
/// <remarks>It exits at its first error. Source: <c>clusterManagerMoveSlot</c> in redis-cli.c.</remarks>
internal sealed class SlotMove(
    ShardedStore store,
    MoveProgress progress,
    IReadOnlyList<SlotMaster> masters,
    Queue<SlotTransfer> transfers
)
{
    private long _copiedBytes;
    private SimDuration? _roundTrip;

    public MoveProgress Progress => progress;

    public required Bandwidth Rate { get; init; }

    /// <summary>The time at which the rate allows the next byte.</summary>
    public required SimTime PaidUntil { get; set; }

    /// <summary>The epoch of the move's steps. Each move has a higher one.</summary>
    public required long Epoch { get; init; }

    /// <summary>The time at which redis-cli has completed the round trips of the steps so far.</summary>
    public required SimTime CommandsDoneAt { get; set; }

    /// <summary>The mean round trip between two masters, which approximates that from redis-cli to a master.</summary>
    public SimDuration RoundTrip =>
        _roundTrip ??= new(
            (long)
                (
                    from one in masters
                    from other in masters
                    where one.Shard < other.Shard && one.Address.Node != other.Address.Node
                    select 2
                        * one.Address.World.Topology.TypicalLatency(one.Address, other.Address).Nanoseconds
                )
                    .DefaultIfEmpty()
                    .Average()
        );

    public int MasterCount => masters.Count;

    public int StepCount { get; set; }

    public bool HasEnded { get; private set; }

    /// <summary>The failure of any master, which ends the move after the current partition.</summary>
    public string? MasterFailure =>
        masters.Select(master => master.Failure).FirstOrDefault(failure => failure is not null);

    private SlotTable Table => store.Resharder!.Slots!;

    public void Start()
    {
        progress.TotalBytes = transfers.Sum(transfer =>
            SlotStep.Plan(store.Resharder!, transfer, double.MaxValue, double.MaxValue).Bytes
        );
        StartNextTransfer();
    }

    public void AddCopied(long bytes)
    {
        _copiedBytes += bytes;
        PaidUntil += Rate.TimeFor(bytes);
        store.ReshardingMetrics.BytesMoved.Add(bytes);
        progress.TotalBytes = Math.Max(progress.TotalBytes, _copiedBytes);
        progress.AddCopied(bytes);
    }

    /// <summary>Closes the open slot, and starts the next transfer or ends the move.</summary>
    public void StartNextTransfer()
    {
        Table.Transfer = transfers.TryDequeue(out SlotTransfer? next) ? next : null;
        if (next is null)
        {
            HasEnded = true;
            store.Resharder!.NotifyController();
        }
        else
        {
            store
                .ServerOn(next.Source.Address.Node)!
                .Tell(new ShardingMessage.ChangeWanted(), Akka.Actor.ActorRefs.NoSender);
        }
    }

    /// <summary>Ends the move if the source or the target has failed or reports that the cluster is down.</summary>
    public void CheckMasters()
    {
        if (
            !HasEnded
            && Table.Transfer is { Source: var source, Target: var target }
            && (
                source.Failure
                ?? target.Failure
                ?? (
                    source.Replica.IsClusterDown || target.Replica.IsClusterDown
                        ? "the cluster was down"
                        : null
                )
            )
                is { } failure
        )
        {
            Abandon(failure);
        }
    }

    public void Abandon(string reason)
    {
        HasEnded = true;
        Table.Transfer = Table.Transfer is { IsOpen: true } open ? open : null;
        progress.Abandon(Table.Transfer is null ? reason : $"{reason}, which left a slot half moved");
    }
}
