using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Producers;

/// <summary>A producer's connection to one broker, and its requests in flight.</summary>
internal sealed class BrokerLink(int broker)
{
    public int Broker => broker;

    public Connection? Connection { get; set; }

    /// <summary>Whether a connection is being established.</summary>
    public bool IsDialing => Connection?.Sender.IsInHandshake == true;

    /// <summary>The time at which the latest dial is abandoned.</summary>
    public SimTime DialEndsAt { get; set; }

    /// <summary>The number of consecutive dials that have timed out.</summary>
    public int DialTimeoutCount { get; set; }

    /// <summary>The time at which the dial or the oldest request times out, or the maximum if there is none.</summary>
    public SimTime Due =>
        IsDialing ? DialEndsAt
        : InFlight.TryPeek(out SentRequest? oldest) ? oldest.Due
        : SimTime.MaxValue;

    /// <summary>The earliest time to reconnect.</summary>
    public SimTime NotBefore { get; set; }

    /// <summary>The number of consecutive connection failures.</summary>
    public int FailureCount { get; set; }

    /// <summary>The partitions that the broker leads according to the cached metadata.</summary>
    public List<PartitionQueue> LedPartitions { get; } = [];

    /// <summary>The requests in flight, oldest first.</summary>
    public Queue<SentRequest> InFlight { get; } = new();
}

/// <summary>A request in flight, with its deadline.</summary>
internal sealed record SentRequest(ProduceRequest Request, IReadOnlyList<ProducerBatch> Batches, SimTime Due);
