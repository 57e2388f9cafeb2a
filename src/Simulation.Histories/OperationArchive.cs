using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// Packs the operations of a long history, a page at a time, and makes them anew when somebody asks for them. They may
/// be asked for by several threads once none is added any more.
/// </summary>
internal sealed class OperationArchive
{
    /// <summary>How many operations a page has.</summary>
    public const int PageLength = 512;

    private readonly Archive _archive = new();
    private readonly PackedWriter _writer = new();
    private readonly PackedWriter _page = new();
    private readonly PackedValues _values = new();
    private readonly List<ArchivedBytes?> _pages = [];

    /// <summary>Whether a page is there.</summary>
    public bool Has(int page) => page < _pages.Count && _pages[page] is not null;

    /// <summary>Packs the operations of a page, which have all ended.</summary>
    public void Add(int page, ReadOnlySpan<Recorded> operations)
    {
        while (_pages.Count <= page)
        {
            _pages.Add(null);
        }

        long time = operations[0].Invoked.Nanoseconds;
        int order = operations[0].InvokedOrder;
        _page.Clear();
        _page.Number(time);
        _page.Number(order);
        foreach (ref readonly Recorded operation in operations)
        {
            // Process and length come first, so that a reader can skip the operations of other processes.
            _writer.Clear();
            Write(in operation, time, order);
            _page.Number(operation.Process);
            _page.Bytes(_writer.Written);
        }

        _pages[page] = _archive.Add(_page.Written);
    }

    /// <summary>False where no operation has a function.</summary>
    public bool MayHave(string function) => _values.MayHaveName(function);

    /// <summary>How many operations of a page are those of some processes; null stands for all.</summary>
    public int Count(int page, bool[]? processes) =>
        processes is null ? PageLength : Read(page, processes, into: null);

    /// <summary>Makes the operations of a page anew, those of some processes or of all.</summary>
    public Operation[] Unpack(int page, bool[]? processes = null)
    {
        var operations = new Operation[PageLength];
        int count = Read(page, processes, operations);
        Array.Resize(ref operations, count);
        return operations;
    }

    private int Read(int page, bool[]? processes, Operation[]? into)
    {
        var reader = new PackedReader(_pages[page]!.Value.Read());
        long time = reader.Number();
        int order = (int)reader.Number();
        int count = 0;
        for (int index = page * PageLength; index < (page + 1) * PageLength; index++)
        {
            int process = (int)reader.Number();
            if (into is null || processes?[process] == false)
            {
                _ = reader.Bytes();
            }
            else
            {
                // Read where they stand: the last bytes of a span take longer.
                _ = reader.Count();
                into[count] = Read(ref reader, index, process, time, order);
            }

            count += processes?[process] == false ? 0 : 1;
        }

        return count;
    }

    private void Write(ref readonly Recorded operation, long time, int order)
    {
        _writer.Count((ulong)operation.Outcome);
        _values.WriteName(_writer, operation.Function);
        _values.WriteName(_writer, operation.Key);
        _values.WriteName(_writer, operation.Error);
        _values.Write(_writer, operation.Argument);
        _values.Write(_writer, operation.Result);
        _writer.Number(unchecked(operation.Invoked.Nanoseconds - time));
        _writer.Number((long)operation.InvokedOrder - order);
        _writer.Number(unchecked(operation.Completed!.Value.Nanoseconds - operation.Invoked.Nanoseconds));
        _writer.Number((long)operation.CompletedOrder - operation.InvokedOrder);
    }

    private Operation Read(ref PackedReader reader, int index, int process, long time, int order)
    {
        var outcome = (Outcome)reader.Count();
        string function = _values.ReadName(ref reader)!;
        string? key = _values.ReadName(ref reader);
        string? error = _values.ReadName(ref reader);
        Value argument = _values.Read(ref reader);
        Value result = _values.Read(ref reader);
        var invoked = new SimTime(unchecked(time + reader.Number()));
        int invokedOrder = (int)(order + reader.Number());
        var completed = new SimTime(unchecked(invoked.Nanoseconds + reader.Number()));
        int completedOrder = (int)(invokedOrder + reader.Number());
        return new Operation
        {
            Index = index,
            Process = process,
            Function = function,
            Key = key,
            Error = error,
            Argument = argument,
            Result = result,
            Outcome = outcome,
            Invoked = invoked,
            InvokedOrder = invokedOrder,
            Completed = completed,
            CompletedOrder = outcome == Outcome.Lost ? int.MaxValue : completedOrder,
        };
    }
}
