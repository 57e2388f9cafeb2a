namespace Simulation.Messaging.Consumers;

/// <summary>Tracks the progress of log readers for metrics.</summary>
internal interface IReadTracker
{
    /// <summary>Records a fetched offset range without visible records, such as transaction markers.</summary>
    void RecordGap(int partition, long start, long end);

    /// <summary>Records that a record was delivered to a reader.</summary>
    void RecordDelivery(int partition, long offset);

    /// <summary>Records that a reader without a valid offset skipped records to the end of the log.</summary>
    void RecordSkipToEnd();
}
