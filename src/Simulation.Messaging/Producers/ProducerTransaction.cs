using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Messaging.Logs;
using Simulation.Messaging.LogTransactions;

namespace Simulation.Messaging.Producers;

/// <summary>
/// The producer's side of transactions. It obtains a producer ID, adds each partition before sending to it,
/// and asks the coordinator to end the transaction once all batches complete. Sends are reported only then.
/// </summary>
internal sealed class ProducerTransaction
{
    private readonly string _transactionalId;
    private readonly ProducerOptions _options;
    private readonly LogLayout _layout;
    private readonly CoordinatorLink _coordinatorLink;
    private readonly PartitionQueue[] _queues;
    private readonly Action<string> _dropUnsent;
    private readonly ISendListener _listener;
    private readonly SortedSet<int> _addedPartitions = [];
    private readonly SortedSet<int> _pendingPartitions = [];
    private readonly List<(ProducerBatch Batch, long Offset)> _appendedBatches = [];
    private bool _isReady;
    private int _pendingRecordCount;
    private string? _failureReason;
    private bool _isEndRequested;
    private bool _isFenced;

    /// <summary>Another log's partition that is being added, and the action to run afterwards.</summary>
    private (PartitionName Other, Action Then)? _pendingForeignAdd;
    private bool _wasCommitted;

    public ProducerTransaction(
        string id,
        ProducerOptions options,
        LogLayout layout,
        CoordinatorLink link,
        PartitionQueue[] queues,
        Action<string> dropUnsent,
        ISendListener listener
    )
    {
        _transactionalId = id;
        _options = options;
        _layout = layout;
        _queues = queues;
        _dropUnsent = dropUnsent;
        _listener = listener;
        _coordinatorLink = link;
        _coordinatorLink.Send(InitRequest);
    }

    /// <summary>Whether records may be sent now.</summary>
    public bool IsReady => _isReady && !_isEndRequested;

    /// <summary>The producer ID assigned by the coordinator.</summary>
    public long ProducerId { get; private set; }

    public int Epoch { get; private set; }

    private BeginProducer InitRequest => new(_transactionalId, _options.Transaction!.Timeout);

    /// <summary>
    /// Counts a record about to be sent, and adds its partition to the transaction if necessary.
    /// </summary>
    public void RegisterSend(int partition)
    {
        Invariant.That(IsReady);
        _pendingRecordCount++;
        if (!_addedPartitions.Contains(partition) && _pendingPartitions.Add(partition))
        {
            _queues[partition].IsHeld = true;
            AddPendingPartitions();
        }
    }

    /// <summary>
    /// Adds another log's offsets partition, so that consumed offsets commit atomically with the records.
    /// </summary>
    public void AddForeignPartition(PartitionName other, Action then)
    {
        _pendingForeignAdd = (other, then);
        AddPendingPartitions();
    }

    /// <summary>Ends the transaction once all its batches complete.</summary>
    public void End()
    {
        _isEndRequested = true;
        EndWhenAppended();
    }

    /// <summary>Aborts the transaction.</summary>
    public void Abort(string reason)
    {
        Fail(reason);
        EndWhenAppended();
    }

    /// <summary>Records that a batch was appended.</summary>
    public void OnAppended(ProducerBatch batch, long offset)
    {
        _appendedBatches.Add((batch, offset));
        _pendingRecordCount -= batch.SentRecords.Count;
        EndWhenAppended();
    }

    /// <summary>Records that a batch failed, which aborts the transaction.</summary>
    public void OnFailed(ProducerBatch batch, string reason)
    {
        _appendedBatches.Add((batch, -1));
        _pendingRecordCount -= batch.SentRecords.Count;
        Fail(reason);
        EndWhenAppended();
    }

    /// <summary>Handles the coordinator's final response to a request.</summary>
    public void OnResponse(TransactionRequest request, TransactionAnswer answer)
    {
        if (answer.Error == TransactionError.Fenced)
        {
            OnFenced(request);
        }
        else
        {
            OnRequestSucceeded(request, answer);
        }
    }

    /// <summary>Marks the transaction as failed and drops its unsent batches.</summary>
    private void Fail(string reason)
    {
        bool isFirst = _failureReason is null;
        _failureReason ??= reason;
        _isEndRequested = true;
        if (isFirst)
        {
            _dropUnsent(reason);
        }
    }

