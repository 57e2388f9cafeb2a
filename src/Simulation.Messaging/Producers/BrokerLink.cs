using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Producers;

/// <summary>A producer's connection to one broker, and its requests in flight.</summary>
internal sealed class BrokerLink(int broker)
{
    public int Broker => broker;

    public Connection? Connection { get; set; }

    /// <summary>The earliest time to reconnect.</summary>
    public SimTime NotBefore { get; set; }

    /// <summary>Whether the broker refused the last connection, which it does without any delay.</summary>
    public bool WasRefused { get; set; }

    /// <summary>The number of consecutive connection failures.</summary>
    public int FailureCount { get; set; }

    /// <summary>The partitions that the broker leads according to the cached metadata.</summary>
    public List<PartitionQueue> LedPartitions { get; } = [];

    /// <summary>The requests in flight, oldest first.</summary>
    public Queue<SentRequest> InFlight { get; } = new();
}

/// <summary>A request in flight, with its deadline.</summary>
internal sealed record SentRequest(ProduceRequest Request, IReadOnlyList<ProducerBatch> Batches, SimTime Due);
