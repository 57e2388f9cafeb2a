using Simulation.Components.Queues.State;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Queues;

/// <summary>The metrics of a queue. Each change is counted once, when the first replica applies it.</summary>
internal sealed class QueueMeters(World world, string component)
{
    private readonly LevelSeries _readyMessages = world.Metrics.Levels(component, "ready");
    private readonly LevelSeries _unackedMessages = world.Metrics.Levels(component, "unsettled");
    private readonly CountSeries _deadLetters = world.Metrics.Counts(component, "dead-letters");
    private readonly CountSeries _droppedMessages = world.Metrics.Counts(component, "dropped");
    private readonly CountSeries _rejectedPublishes = world.Metrics.Counts(component, "publishes-refused");
    private readonly CountSeries _expiredMessages = world.Metrics.Counts(component, "expired");
    private readonly List<LevelSeries> _consumerLags = [];
    private readonly CountSeries _elections = world.Metrics.Counts(component, "elections");

    /// <summary>The metrics that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkLevel("ready", "Messages ready for delivery (queue mode)."),
        ComponentMetric.WorkLevel("unsettled", "Messages delivered but not yet acknowledged (queue mode)."),
        ComponentMetric
            .WorkCount(
                "dead-letters",
                "Messages dead-lettered after a rejection, too many failed deliveries, expiry or an overflow "
                    + "(queue mode)."
            )
            .AsMechanism(
                "it dead-lettered a message that was rejected or had reached a limit, such as delivery-limit"
            ),
        ComponentMetric.WorkCount(
            "expired",
            "Messages that reached 'message-ttl'. They also count as dead letters or as dropped (queue mode)."
        ),
        ComponentMetric.WorkCount(
            "dropped",
            "Messages dropped because the queue has no 'dead-letter' to send them to (queue mode)."
        ),
        ComponentMetric.WorkCount(
            "publishes-refused",
            "Publishes rejected because the queue was full (queue mode)."
        ),
    ];

    /// <summary>The highest queue version recorded so far.</summary>
    public long Version { get; private set; }

    /// <summary>Returns whether no replica has reported this version yet.</summary>
    public bool IsNew(long version) => version > Version;

    /// <summary>Records a replica's state if its version is new.</summary>
    public void Record(QueueState state)
    {
        if (IsNew(state.Version))
        {
            Version = state.Version;
            _readyMessages.Set(state.ReadyCount);
            _unackedMessages.Set(state.UnackedCount);
            foreach (LevelSeries lag in _consumerLags)
            {
                lag.Set(state.ReadyCount + state.UnackedCount);
            }
        }
    }

    /// <summary>Keeps a consumer group's lag equal to the number of ready and unacknowledged messages.</summary>
    public void ReportLagTo(LevelSeries lag) => _consumerLags.Add(lag);

    /// <summary>Counts a message that reached its TTL.</summary>
    public void RecordExpired() => _expiredMessages.Add();

    /// <summary>
    /// Counts a message as dead-lettered if another queue receives it, and as dropped otherwise.
    /// </summary>
    public void RecordDeadLetter(bool isKept) => (isKept ? _deadLetters : _droppedMessages).Add();

    /// <summary>Counts a rejected publish.</summary>
    public void RecordRejectedPublish() => _rejectedPublishes.Add();

    /// <summary>Counts a leader election.</summary>
    public void RecordElection() => _elections.Add();
}
