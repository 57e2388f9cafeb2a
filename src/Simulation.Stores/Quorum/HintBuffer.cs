using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Keeps new hints in memory until a periodic flush writes them to disk. A crash loses them.</summary>
/// <remarks>Source: Cassandra's HintsBuffer, and the flush task in HintsService.</remarks>
internal sealed class HintBuffer
{
    private readonly IProcessContext _context;
    private readonly SimDuration _period;
    private readonly Action<IReadOnlyList<Hint>> _write;
    private readonly ProcessTimer _timer;
    private readonly List<Hint> _hints = [];
    private readonly Dictionary<int, SimTime> _oldestByOwner = [];

    /// <summary>The monotonic time of one flush. The timer is set only while there are hints.</summary>
    private readonly SimTime _firstFlushAt;

    /// <summary>Starts with an empty buffer.</summary>
    /// <param name="firstFlushAt">A monotonic time within one period from now.</param>
    /// <param name="write">Stores hints, which have no IDs yet.</param>
    public HintBuffer(
        IProcessContext context,
        SimDuration period,
        SimTime firstFlushAt,
        Action<IReadOnlyList<Hint>> write
    )
    {
        (_context, _period, _firstFlushAt, _write) = (context, period, firstFlushAt, write);
        _timer = context.CreateTimer("flush-hints", Flush);
    }

    public int Count => _hints.Count;

    public void Add(int owner, StoredVersion stored)
    {
        if (_hints.Count == 0)
        {
            long sinceFlush =
                (_context.Monotonic + _period - _firstFlushAt).Nanoseconds % _period.Nanoseconds;
            _timer.Set(_period - new SimDuration(sinceFlush));
        }

        _hints.Add(new Hint(Id: 0, owner, stored) { StoredAt = _context.Now });
        _oldestByOwner.TryAdd(owner, _context.Now);
    }

    /// <summary>Returns whether a buffered hint for an owner is older than an age.</summary>
    public bool HasHintOlderThan(int owner, SimDuration age) =>
        _oldestByOwner.TryGetValue(owner, out SimTime oldest) && _context.Now - oldest > age;

    public void Flush()
    {
        if (_hints.Count > 0)
        {
            _timer.Cancel();
            _write(_hints);
            _hints.Clear();
            _oldestByOwner.Clear();
        }
    }
}
