using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>Records for the report why a group repeated, skipped or delayed messages. No process reads it.</summary>
internal sealed class ConsumerMechanisms(World world, string component)
{
    /// <summary>The factor by which a message must exceed the mean processing time to count as blocking.</summary>
    private const int SlowFactor = 20;

    private static readonly SimDuration BlockingMin = 100.Milliseconds;

    private long _processedCount;
    private SimDuration _processingTime;
    private Outage? _outage;
    private (Outage Outage, SimTime End)? _lastOutage;
    private int _generation;
    private bool _wasAssigned;

    private MechanismLog? Log => MechanismLog.In(world);

    /// <summary>Returns a recorder of the partitions whose consumers fall behind.</summary>
    public LagGrowth TrackLag(int partitions) => new(world, component, partitions);

    /// <summary>Records that a new owner starts at a committed offset.</summary>
    /// <param name="member">The new owner.</param>
    /// <param name="partition">The partition.</param>
    /// <param name="ahead">The committed offset minus the offset that the former owner had reached.</param>
    /// <param name="rule">When the group commits.</param>
    public void RecordResume(ProcessRef member, int partition, long ahead, CommitRule rule)
    {
        if (ahead < 0)
        {
            Log?.Add(component, "offset-rewind", Explained.Duplicates, -ahead)?.Text =
                $"{member.Node.Name} resumed partition {partition} at its committed offset, and repeated "
                + $"{Phrases.Some(-ahead, "message")} that had been processed but not committed";
        }
        else if (ahead > 0 && rule == CommitRule.Before)
        {
            Log?.Add(component, "offset-skip", Explained.Undelivered, ahead)?.Text =
                $"{member.Node.Name} resumed partition {partition} at its committed offset, and skipped "
                + $"{Phrases.Some(ahead, "message")} that had been committed but not processed";
        }
    }

    /// <summary>Records a message whose processing failed.</summary>
    /// <param name="rule">What the consumer does with it.</param>
    /// <param name="partition">The message's partition, or null for a queue.</param>
    public void RecordPoison(PoisonRule rule, int? partition = null)
    {
        Explained symptoms = rule == PoisonRule.DeadLetter ? Symptoms.Metrics : Explained.Undelivered;
        Log?.Add(component, "poison-message", symptoms)?.Text = rule switch
        {
            PoisonRule.Skip => "a poison message failed, and the consumer skipped it",
            PoisonRule.DeadLetter => "a poison message failed, and the consumer dead-lettered it",
            PoisonRule.Crash => "a poison message crashed the consumer before it was acknowledged",
            _ when partition is null =>
                "a poison message failed and was requeued, so consumers received it again instead of later ones",
            _ => "a poison message failed and was retried in place, which blocked its partition",
        };
    }

    /// <summary>Records the time for which a record kept a member of a log's group busy.</summary>
    public void RecordProcessing(ProcessRef member, SimDuration time)
    {
        if (
            _processedCount >= SlowFactor
            && time >= BlockingMin
            && time > _processingTime / _processedCount * SlowFactor
        )
        {
            Log?.Add(component, "head-of-line-blocking", Symptoms.Metrics, time.Nanoseconds)?.Text =
                $"one message took {Phrases.Format(time)} on {member.Node.Name}, and later messages of "
                + "that member's partitions had to wait for it";
        }

        _processedCount++;
        _processingTime += time;
    }

    /// <summary>Records the number of partitions without a running owner.</summary>
    /// <param name="count">That number.</param>
    /// <param name="total">The number of partitions.</param>
    /// <param name="stopped">A member that owns partitions and is not running, or null.</param>
    /// <param name="generation">The group's generation, which increases with each rebalance.</param>
    public void RecordUnassigned(int count, int total, ProcessRef? stopped, int generation)
    {
        _generation = generation;
        if (stopped is not null && _outage is { Stopped: null })
        {
            // From now on, the rebalance waits for that member.
            EndOutage();
        }

        if (count == 0)
        {
            EndOutage();
            _wasAssigned = true;
        }
        else if (_outage is { } open)
        {
            _outage = open.Stopped is null && count > open.Count ? open with { Count = count } : open;
        }
        else if (_wasAssigned)
        {
            // A member that restarts is running for an instant before it releases its partitions.
            _outage =
                _lastOutage is { Outage.Stopped: not null } last && last.End == world.Loop.Now
                    ? last.Outage
                    : new Outage(world.Loop.Now, count, total, stopped, generation);
            Log?.Ending += EndOutage;
        }
    }

    /// <summary>Records that the rebalance which would end the outage waits for the coordinator's log.</summary>
    public void RecordStalledRebalance() =>
        _outage = _outage is null ? null : _outage with { WasStalled = true };

    private void EndOutage()
    {
        if (_outage is not { } ended)
        {
            return;
        }

        (_outage, _lastOutage) = (null, (ended, world.Loop.Now));
        Log?.Ending -= EndOutage;
        string partitions =
            ended.Total == 1 ? "the only partition"
            : ended.Count == ended.Total ? $"all {ended.Total} partitions"
            : $"{ended.Count} of {ended.Total} partitions";
        string stall = ended.WasStalled
            ? "; the rebalance had to wait, because a follower of the coordinator's log had stopped fetching"
            : "";
        if (ended.Stopped is { } member)
        {
            Log?.AddPeriod(component, "stopped-member", Symptoms.Metrics, ended.Since)?.Text =
                $"{partitions} had no consumer after the member on {member.Node.Name} stopped running"
                + (
                    _generation > ended.Generation
                        ? ", until its session timed out and the group rebalanced"
                        : ""
                )
                + stall;
        }
        else
        {
            Log?.AddPeriod(component, "rebalance", Symptoms.Metrics, ended.Since, ended.Count)?.Text =
                ended.Count == ended.Total
                    ? $"a rebalance revoked {partitions}{stall}"
                    : $"a rebalance paused only the partitions that moved, at most {partitions}{stall}";
        }
    }

    /// <summary>A period in which partitions have no running owner.</summary>
    /// <param name="Count">The partitions of the stopped member, or else the largest number so far.</param>
    private sealed record Outage(SimTime Since, int Count, int Total, ProcessRef? Stopped, int Generation)
    {
        public bool WasStalled { get; init; }
    }
}