    private void AddPendingPartitions()
    {
        if (_coordinatorLink.IsBusy || (_pendingPartitions.Count == 0 && _pendingForeignAdd is null))
        {
            return;
        }

        IEnumerable<PartitionName> named = _pendingPartitions.Select(partition => new PartitionName(
            _layout.Component,
            partition
        ));
        _coordinatorLink.Send(
            new AddPartitions(
                _transactionalId,
                ProducerId,
                Epoch,
                _pendingForeignAdd is { } joining ? [.. named, joining.Other] : [.. named]
            )
        );
    }

    private void EndWhenAppended()
    {
        if (!_isEndRequested || _pendingRecordCount > 0 || _coordinatorLink.IsBusy)
        {
            return;
        }

        if (_isFenced)
        {
            OnEnded(Outcome.Refused);
        }
        else
        {
            _coordinatorLink.Send(
                new EndTransaction(_transactionalId, ProducerId, Epoch, IsCommit: _failureReason is null)
            );
        }
    }

    private void OnRequestSucceeded(TransactionRequest done, TransactionAnswer answer)
    {
        switch (done)
        {
            case BeginProducer:
                SetProducerId(answer);
                BeginNext();
                break;
            case AddPartitions named:
                OnPartitionsAdded(named.Partitions);
                break;
            case EndTransaction end:
                SetProducerId(answer);
                OnEnded(end.IsCommit ? Outcome.Succeeded : Outcome.Refused);
                break;
        }
    }

    /// <summary>
    /// Adopts the producer ID and epoch. Each transaction has a new epoch, in which sequences restart at 0.
    /// </summary>
    private void SetProducerId(TransactionAnswer answer)
    {
        if (answer.Producer != ProducerId || answer.Epoch != Epoch)
        {
            ProducerId = answer.Producer;
            Epoch = answer.Epoch;
            Array.ForEach(_queues, queue => queue.SetProducerId(ProducerId, Epoch));
        }
    }

    private void OnPartitionsAdded(IReadOnlyList<PartitionName> partitions)
    {
        foreach (PartitionName one in partitions)
        {
            if (_pendingForeignAdd is { } joining && joining.Other == one)
            {
                _pendingForeignAdd = null;
                if (_failureReason is null)
                {
                    joining.Then();
                }
            }
            else
            {
                _addedPartitions.Add(one.Partition);
                _pendingPartitions.Remove(one.Partition);
                _queues[one.Partition].IsHeld = false;
            }
        }

        AddPendingPartitions();
        EndWhenAppended();
    }

    /// <summary>
    /// Handles fencing after a transaction timeout or producer restart. The outcome is unknown if a commit
    /// was in flight.
    /// </summary>
    private void OnFenced(TransactionRequest request)
    {
        bool mayHaveCommitted = request is EndTransaction { IsCommit: true };
        _pendingForeignAdd = null;
        _isFenced = true;
        Fail("fenced");
        if (mayHaveCommitted)
        {
            OnEnded(Outcome.Lost);
            return;
        }

        EndWhenAppended();
    }

    private void OnEnded(Outcome outcome)
    {
        _wasCommitted = outcome == Outcome.Succeeded;
        string? reason = _wasCommitted ? null : $"{Functions.Aborted}: {_failureReason}";
        (ProducerBatch Batch, long Offset)[] ended = [.. _appendedBatches];
        _appendedBatches.Clear();
        foreach ((ProducerBatch batch, long offset) in ended)
        {
            for (int place = 0; place < batch.SentRecords.Count; place++)
            {
                _listener.OnSent(
                    batch.SentRecords[place],
                    outcome,
                    offset < 0 ? offset : offset + place,
                    reason
                );
            }
        }

        _isReady = false;
        if (_failureReason is null)
        {
            BeginNext();
        }
        else
        {
            // Get a new epoch, so that late batches of the failed transaction are rejected.
            _coordinatorLink.Send(InitRequest);
        }
    }

    private void BeginNext()
    {
        _addedPartitions.Clear();
        _pendingPartitions.Clear();
        _pendingForeignAdd = null;
        _failureReason = null;
        _isFenced = false;
        _isEndRequested = false;
        _isReady = true;
        _listener.OnReady(_wasCommitted);
    }
}
