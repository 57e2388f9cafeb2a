using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// What only the lab can know: which replica held which write when. For white-box judgements; a black-box
/// checker never sees it.
/// </summary>
public sealed class GroundTruth
{
    private readonly ObservedList _observed = new();
    private readonly List<(SimTime Time, int Writes)> _rolledBack = [];
    private readonly HashSet<int> _rolledBackWrites = [];
    private readonly List<WriteBuffer> _buffers = [];

    /// <summary>Begins with replicas that show nothing.</summary>
    public GroundTruth() => Changes = Log.From(0);

    /// <summary><see cref="Changes"/> and <see cref="Aftermath"/>, for whoever needs only a part of them.</summary>
    public AppliedLog Log { get; } = new();

    /// <summary>
    /// Every change of a replica's visible value of a key, in the order in which it happened.
    /// </summary>
    public IReadOnlyList<Applied> Changes { get; private set; }

    /// <summary>
    /// The changes after the run, when the faults were healed and the surviving nodes were started from their disks.
    /// Empty if that was not needed.
    /// </summary>
    public IReadOnlyList<Applied> Aftermath { get; private set; } = [];

    /// <summary>Whether that was tried; a replica that has kept all that it showed adds nothing to it.</summary>
    public bool HasAftermath { get; private set; }

    /// <summary>
    /// Every version that a step of a transaction was given to read or to append to, in the order in which
    /// that happened; those of attempts that came to nothing, too.
    /// </summary>
    public IReadOnlyList<Observed> Observations => _observed;

    /// <summary>When replicas took writes back that they had acknowledged as primaries, and how
    /// many.</summary>
    public IReadOnlyList<(SimTime Time, int Writes)> RolledBack => _rolledBack;

    /// <summary>The writes that a surviving node still buffers at the end, and can flush to this store.</summary>
    public IReadOnlyList<int> Buffered { get; set; } = [];

    /// <summary>The write-behind buffers in front of this store, in the order in which they started.</summary>
    public IReadOnlyList<WriteBuffer> Buffers => _buffers;

    /// <summary>The number of copies of each key in a primary-backup store; 0 for every other protocol.</summary>
    public int PrimaryBackupCopies { get; set; }

    /// <summary>
    /// The replicas that hold a key, by node number; null where every replica holds every key.
    /// </summary>
    public Func<string, IReadOnlyList<int>>? HomesOf { get; set; }

    /// <summary>
    /// What the store's keys have before those that clients name, once a rebuilt copy has replaced the first; else
    /// empty.
    /// </summary>
    public string KeyPrefix
    {
        get;
        set => field = HasAftermath ? field : value;
    } = "";

    /// <summary>
    /// Records that a replica now shows a write's value for a key.
    /// </summary>
    /// <param name="time">Real time.</param>
    /// <param name="replica">The replica's node number.</param>
    /// <param name="key">The key.</param>
    /// <param name="write">The operation's index in the history, or <see cref="Applied.Nothing"/>.</param>
    /// <param name="replaced">
    /// The write that the replica showed before, or <see cref="Applied.Nothing"/>.
    /// </param>
    /// <param name="isAcceptance">
    /// True when the replica took the write on its way to being acknowledged, so that it really follows what
    /// it replaced; false when it came later by replication, repair or conflict resolution.
    /// </param>
    public void Apply(SimTime time, int replica, string key, int write, int replaced, bool isAcceptance) =>
        Log.Apply(time, replica, key, write, replaced, isAcceptance);

    /// <summary>The run is over: what changes from now on is its <see cref="Aftermath"/>, in which keys keep the homes
    /// and the prefix that they have now.</summary>
    public void EndRun()
    {
        Changes = Log.From(0, Changes.Count);
        Aftermath = Log.From(Changes.Count);
        HasAftermath = true;
        if (HomesOf is { } homesOf)
        {
            Dictionary<string, int[]> homes = Log.ShownAfter(Log.Count)
                .Select(shown => shown.Key)
                .Distinct()
                .ToDictionary(key => key, key => homesOf(key).ToArray(), StringComparer.Ordinal);
            HomesOf = key => homes.GetValueOrDefault(key) ?? homesOf(key);
        }
    }

    /// <summary>Records which version a step of a transaction was given.</summary>
    /// <param name="operation">The transaction's index in the history.</param>
    /// <param name="step">The step's place in the transaction, from 0.</param>
    /// <param name="write">
    /// The transaction whose version it is, which may be the reader itself or one that has not committed; or
    /// <see cref="Applied.Nothing"/>.
    /// </param>
    public void Observe(int operation, int step, int write)
    {
        if (!HasAftermath)
        {
            _observed.Add(new Observed(operation, step, write));
        }
    }

    /// <summary>Records that a replica took writes back that it had acknowledged.</summary>
    /// <param name="time">Real time.</param>
    /// <param name="writes">How many, at least 0.</param>
    public void RollBack(SimTime time, int writes)
    {
        if (!HasAftermath)
        {
            _rolledBack.Add((time, writes));
        }
    }

    /// <summary>Records that a replica rolled back writes that it had acknowledged.</summary>
    /// <param name="time">Real time.</param>
    /// <param name="writes">The operation numbers of the writes.</param>
    public void RollBack(SimTime time, IReadOnlyCollection<int> writes)
    {
        if (!HasAftermath)
        {
            _rolledBack.Add((time, writes.Count));
            _rolledBackWrites.UnionWith(writes);
        }
    }

    /// <summary>Adds the rollbacks that had not happened by the end of the load, dated at its last instant.</summary>
    /// <param name="last">The last instant of the load.</param>
    /// <param name="writes">Writes that were lost with a primary. Those already rolled back are skipped.</param>
    public void CompleteRollbacks(SimTime last, IEnumerable<int> writes)
    {
        for (int index = _rolledBack.Count - 1; index >= 0 && _rolledBack[index].Time >= last; index--)
        {
            _rolledBack[index] = (last, _rolledBack[index].Writes);
        }

        int count = writes.Count(_rolledBackWrites.Add);
        if (count > 0)
        {
            _rolledBack.Add((last, count));
        }
    }

    /// <summary>Adds to <see cref="Buffers"/>.</summary>
    public void AddBuffer(WriteBuffer buffer) => _buffers.Add(buffer);

    private sealed class ObservedList : ArchivedList<Observed>
    {
        protected override void Write(PackedWriter writer, ReadOnlySpan<Observed> elements)
        {
            int last = 0;
            foreach (Observed observed in elements)
            {
                writer.Number((long)observed.Operation - last);
                writer.Number(observed.Step);
                writer.Number((long)observed.Write - observed.Operation);
                last = observed.Operation;
            }
        }

        protected override void Read(PackedReader reader, Span<Observed> elements)
        {
            int operation = 0;
            foreach (ref Observed observed in elements)
            {
                operation = (int)(operation + reader.Number());
                observed = new Observed(operation, (int)reader.Number(), (int)(operation + reader.Number()));
            }
        }
    }
}

/// <summary>A step of a transaction was given a version. See <see cref="GroundTruth.Observe"/>.</summary>
public readonly record struct Observed(int Operation, int Step, int Write);

/// <summary>A replica's visible value of a key changed. See <see cref="GroundTruth.Apply"/>.</summary>
public readonly record struct Applied(
    SimTime Time,
    int Replica,
    string Key,
    int Write,
    int Replaced,
    bool IsAcceptance
)
{
    /// <summary>Stands for "no write": the key's initial state, or a replica that lost what it had.</summary>
    public const int Nothing = -1;
}
