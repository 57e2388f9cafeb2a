using Simulation.Components.Logs;
using Simulation.Components.Logs.Records;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Consumers;

/// <summary>A record with its place, as a consumer gets it.</summary>
internal readonly record struct TakenRecord(int Partition, long Offset, LogRecord Record, SimTime AppendedAt);

/// <summary>
/// Keeps a consumer supplied: asks the leaders of its partitions for more of those of which it has nothing left.
/// </summary>
/// <param name="lines">How it reaches the brokers.</param>
/// <param name="start">Where it begins in a partition of which its group has never said anything.</param>
/// <param name="onlyCommitted">Whether it reads of transactions only what has committed.</param>
/// <param name="ledger">Where it is written down how far readers are.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="timer">Runs out when an answer is late.</param>
/// <param name="moved">Told of a partition that it reads from another offset on than it was to: that one is gone, or
/// was never said.</param>
internal sealed class RecordFetcher(
    BrokerLines lines,
    StartRule start,
    bool onlyCommitted,
    IReadLedger ledger,
    NodeClock clock,
    ProcessTimer timer,
    Action<int, long> moved
)
{
    /// <summary>Kafka's <c>request.timeout.ms</c>.</summary>
    private static readonly SimDuration AnswerMax = 30.Seconds;

    /// <summary>Kafka's <c>retry.backoff.ms</c>.</summary>
    private static readonly SimDuration Pause = 100.Milliseconds;

    private readonly SortedList<int, Supply> _supplies = [];
    private readonly List<Leader> _leaders = [];
    private readonly List<TakenRecord> _taken = [];
    private long _number;

    /// <summary>Reads a partition from an offset on; -1 for where the group begins.</summary>
    public void Begin(int partition, long offset) => _supplies[partition] = new Supply { Next = offset };

    /// <summary>Reads a partition no more.</summary>
    public void End(int partition) => _supplies.Remove(partition);

    /// <summary>Puts a partition aside until a time, and goes back in it.</summary>
    public void Seek(int partition, long offset, SimTime notBefore)
    {
        if (_supplies.ContainsKey(partition))
        {
            _supplies[partition] = new Supply { Next = offset, NotBefore = notBefore };
        }
    }

    /// <summary>Takes what is next, partition after partition; the list is good until the next call.</summary>
    public List<TakenRecord> Take(int most)
    {
        _taken.Clear();
        for (int place = 0; place < _supplies.Count; place++)
        {
            Take(_supplies.GetKeyAtIndex(place), _supplies.GetValueAtIndex(place), _taken, most);
        }

        return _taken;
    }

    /// <summary>Takes what is next of a partition.</summary>
    public List<TakenRecord> Take(int partition, int most)
    {
        List<TakenRecord> taken = [];
        Take(partition, _supplies[partition], taken, most);
        return taken;
    }

    /// <summary>Asks for more where nothing is left and nothing is on its way.</summary>
    public void Ask()
    {
        SimTime now = clock.Now;
        bool isLeaderless = false;
        for (int place = 0; place < _supplies.Count; place++)
        {
            int partition = _supplies.GetKeyAtIndex(place);
            Supply supply = _supplies.GetValueAtIndex(place);
            if (supply.HasMore || now < supply.NotBefore)
            {
                continue;
            }

            if (lines.LeaderOf(partition) is not { } leader)
            {
                isLeaderless = true;
            }
            else if (LeaderAt(leader) is { IsAsked: false } idle)
            {
                idle.Wanted.Add((partition, supply));
            }
        }

        for (int broker = 0; broker < _leaders.Count; broker++)
        {
            if (_leaders[broker].Wanted.Count > 0)
            {
                Ask(broker, now);
            }
        }

        if (isLeaderless)
        {
            lines.Refresh();
        }

        SetTimer(now);
    }

    /// <summary>A leader answers.</summary>
    public void Take(int broker, FetchReply reply)
    {
        if (LeaderAt(broker) is not { IsAsked: true } leader || leader.Number != reply.Number)
        {
            return;
        }

        leader.Due = SimTime.MaxValue;
        foreach (FetchedBatches one in reply.Partitions)
        {
            // It may read the partition from elsewhere by now.
            if (_supplies.TryGetValue(one.Partition, out Supply? supply) && supply.AskedBy == reply.Number)
            {
                Take(supply, one);
            }
        }
    }

    /// <summary>Nothing comes any more from a broker.</summary>
    public void Lose(int broker)
    {
        LeaderAt(broker).Due = SimTime.MaxValue;
        lines.Refresh();
    }

    /// <summary>Takes a timer that ran out, when it is this one.</summary>
    public bool TryExpire(ProcessTimer other)
    {
        if (!ReferenceEquals(other, timer))
        {
            return false;
        }

        SimTime now = clock.Now;
        foreach (int broker in Enumerable.Range(0, _leaders.Count).Where(one => _leaders[one].Due <= now))
        {
            lines.Drop(broker);
            Lose(broker);
        }

        Ask();
        return true;
    }

    private Leader LeaderAt(int broker)
    {
        while (_leaders.Count <= broker)
        {
            _leaders.Add(new Leader());
        }

        return _leaders[broker];
    }

    private void Ask(int broker, SimTime now)
    {
        Leader leader = _leaders[broker];
        leader.Number = ++_number;
        leader.Due = now + AnswerMax;
        var positions = new FetchPosition[leader.Wanted.Count];
        for (int place = 0; place < positions.Length; place++)
        {
            (int partition, Supply supply) = leader.Wanted[place];
            supply.AskedBy = _number;
            positions[place] = new FetchPosition(partition, supply.Next, supply.LastEpoch);
        }

        leader.Wanted.Clear();
        lines.Send(broker, new FetchRequest(_number, positions, onlyCommitted));
    }

    private void Take(int partition, Supply supply, List<TakenRecord> taken, int most)
    {
        while (taken.Count < most && supply.HasMore)
        {
            TakenRecord record = supply.Take(partition);
            taken.Add(record);
            ledger.Take(partition, record.Offset);
        }
    }

    private void Take(Supply supply, FetchedBatches from)
    {
        switch (from.Error)
        {
            case LogError.None:
                supply.Add(from);
                ledger.Lag(from.Partition, from.End - from.Next + supply.Count);
                break;
            case LogError.OffsetOutOfRange:
                supply.MoveTo(start == StartRule.Latest ? from.End : from.Start);
                moved(from.Partition, supply.Next);
                break;
            case LogError.Parted:
                supply.MoveTo(from.Next);
                moved(from.Partition, supply.Next);
                break;
            default:
                supply.NotBefore = clock.Now + Pause;
                lines.Refresh();
                break;
        }
    }

    private void SetTimer(SimTime now)
    {
        SimTime due = SimTime.MaxValue;
        foreach (Leader leader in _leaders)
        {
            due = leader.Due < due ? leader.Due : due;
        }

        for (int place = 0; place < _supplies.Count; place++)
        {
            SimTime notBefore = _supplies.GetValueAtIndex(place).NotBefore;
            due = notBefore > now && notBefore < due ? notBefore : due;
        }

        if (due != SimTime.MaxValue)
        {
            timer.Set(due - now);
        }
    }

    /// <summary>What a broker is asked.</summary>
    private sealed class Leader
    {
        /// <summary>What is about to be asked; empty in between.</summary>
        public List<(int Partition, Supply Supply)> Wanted { get; } = [];

        /// <summary>That of the last request.</summary>
        public long Number { get; set; }

        /// <summary>When its answer is late; never where none is awaited.</summary>
        public SimTime Due { get; set; } = SimTime.MaxValue;

        public bool IsAsked => Due != SimTime.MaxValue;
    }

    /// <summary>What has come of a partition, and what is next.</summary>
    private sealed class Supply
    {
        private readonly Queue<RecordBatch> _batches = new();
        private int _place;

        /// <summary>The offset to ask for next.</summary>
        public long Next { get; set; }

        /// <summary>Under which leader the last record before <see cref="Next"/> was appended; -1 for
        /// unknown.</summary>
        public int LastEpoch { get; private set; } = -1;

        /// <summary>The request that asked from <see cref="Next"/> on.</summary>
        public long AskedBy { get; set; }

        /// <summary>Nothing is asked for before.</summary>
        public SimTime NotBefore { get; set; }

        public bool HasMore => _batches.Count > 0;

        /// <summary>How many records have come that nobody has taken.</summary>
        public int Count { get; private set; }

        public void MoveTo(long offset)
        {
            Next = offset;
            LastEpoch = -1;
        }

        public void Add(FetchedBatches from)
        {
            LastEpoch = from.Batches.Length > 0 ? from.Batches[^1].LeaderEpoch : LastEpoch;
            foreach (RecordBatch batch in from.Batches)
            {
                if (batch.Records.Length > 0)
                {
                    _batches.Enqueue(batch);
                    Count += batch.Records.Length;
                }
            }

            // The first batch may begin before what was asked for.
            long asked = Next;
            while (_batches.TryPeek(out RecordBatch? first) && first.OffsetOf(_place) < asked)
            {
                Advance(first);
            }

            Next = from.Next;
        }

        public TakenRecord Take(int partition)
        {
            RecordBatch batch = _batches.Peek();
            int place = _place;
            Advance(batch);
            return new TakenRecord(partition, batch.OffsetOf(place), batch.Records[place], batch.AppendedAt);
        }

        private void Advance(RecordBatch first)
        {
            _place++;
            Count--;
            if (_place == first.Records.Length)
            {
                _batches.Dequeue();
                _place = 0;
            }
        }
    }
}
