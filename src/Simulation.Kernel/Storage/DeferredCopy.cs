using Simulation.Kernel.Archives;

namespace Simulation.Kernel.Storage;

/// <summary>
/// A copy of records of a file that is made only when somebody looks at it, or the file is about to lose them: a file
/// that just grows is kept once.
/// </summary>
/// <param name="recordAt">Reads the file.</param>
internal sealed class DeferredCopy<T>(Func<long, T> recordAt)
{
    private readonly SpillingList<T> _copied = new();
    private long _deferredFrom;
    private int _deferredCount;

    /// <summary>How many records it has, copied or not.</summary>
    public int Count => _copied.Count + _deferredCount;

    /// <summary>Whether the file still has all of them.</summary>
    public bool IsDeferred => _copied.Count == 0;

    /// <summary>All of them, copied.</summary>
    public SpillingList<T> Records
    {
        get
        {
            Complete();
            return _copied;
        }
    }

    /// <summary>Adds the records that the file has from a position on, which follows those added before.</summary>
    public void Add(long from, int count)
    {
        Invariant.That(_deferredCount == 0 || from == _deferredFrom + _deferredCount);
        _deferredFrom = from - _deferredCount;
        _deferredCount += count;
    }

    /// <summary>Copies what is not copied yet.</summary>
    public void Complete()
    {
        for (; _deferredCount > 0; _deferredCount--)
        {
            _copied.Add(recordAt(_deferredFrom++));
        }
    }

    /// <summary>Forgets all.</summary>
    public void Clear()
    {
        _deferredCount = 0;
        _copied.KeepFirst(0);
    }
}
