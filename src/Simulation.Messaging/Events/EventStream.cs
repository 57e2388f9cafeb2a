using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Messaging.Events;

/// <summary>The events of one stream.</summary>
internal sealed class EventStream(string name, bool isSnapshot)
{
    private StoredEvent[] _events = new StoredEvent[4];
    private Value[] _payloads = new Value[4];
    private int _operationMin = int.MaxValue;
    private int _operationMax = int.MinValue;
    private StoredEvent _lastEvent;
    private long _sizeBytes;

    public string Name { get; } = name;

    /// <summary>Whether the stream holds snapshots of another stream.</summary>
    public bool IsSnapshot { get; } = isSnapshot;

    /// <summary>The number of events, which is the stream's version.</summary>
    public int Count { get; private set; }

    private int NextCapacity => Math.Max(32, Count * 2);

    /// <summary>The event at a zero-based index.</summary>
    public ref readonly StoredEvent this[int index] => ref _events[index];

    /// <summary>Returns the number of this stream's events before a global position.</summary>
    public int CountBefore(long position)
    {
        int low = _lastEvent.Position < position ? Count : 0;
        int high = Count;
        while (low < high)
        {
            int middle = low + (high - low) / 2;
            (low, high) = _events[middle].Position < position ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>
    /// Returns the index of an event among the first <c>count</c> events, or null if it is absent.
    /// </summary>
    /// <remarks>Commands arrive roughly in numerical order, so the backward search is short.</remarks>
    public int? IndexOf(EventId id, int count)
    {
        if (id.Operation < _operationMin || id.Operation > _operationMax)
        {
            return null;
        }

        for (int index = count - 1; index >= 0 && _events[index].OperationMax >= id.Operation; index--)
        {
            if (_events[index].Id == id)
            {
                return index;
            }
        }

        return null;
    }

    /// <summary>Returns the event at an index in the form in which it was appended.</summary>
    public NewEvent AsAppended(int index) =>
        new(_events[index].Id, _events[index].Kind, _payloads[index])
        {
            IsOfNewVersion = _events[index].IsOfNewVersion,
        };

    /// <summary>Returns the events in a half-open index range.</summary>
    public EventSlice Slice(int from, int end) =>
        new(_events, _payloads, from, end) { SizeBytes = BytesBefore(end) - BytesBefore(from) };

    /// <summary>Appends an event, which must not be a duplicate.</summary>
    public void Add(in NewEvent added, long position)
    {
        if (Count == _events.Length)
        {
            // Existing slices keep the old arrays.
            Array.Resize(ref _events, NextCapacity);
            Array.Resize(ref _payloads, NextCapacity);
        }

        StoredEvent last = _lastEvent;
        bool isFollowing = Count > 0 && added.Kind == EventKind.Added && last.Kind == EventKind.Added;
        _operationMin = Math.Min(_operationMin, added.Id.Operation);
        _operationMax = Math.Max(_operationMax, added.Id.Operation);
        Invariant.That(Count == 0 || position > last.Position);
        _payloads[Count] = added.Payload;
        _events[Count] = _lastEvent = new StoredEvent(
            added.Id,
            added.Kind,
            position,
            isFollowing ? last.Begin : Count,
            _sizeBytes
        )
        {
            IsOfNewVersion = added.IsOfNewVersion,
            OperationMax = _operationMax,
        };
        _sizeBytes += added.SizeBytes;
        Count++;
    }

    private long BytesBefore(int index) =>
        index == Count ? _sizeBytes
        : index == 0 ? 0
        : _events[index].BytesBefore;
}
