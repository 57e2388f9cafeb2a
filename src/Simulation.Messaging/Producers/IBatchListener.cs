namespace Simulation.Messaging.Producers;

/// <summary>Receives the results of sending batches.</summary>
internal interface IBatchListener
{
    /// <summary>
    /// Called when a batch has been appended. The offset is that of its first record, or -1 if unknown.
    /// </summary>
    void OnAppended(ProducerBatch batch, long offset);

    /// <summary>Called when a batch fails permanently.</summary>
    void OnFailed(ProducerBatch batch, string reason);
}
