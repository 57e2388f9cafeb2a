namespace Simulation.Components.Queues.State;

/// <summary>The side effects of the queue state machine. Only the leader sends messages for them.</summary>
internal interface IQueueEffects
{
    /// <summary>Called when a message is enqueued.</summary>
    void OnEnqueued(HeldMessage message);

    /// <summary>Called when a message is permanently removed.</summary>
    void OnRemoved(HeldMessage message);

    /// <summary>Delivers a message to a consumer.</summary>
    void Assign(SubscriberId subscriber, long tag, HeldMessage message);

    /// <summary>Cancels a consumer after an acknowledgement timeout.</summary>
    void Revoke(SubscriberId subscriber);

    /// <summary>Sends the message counts that a consumer requested.</summary>
    void SendCount(SubscriberId subscriber, long ready, long taken);

    /// <summary>
    /// Dead-letters a message. With at-least-once dead-lettering, the queue retains it until it is confirmed.
    /// </summary>
    void DeadLetter(HeldMessage message, DeathReason reason);
}
