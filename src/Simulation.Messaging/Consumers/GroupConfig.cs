using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>The configuration shared by all members of a group.</summary>
internal sealed class GroupConfig
{
    public required string Name { get; init; }

    public required ConsumersOptions Options { get; init; }

    public required LogLayout Log { get; init; }

    /// <summary>The destinations of side effects. Null only with a custom message processor.</summary>
    public ConsumerEffects? Effects { get; init; }

    /// <summary>The log that members forward messages to, or null if there is none.</summary>
    public required LogLayout? OutputLog { get; init; }

    public required ConsumerMeters Meters { get; init; }

    public required GroupTracker Tracker { get; init; }

    /// <summary>
    /// Creates a custom message processor for a member. Null selects the default processor.
    /// </summary>
    public Func<
        ProcessRef,
        CallContext,
        RandomStream,
        Action<Message, ProcessingResult>,
        IMessageProcessor
    >? ProcessorFactory { get; init; }

    public AssignRule AssignmentStrategy => Options.Assign ?? AssignRule.Range;

    /// <summary>
    /// Whether members revoke all their partitions before a rebalance (the eager protocol).
    /// </summary>
    public bool IsEager => AssignmentStrategy == AssignRule.Range;

    /// <summary>Whether members keep their partitions while they restart.</summary>
    public bool IsStatic => Options.InstanceId is not null;

    public CommitRule CommitMode => Options.Commit ?? CommitRule.Auto;

    public SimDuration CommitInterval => Options.CommitEvery ?? 5.Seconds;

    public SimDuration SessionTimeout => Options.EffectiveSession;

    public SimDuration HeartbeatInterval => Options.EffectiveHeartbeat;

    public SimDuration PollIntervalMax => Options.PollIntervalMax ?? 5.Minutes;

    public int MaxPollRecords => Options.PollRecords ?? 500;
}
