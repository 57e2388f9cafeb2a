using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>A message or log command with operations that cost CPU time. All other messages are free.</summary>
internal interface ICarriesOperations
{
    /// <summary>Reports the reads and writes that the receiver executes.</summary>
    void Count(OperationCounter counter);
}

/// <summary>Prices the messages that one replica receives, or those that it sends to one other replica.</summary>
internal sealed class OperationCounter(CpuPlan plan)
{
    /// <summary>The cost of an operation from another replica, as a percentage of a client's.</summary>
    public const int ReceivePercent = 30;

    /// <summary>The cost of sending an operation to one replica, as a percentage of a client's operation.</summary>
    public const int SendPercent = 10;

    /// <summary>The sorted, half-open ranges of positions that no message has had yet.</summary>
    private readonly Dictionary<long, List<(long Start, long End)>> _uncountedByLog = [];
    private CpuDemand _demand;
    private (int Receiver, int Sender) _percents;

    /// <summary>Returns the cost of receiving a message.</summary>
    public CpuDemand ToReceive(object message)
    {
        Measure(message);
        return _demand with { Time = _demand.Time * _percents.Receiver / 100 };
    }

    /// <summary>Returns the cost of sending a message.</summary>
    public SimDuration ToSend(object message)
    {
        Measure(message);
        return _demand.Time * _percents.Sender / 100;
    }

    /// <summary>Counts replicated writes.</summary>
    public void AddWrites(int count) =>
        _demand = _demand with
        {
            Time = _demand.Time + (plan.Write * count),
            Operations = _demand.Operations + count,
        };

    /// <summary>
    /// Counts a log record, unless an earlier message had it. The simulated network reorders messages, which makes
    /// protocols resend records that TCP would deliver once.
    /// </summary>
    /// <param name="log">Identifies the record together with its position, such as a term or an origin.</param>
    /// <param name="position">The record's position, which is not negative.</param>
    /// <param name="command">The record's content.</param>
    public void AddRecord(long log, long position, object? command)
    {
        if (!IsNew(log, position))
        {
            return;
        }

        if (command is KvRequest)
        {
            AddWrites(1);
        }
        else
        {
            (command as ICarriesOperations)?.Count(this);
        }
    }

    /// <summary>Reports one operation that another replica requests. An overloaded receiver may refuse it.</summary>
    public void SetDelegated(bool isWrite) =>
        _demand = new(isWrite ? plan.Write : plan.Read, CpuPriority.Admitted, MayRefuse: true);

    /// <summary>Reports a coordinator's write that a replica runs in full, because no leader has prepared it.</summary>
    /// <remarks>Source: Cassandra's MutationVerbHandler.</remarks>
    public void SetReplicaWrite()
    {
        SetDelegated(isWrite: true);
        _percents.Receiver = 100;
    }

    /// <summary>Reports a coordinator's read at a further replica.</summary>
    /// <remarks>On Cassandra 5.0, reads from one, two and three replicas cost 1, 1.6 and 1.9 reads.</remarks>
    public void SetReplicaRead()
    {
        SetDelegated(isWrite: false);
        _percents.Receiver = 40;
    }

    /// <summary>Reports the preparation of a transaction, which costs 0.3 to 0.6 of a write on PostgreSQL.</summary>
    public void SetPrepare() => (_demand, _percents) = (new(plan.Write, CpuPriority.Replication), (45, 0));

    /// <summary>Reports one operation that costs the receiver its full time, and the sender nothing.</summary>
    public void SetExecuted(bool isWrite, CpuPriority priority, bool mayRefuse = false) =>
        (_demand, _percents) = (new(isWrite ? plan.Write : plan.Read, priority, mayRefuse), (100, 0));

    /// <summary>Returns true the first time that it is called for a record. See <see cref="AddRecord"/>.</summary>
    public bool IsNew(long log, long position)
    {
        if (!_uncountedByLog.TryGetValue(log, out List<(long Start, long End)>? ranges))
        {
            _uncountedByLog[log] = ranges = [(0, long.MaxValue)];
        }

        int index = ranges.Count - 1;
        while (index >= 0 && ranges[index].Start > position)
        {
            index--;
        }

        if (index < 0 || ranges[index].End <= position)
        {
            return false;
        }

        (long start, long end) = ranges[index];
        ranges.RemoveAt(index);
        if (position + 1 < end)
        {
            ranges.Insert(index, (position + 1, end));
        }

        if (start < position)
        {
            ranges.Insert(index, (start, position));
        }

        return true;
    }

    private void Measure(object message)
    {
        (_demand, _percents) = (default, (ReceivePercent, SendPercent));
        (message as ICarriesOperations)?.Count(this);
    }
}
