using Simulation.Kernel;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// Writes down what clients ask and are told while a run goes on. A long history is packed page by page, so that a run
/// of hours needs hardly more memory than one of minutes.
/// </summary>
public sealed class HistoryRecorder(string name)
{
    /// <summary>A history of no more operations than this stays as it is.</summary>
    private const int ShortMax = 1 << 16;

    /// <summary>Only the first page grows, and few histories of short runs fill it.</summary>
    private const int SmallestLength = 16;

    private const int PageLength = OperationArchive.PageLength;

    private readonly List<Page> _pages = [];
    private readonly Stack<Recorded[]> _spare = new();
    private OperationArchive? _archive;
    private int _count;
    private int _events;

    /// <summary>
    /// Whether a long history is packed. Checkers that search need all operations in memory in the end.
    /// </summary>
    public bool IsPacked { get; init; } = true;

    /// <summary>Makes lists for arguments and results.</summary>
    public ListSlab Lists { get; } = new();

    /// <summary>
    /// Records an invocation and returns the operation's index, its identity in this history.
    /// </summary>
    public int Invoke(int process, string function, string? key, Value argument, SimTime now)
    {
        Page page = PageWithRoom();
        page.Recorded![_count % PageLength].Begin(process, function, key, argument, now, _events++);
        page.OpenCount++;
        _count++;
        if (IsPacked && _count > ShortMax && _archive is null)
        {
            _archive = new OperationArchive();
            for (int number = 0; number < _pages.Count; number++)
            {
                CloseIfOver(number);
            }

            _spare.Clear();
        }

        return _count - 1;
    }

    /// <summary>Records what the client was told; at most once an operation.</summary>
    public void Complete(int index, Outcome outcome, Value result, SimTime now, string? error = null)
    {
        Page page = _pages[index / PageLength];
        Invariant.That(page.OpenCount > 0 && index < _count);
        ref Recorded open = ref page.Recorded![index % PageLength];
        Invariant.That(open.Completed is null);
        open.Outcome = outcome;
        open.Result = result;
        open.Error = error;
        open.Completed = now;
        open.CompletedOrder = _events++;
        page.OpenCount--;
        if (!IsPacked || _archive is not null)
        {
            CloseIfOver(index / PageLength);
        }
    }

    /// <summary>
    /// The operations invoked in a stretch of time, its end excluded, as they stand now; the time is that of
    /// finding the first one and of what there is.
    /// </summary>
    public History ToHistory(SimTime start, SimTime end)
    {
        var all = new History(name, new PagedList<Operation>(_count, PageLength, OperationsOn));
        return new History(name, [.. all.InvokedIn(start, end)]);
    }

    /// <summary>The history so far; operations without a completion stay open.</summary>
    public History ToHistory()
    {
        if (_archive is { } archive)
        {
            // What is not archived yet may still change here, but not in what is handed out.
            Operation[]?[] rest =
            [
                .. _pages.Select((_, number) => archive.Has(number) ? null : OperationsOn(number)),
            ];
            return new History(name, new PackedOperations(archive, rest));
        }

        var all = new Operation[_count];
        for (int number = 0; number < _pages.Count; number++)
        {
            OperationsOn(number).CopyTo(all, number * PageLength);
        }

        return new History(name, all);
    }

    /// <summary>The operations of a page as they stand now.</summary>
    private Operation[] OperationsOn(int number)
    {
        if (_pages[number].Recorded is not { } recorded)
        {
            return _pages[number].Ended ?? _archive!.Unpack(number);
        }

        int first = number * PageLength;
        var operations = new Operation[Math.Min(PageLength, _count - first)];
        for (int place = 0; place < operations.Length; place++)
        {
            operations[place] = recorded[place].ToOperation(first + place);
        }

        return operations;
    }

    private Page PageWithRoom()
    {
        if (_count % PageLength == 0)
        {
            Recorded[] room = _spare.TryPop(out Recorded[]? spare)
                ? spare
                : new Recorded[_count == 0 ? SmallestLength : PageLength];
            _pages.Add(new Page { Recorded = room });
        }
        else if (_count == _pages[0].Recorded?.Length)
        {
            Array.Resize(ref _pages[0].Recorded, 2 * _count);
        }

        return _pages[^1];
    }

    /// <summary>
    /// Once a page is full and all of its operations have ended, packs them, or makes them all at once: side by side in
    /// memory, they are faster to collect and to judge.
    /// </summary>
    private void CloseIfOver(int number)
    {
        Page page = _pages[number];
        if (page.OpenCount > 0 || (number + 1) * PageLength > _count)
        {
            return;
        }

        _archive?.Add(number, page.Recorded);
        page.Ended = _archive is null ? OperationsOn(number) : null;
        _spare.Push(page.Recorded!);
        page.Recorded = null;
    }

    /// <summary>Operations that were invoked one after the other; it has neither kind once they are packed.</summary>
    private sealed class Page
    {
        public Recorded[]? Recorded;
        public Operation[]? Ended;
        public int OpenCount;
    }
}
