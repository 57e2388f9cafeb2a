using Simulation.Components.Calls;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.DataTier.Derived;

/// <summary>
/// Runs a blue-green rebuild: fills a second copy from the first event, then replaces the relay. To keep
/// reads monotonic, it switches the alias only after the relay has stopped and the new copy has then caught
/// up with the leader. After a crash it repeats these steps from its checkpoint.
/// </summary>
internal sealed class Rebuilder(DerivedLayout layout) : Process
{
    private SinkLanes _lanes = null!;
    private ChangeFeed _feed = null!;
    private ProgressWaiters _progressWaiters = null!;
    private ProcessTimer _startTimer = null!;
    private DiskCell<bool> _isServing = null!;
    private Phase _phase;
    private bool _isDelivering;

    private enum Phase
    {
        Building,
        Retiring,
        Closing,
        Swapping,
        Serving,
    }

    /// <inheritdoc/>
    public override string Describe() => $"{_phase}, at event {_feed.Position}";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _isServing = Disk.OpenCell("serving", false);
        _phase = _isServing.Value ? Phase.Serving : Phase.Building;
        _lanes = new SinkLanes(layout, callContext, Random, Advance);
        _progressWaiters = new ProgressWaiters(callContext);
        _feed = new ChangeFeed(layout, callContext, Address, Disk, Deliver)
        {
            ReportsBacklog = _isServing.Value,
            OnCaughtUp = TakeOver,
        };
        _startTimer = CreateTimer("rebuild", StartFeed);
        _startTimer.Set(layout.TimeUntilRebuild);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case ProgressRequest request when _phase != Phase.Building:
                _progressWaiters.Add(source, request);
                break;
            case Retired when _phase == Phase.Retiring:
                _phase = Phase.Closing;
                _feed.PollsLeader = true;
                _feed.ReportsBacklog = true;
                break;
            default:
                _feed.OnMessage(source, message);
                break;
        }

        Advance();
    }

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer)
    {
        base.OnTimer(timer);
        if (!ReferenceEquals(timer, _startTimer))
        {
            Advance();
        }
    }

    private void StartFeed()
    {
        if (layout.HasSecondCopy)
        {
            _feed.Start();
        }
        else
        {
            // This node's clock runs fast, and the applications do not check the alias yet.
            _startTimer.Set(layout.TimeUntilRebuild + layout.Options.Poll);
        }
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket) { }

    private void Deliver(IReadOnlyList<SourceEvent> events)
    {
        _isDelivering = true;
        foreach (SourceEvent one in events)
        {
            _lanes.Add(one with { Key = SourceEvent.SecondCopyPrefix + one.Key });
        }
    }

    private void TakeOver(bool isCaughtUpWithLeader)
    {
        if (_phase is Phase.Building or Phase.Retiring)
        {
            _phase = Phase.Retiring;
            Send(layout.Relay!, new Retire());
        }
        else if (_phase == Phase.Closing && isCaughtUpWithLeader)
        {
            _phase = Phase.Swapping;
            _feed.PollsLeader = false;
            int operation = CallIdAllocator.Of(World).Next();
            _lanes.Add(
                new SourceEvent(
                    Version: 0,
                    SourceEvent.AliasKey,
                    Value.Of(SourceEvent.SecondCopyPrefix),
                    operation,
                    Row: null
                )
            );
        }
    }

    private void Advance()
    {
        if (_phase == Phase.Swapping && _lanes.PendingCount == 0)
        {
            _phase = Phase.Serving;
            _isServing.Value = true;
            Disk.Sync();
            layout.RecordSwap();
        }

        if (_isDelivering && _lanes.PendingCount == 0)
        {
            _isDelivering = false;
            _feed.OnDelivered();
        }

        if (_phase == Phase.Serving)
        {
            _progressWaiters.NotifyUpTo(_feed.Position);
        }
    }

    /// <summary>Requests that the relay stop permanently.</summary>
    internal sealed record Retire;

    /// <summary>Confirms that the relay has stopped and has recorded this on disk.</summary>
    internal sealed record Retired;
}
