using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Reads or writes each <see cref="MoveSlice"/> on a process's disk, and then passes it on.</summary>
internal sealed class SliceRelay(IProcessContext context)
{
    private readonly Queue<(MoveSlice Slice, SimTime DoneAt)> _slicesOnDisk = new();

    private ProcessTimer DiskTimer => field ??= context.CreateTimer("move-disk", OnDiskDone);

    private SimTime Now => context.World.Loop.Now;

    public void Handle(MoveSlice slice)
    {
        Node node = context.Address.Node;
        if (node.Device.IsStalled)
        {
            return;
        }

        SimDuration wait = slice.Route.UseDisk(node, slice.Bytes);
        if (wait <= SimDuration.Zero)
        {
            Relay(slice);
            return;
        }

        _slicesOnDisk.Enqueue((slice, Now + wait));
        if (_slicesOnDisk.Count == 1)
        {
            DiskTimer.Set(wait);
        }
    }

    private void OnDiskDone()
    {
        Relay(_slicesOnDisk.Dequeue().Slice);
        if (_slicesOnDisk.TryPeek(out (MoveSlice, SimTime DoneAt) next))
        {
            DiskTimer.Set(next.DoneAt > Now ? next.DoneAt - Now : SimDuration.Zero);
        }
    }

    private void Relay(MoveSlice slice)
    {
        if (slice.Stage == SliceStage.Source)
        {
            context.Send(slice.Route.Target, slice with { Stage = SliceStage.Target });
            return;
        }

        context.Send(slice.Route.Mover, new SliceStored(slice.Id));
        foreach (ProcessRef follower in slice.Stage == SliceStage.Target ? slice.Route.Followers : [])
        {
            context.Send(follower, slice with { Stage = SliceStage.Follower });
        }
    }
}
