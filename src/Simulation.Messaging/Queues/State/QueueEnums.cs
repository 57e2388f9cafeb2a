namespace Simulation.Messaging.Queues.State;

/// <summary>What a queue does when it reaches its maximum length (<c>x-overflow</c>).</summary>
internal enum OverflowRule
{
    /// <summary>Drop or dead-letter the oldest message.</summary>
    DropHead,

    /// <summary>Reject new messages.</summary>
    RejectPublish,
}

/// <summary>The delivery guarantee of a quorum queue's dead-lettering.</summary>
internal enum DeadLetterRule
{
    /// <summary>Publish the message without waiting for a confirm.</summary>
    AtMostOnce,

    /// <summary>Keep the message until the dead-letter queue confirms it.</summary>
    AtLeastOnce,
}
