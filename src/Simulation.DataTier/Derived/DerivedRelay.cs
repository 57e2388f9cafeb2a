using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.DataTier.Derived;

/// <summary>
/// Delivers the source's changes to the sink at least once. A single relay preserves their order, but the
/// sink falls behind while its node is down.
/// </summary>
internal sealed class DerivedRelay(DerivedLayout layout) : Process
{
    private SinkLanes _lanes = null!;
    private IEventFeed _feed = null!;
    private ProgressWaiters _progressWaiters = null!;
    private DiskCell<bool>? _isRetired;
    private long? _retireSyncTicket;
    private ChangeFeed? _changeFeed;
    private ProcessTimer? _rebuildTimer;
    private bool _isDelivering;

    /// <inheritdoc/>
    public override string Describe() => $"{_lanes.PendingCount} on their way";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("relay");
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _lanes = new SinkLanes(layout, callContext, Random, EndBatch);
        _feed =
            layout.Options.By == DerivationRule.Outbox
                ? new OutboxFeed(layout, callContext, Address, CallIdAllocator.Of(World), Deliver)
                : _changeFeed = new ChangeFeed(layout, callContext, Address, Disk, Deliver);
        _progressWaiters = new ProgressWaiters(callContext);
        if (layout.Options.RebuildPlan is { Beside: false } && !layout.IsRewound)
        {
            _rebuildTimer = CreateTimer("rebuild", Rewind);
            _rebuildTimer.Set(layout.TimeUntilRebuild);
        }

        _isRetired = layout.Rebuilder is null ? null : Disk.OpenCell("retired", false);
        if (_isRetired is not { Value: true })
        {
            _feed.Start();
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is ProgressRequest request)
        {
            _progressWaiters.Add(source, request);
            _progressWaiters.NotifyUpTo(_changeFeed!.Position);
        }
        else if (message is Rebuilder.Retire)
        {
            _changeFeed!.Stop();
            _isRetired!.Value = true;
            long ticket = Disk.Sync();
            _retireSyncTicket ??= ticket;
        }
        else
        {
            _feed.OnMessage(source, message);
        }

        EndBatch();
    }

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer)
    {
        base.OnTimer(timer);
        EndBatch();
    }

    private void Rewind()
    {
        MechanismLog
            .Record(Address, "rebuild", Symptoms.Metrics)
            ?.Text = "a rebuild replayed all events into the live copy, and new ones waited behind them";
        layout.IsRewound = true;
        _changeFeed!.Rewind();
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        if (ticket >= _retireSyncTicket)
        {
            Send(layout.Rebuilder!, new Rebuilder.Retired());
        }
    }

    private void Deliver(IReadOnlyList<SourceEvent> events)
    {
        _isDelivering = true;
        foreach (SourceEvent one in events)
        {
            _lanes.Add(one);
        }
    }

    private void EndBatch()
    {
        if (_isDelivering && _lanes.PendingCount == 0)
        {
            _isDelivering = false;
            _feed.OnDelivered();
            _progressWaiters.NotifyUpTo(_changeFeed?.Position ?? 0);
        }
    }
}
