using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.LogTransactions;

namespace Simulation.Messaging.Producers;

/// <summary>
/// A producer's client for the transaction coordinator. It sends one request at a time and retries until it
/// completes.
/// </summary>
/// <param name="producerContext">The producer's connections and timers.</param>
/// <param name="requestTimeout">The time to wait for a response, like Kafka's <c>request.timeout.ms</c>.</param>
/// <param name="refresh">Requests fresh metadata.</param>
internal sealed class CoordinatorLink(
    LogLayout layout,
    ProducerContext producerContext,
    SimDuration requestTimeout,
    Action refresh
)
{
    /// <summary>Kafka's <c>retry.backoff.ms</c>.</summary>
    private static readonly SimDuration RetryBackoff = 100.Milliseconds;

    /// <summary>The backoff of Kafka's producer while the previous transaction is still completing.</summary>
    private static readonly SimDuration BusyPause = 20.Milliseconds;

    private int? _coordinatorId;
    private Connection? _connection;
    private TransactionRequest? _pendingRequest;
    private long _lastRequestNumber;

    /// <summary>Whether a request is in flight, as opposed to waiting for a retry.</summary>
    private bool _isUnanswered;

    private ProcessTimer Timer => field ??= producerContext.CreateTimer("transaction", OnDue);

    /// <summary>Whether a request is pending.</summary>
    public bool IsBusy => _pendingRequest is not null;

    /// <summary>Sends a request, immediately or once the coordinator is known.</summary>
    public void Send(TransactionRequest request)
    {
        _pendingRequest = request;
        if (_connection is not null)
        {
            SendPending();
        }
    }

    /// <summary>Handles new metadata, reconnecting if the coordinator has changed.</summary>
    public void OnMetadata(ClusterImage image)
    {
        int leader = image.Partitions[layout.TransactionsPartition].Leader;
        if (leader == PartitionState.NoLeader)
        {
            Disconnect();
        }
        else if (leader != _coordinatorId || _connection is null)
        {
            _connection?.Close();
            _coordinatorId = leader;
            _connection = producerContext.Connect(leader);
            SendPending();
        }
    }

    /// <summary>
    /// Handles a coordinator response. Returns false if it came on another connection. <c>ended</c> is the
    /// completed request and its response, or null if the request is still pending.
    /// </summary>
    public bool TryHandle(
        Connection connection,
        object message,
        out (TransactionRequest Asked, TransactionAnswer Answer)? ended
    )
    {
        ended = null;
        if (!ReferenceEquals(connection, _connection))
        {
            return false;
        }

        var answer = (TransactionAnswer)message;
        if (answer.Number != _lastRequestNumber)
        {
            return true;
        }

        _isUnanswered = false;
        Timer.Cancel();
        switch (answer.Error)
        {
            case TransactionError.None or TransactionError.Fenced:
                ended = (_pendingRequest!, answer);
                _pendingRequest = null;
                break;
            case TransactionError.Busy:
                Timer.Set(BusyPause);
                break;
            case TransactionError.NotCoordinator:
                Disconnect();
                break;
            default:
                throw new InvariantViolation("every error has a case");
        }

        return true;
    }

    /// <summary>
    /// Handles a connection reset. Returns false if this instance does not own the connection.
    /// </summary>
    public bool TryHandleReset(Connection connection)
    {
        bool isOwn = ReferenceEquals(connection, _connection);
        if (isOwn)
        {
            Disconnect();
        }

        return isOwn;
    }

    private void OnDue()
    {
        if (_isUnanswered)
        {
            Disconnect();
        }
        else if (_connection is null)
        {
            refresh();
            Timer.Set(requestTimeout);
        }
        else
        {
            SendPending();
        }
    }

    private void Disconnect()
    {
        _connection?.Close();
        _connection = null;
        _isUnanswered = false;
        Timer.Set(RetryBackoff);
    }

    private void SendPending()
    {
        Timer.Cancel();
        if (_pendingRequest is null || _connection is null)
        {
            return;
        }

        _pendingRequest = _pendingRequest with { Number = ++_lastRequestNumber };
        _connection.Send(_pendingRequest);
        _isUnanswered = true;
        Timer.Set(requestTimeout);
    }
}
