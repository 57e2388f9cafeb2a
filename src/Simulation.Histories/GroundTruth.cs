using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// What only the lab can know: which replica held which write when. For white-box judgements; a black-box
/// checker never sees it.
/// </summary>
public sealed class GroundTruth
{
    private readonly AppliedList _applied = new();
    private readonly AppliedList _aftermath = new();
    private readonly ObservedList _observed = new();
    private readonly List<(SimTime Time, int Writes)> _rolledBack = [];

    /// <summary>
    /// Every change of a replica's visible value of a key, in the order in which it happened.
    /// </summary>
    public IReadOnlyList<Applied> Changes => _applied;

    /// <summary>
    /// What changed after the run, when nodes that were down at its end were started again from their disks; empty
    /// where that was not tried.
    /// </summary>
    public IReadOnlyList<Applied> Aftermath => _aftermath;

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

    /// <summary>
    /// Tells for a replica the last writes of a log that it holds now, of which it does not know whether they count. It
    /// keeps those that were accepted, whatever it shows.
    /// </summary>
    public IList<(int Replica, Func<IEnumerable<int>> Writes)> Tails { get; } = [];

    /// <summary>
    /// The replicas that hold a key, by node number; null where every replica holds every key.
    /// </summary>
    public Func<string, IReadOnlyList<int>>? HomesOf { get; set; }

    /// <summary>
    /// What the store's keys have before those that clients name, once a rebuilt copy has replaced the first; else
    /// empty.
    /// </summary>
    public string KeyPrefix { get; set; } = "";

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
        (HasAftermath ? _aftermath : _applied).Add(
            new Applied(time, replica, key, write, replaced, isAcceptance)
        );

    /// <summary>The run is over: what changes from now on is its <see cref="Aftermath"/>.</summary>
    public void EndRun() => HasAftermath = true;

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

    private sealed class AppliedList : ArchivedList<Applied>
    {
        private readonly PackedValues _keys = new();

        protected override void Write(PackedWriter writer, in Applied before, in Applied element)
        {
            writer.Number(element.Time.Nanoseconds - before.Time.Nanoseconds);
            writer.Number(2L * element.Replica + (element.IsAcceptance ? 1 : 0));
            _keys.WriteName(writer, element.Key);
            writer.Number((long)element.Write - before.Write);
            writer.Number((long)element.Replaced - element.Write);
        }

        protected override Applied Read(ref PackedReader reader, in Applied before)
        {
            var time = new SimTime(before.Time.Nanoseconds + reader.Number());
            long replica = reader.Number();
            string key = _keys.ReadName(ref reader)!;
            int write = (int)(before.Write + reader.Number());
            int replaced = (int)(write + reader.Number());
            return new Applied(time, (int)(replica >> 1), key, write, replaced, (replica & 1) == 1);
        }
    }

    private sealed class ObservedList : ArchivedList<Observed>
    {
        protected override void Write(PackedWriter writer, in Observed before, in Observed element)
        {
            writer.Number((long)element.Operation - before.Operation);
            writer.Number(element.Step);
            writer.Number((long)element.Write - element.Operation);
        }

        protected override Observed Read(ref PackedReader reader, in Observed before)
        {
            int operation = (int)(before.Operation + reader.Number());
            int step = (int)reader.Number();
            return new Observed(operation, step, (int)(operation + reader.Number()));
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
