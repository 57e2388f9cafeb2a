using Simulation.Kernel;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// Records the invocations and completions of client operations during a run. A long history is archived page
/// by page, so memory use barely grows with the length of the run.
/// </summary>
internal sealed class HistoryRecorder(string name)
{
    /// <summary>The maximum number of operations at which the history is not archived.</summary>
    private const int MaxUnarchivedCount = 1 << 16;

    /// <summary>The initial capacity of the first page. Most short runs never fill a whole page.</summary>
    private const int InitialCapacity = 16;

    private const int PageLength = OperationArchive.PageLength;

    private readonly List<Page> _pages = [];
    private readonly Stack<OperationFields[]> _spareBuffers = new();
    private OperationArchive? _archive;
    private int _operationCount;
    private int _eventCount;

    /// <summary>
    /// Whether a long history is archived. Search-based checkers need all operations in memory anyway.
    /// </summary>
    public bool IsPacked { get; init; } = true;

    /// <summary>The allocator for lists in arguments and results.</summary>
    public ListSlab Lists { get; } = new();

    /// <summary>
    /// Records an invocation and returns the operation's index, which identifies it in this history.
    /// </summary>
    public int Invoke(int process, string function, string? key, Value argument, SimTime now)
    {
        Page page = GetWritablePage();
        page.Recorded![_operationCount % PageLength]
            .Begin(process, function, key, argument, now, _eventCount++);
        page.OpenCount++;
        _operationCount++;
        if (IsPacked && _operationCount > MaxUnarchivedCount && _archive is null)
        {
            _archive = new OperationArchive();
            for (int number = 0; number < _pages.Count; number++)
            {
                SealIfComplete(number);
            }

            _spareBuffers.Clear();
        }

        return _operationCount - 1;
    }

    /// <summary>Moves an open operation to another logical process, which must have been idle meanwhile.</summary>
    internal void Reassign(int index, int process) =>
        _pages[index / PageLength].Recorded![index % PageLength].Process = process;

    /// <summary>Sets the <see cref="Operation.Session"/> of an open operation.</summary>
    public void SetSession(int index, int session)
    {
        ref OperationFields open = ref _pages[index / PageLength].Recorded![index % PageLength];
        open.Session = session == open.Process ? null : session;
    }

    /// <summary>Records an operation's completion. Call it at most once per operation.</summary>
    public void Complete(int index, Outcome outcome, Value result, SimTime now, string? error = null)
    {
        Page page = _pages[index / PageLength];
        Invariant.That(page.OpenCount > 0 && index < _operationCount);
        ref OperationFields open = ref page.Recorded![index % PageLength];
        Invariant.That(open.Completed is null);
        open.Outcome = outcome;
        open.Result = result;
        open.Error = error;
        open.Completed = now;
        open.CompletedOrder = _eventCount++;
        page.OpenCount--;
        if (!IsPacked || _archive is not null)
        {
            SealIfComplete(index / PageLength);
        }
    }

    /// <summary>
    /// Returns a snapshot of the operations invoked from <paramref name="start"/> up to, but excluding,
    /// <paramref name="end"/>. Costs a binary search plus the number of operations returned.
    /// </summary>
    public History ToHistory(SimTime start, SimTime end)
    {
        var all = new History(name, new PagedList<Operation>(_operationCount, PageLength, SnapshotPage));
        return new History(name, [.. all.InvokedIn(start, end)]);
    }

    /// <summary>Returns a snapshot of the history. Operations without a completion remain open.</summary>
    public History ToHistory()
    {
        if (_archive is { } archive)
        {
            // Copy the pages that are not archived yet, because they can still change.
            Operation[]?[] rest =
            [
                .. _pages.Select((_, number) => archive.HasPage(number) ? null : SnapshotPage(number)),
            ];
            return new History(name, new PackedOperations(archive, rest));
        }

        var all = new Operation[_operationCount];
        for (int number = 0; number < _pages.Count; number++)
        {
            SnapshotPage(number).CopyTo(all, number * PageLength);
        }

        return new History(name, all);
    }

    /// <summary>Returns a snapshot of a page's operations.</summary>
    private Operation[] SnapshotPage(int number)
    {
        if (_pages[number].Recorded is not { } recorded)
        {
            return _pages[number].Completed ?? _archive!.Unpack(number);
        }

        int first = number * PageLength;
        var operations = new Operation[Math.Min(PageLength, _operationCount - first)];
        for (int index = 0; index < operations.Length; index++)
        {
            operations[index] = recorded[index].ToOperation(first + index);
        }

        return operations;
    }

    private Page GetWritablePage()
    {
        if (_operationCount % PageLength == 0)
        {
            OperationFields[] buffer = _spareBuffers.TryPop(out OperationFields[]? spare)
                ? spare
                : new OperationFields[_operationCount == 0 ? InitialCapacity : PageLength];
            _pages.Add(new Page { Recorded = buffer });
        }
        else if (_operationCount == _pages[0].Recorded?.Length)
        {
            Array.Resize(ref _pages[0].Recorded, 2 * _operationCount);
        }

        return _pages[^1];
    }

    /// <summary>
    /// Seals a page once it is full and all of its operations have completed. The page is archived, or its
    /// operation objects are allocated together, which speeds up garbage collection and checking.
    /// </summary>
    private void SealIfComplete(int number)
    {
        Page page = _pages[number];
        if (page.OpenCount > 0 || (number + 1) * PageLength > _operationCount)
        {
            return;
        }

        _archive?.Add(number, page.Recorded);
        page.Completed = _archive is null ? SnapshotPage(number) : null;
        _spareBuffers.Push(page.Recorded!);
        page.Recorded = null;
    }

    /// <summary>
    /// A page of consecutively invoked operations. Both arrays are null once the page is archived.
    /// </summary>
    private sealed class Page
    {
        public OperationFields[]? Recorded;
        public Operation[]? Completed;
        public int OpenCount;
    }
}
