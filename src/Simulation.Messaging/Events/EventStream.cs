using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Events;

/// <summary>The events of one stream.</summary>
internal sealed class EventStream(string name, bool isSnapshot)
{
    private StoredEvent[] _events = new StoredEvent[4];
    private Value[] _payloads = new Value[4];
    private int _operationMin = int.MaxValue;
    private int _operationMax = int.MinValue;
    private StoredEvent _last;
    private long _sizeBytes;

    /// <summary>What it is called.</summary>
    public string Name { get; } = name;

    /// <summary>Whether it says what another stream came to.</summary>
    public bool IsSnapshot { get; } = isSnapshot;

    /// <summary>How many events it has: its version.</summary>
    public int Count { get; private set; }

    private int Grown => Math.Max(32, Count * 2);

    /// <summary>The event at a place, from 0.</summary>
    public ref readonly StoredEvent this[int place] => ref _events[place];

    /// <summary>How many of its events stand before a position in the order of all.</summary>
    public int CountBefore(long position)
    {
        int low = _last.Position < position ? Count : 0;
        int high = Count;
        while (low < high)
        {
            int middle = low + (high - low) / 2;
            (low, high) = _events[middle].Position < position ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>Where an event is among the first so many; null when it is not there.</summary>
    /// <remarks>Commands come roughly in the order of their numbers, so that the search is short.</remarks>
    public int? PlaceOf(EventId id, int count)
    {
        if (id.Operation < _operationMin || id.Operation > _operationMax)
        {
            return null;
        }

        for (int place = count - 1; place >= 0 && _events[place].OperationMax >= id.Operation; place--)
        {
            if (_events[place].Id == id)
            {
                return place;
            }
        }

        return null;
    }

    /// <summary>The event at a place, as it was appended.</summary>
    public NewEvent AsAppended(int place) =>
        new(_events[place].Id, _events[place].Kind, _payloads[place])
        {
            IsOfNewVersion = _events[place].IsOfNewVersion,
        };

    /// <summary>The events from one on, up to and without another.</summary>
    public EventSlice Slice(int from, int end) =>
        new(_events, _payloads, from, end) { SizeBytes = BytesBefore(end) - BytesBefore(from) };

    /// <summary>Adds an event that is not there.</summary>
    public void Add(in NewEvent added, long position)
    {
        if (Count == _events.Length)
        {
            // Slices keep the arrays that they have.
            Array.Resize(ref _events, Grown);
            Array.Resize(ref _payloads, Grown);
        }

        StoredEvent last = _last;
        bool isFollowing = Count > 0 && added.Kind == EventKind.Added && last.Kind == EventKind.Added;
        _operationMin = Math.Min(_operationMin, added.Id.Operation);
        _operationMax = Math.Max(_operationMax, added.Id.Operation);
        Invariant.That(Count == 0 || position > last.Position);
        _payloads[Count] = added.Payload;
        _events[Count] = _last = new StoredEvent(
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

    private long BytesBefore(int place) =>
        place == Count ? _sizeBytes
        : place == 0 ? 0
        : _events[place].BytesBefore;
}
