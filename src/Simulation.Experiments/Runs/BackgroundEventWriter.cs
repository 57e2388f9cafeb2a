using System.Runtime.ExceptionServices;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Traces;

namespace Simulation.Experiments.Runs;

/// <summary>
/// Writes a run's event log, on a background thread while a core is idle and on the run's thread otherwise.
/// The file is the same either way.
/// </summary>
internal sealed class BackgroundEventWriter : ITraceSink, IDisposable
{
    /// <summary>The number of records between checks for an idle core.</summary>
    private const int BatchLength = 1_024;

    /// <summary>The limit on queued batches. More would only keep old messages in memory.</summary>
    private const int QueuedBatchesMax = 4;

    /// <summary>Few logs compress better than this, so it turns a limit on bytes into one on records.</summary>
    private const int RecordBytesMin = 4;

    private readonly EventsJsonl _file;
    private readonly Func<bool> _hasIdleCore;
    private readonly object _monitor = new();
    private readonly Queue<TraceEntry[]> _queuedBatches = new();
    private readonly Stack<TraceEntry[]> _freeBatches = new();
    private Thread? _thread;
    private TraceEntry[]? _batch;
    private int _entryCount;
    private ExceptionDispatchInfo? _formatError;
    private bool _isBusy;
    private bool _isClosed;
    private volatile bool _isCut;
    private long _writtenCount;

    /// <summary>Creates the file.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public BackgroundEventWriter(string path, Func<bool> hasIdleCore)
    {
        _file = new EventsJsonl(path);
        _hasIdleCore = hasIdleCore;
        BeginBatch();
    }

    /// <summary>The first write error, or null. The value is final only after disposal.</summary>
    public IOException? Failure { get; private set; }

    /// <summary>The compressed size at which the log ends. It ends at the same record on any thread.</summary>
    public long BytesMax { get; init; } = long.MaxValue;

    /// <summary>The number of records at which the log ends.</summary>
    public long RecordsMax => BytesMax / RecordBytesMin;

    /// <summary>Whether the log has ended at its limit. The value is final only after disposal.</summary>
    public bool IsCut => _isCut;

    /// <summary>Whether the file has no record. The value is final only after disposal.</summary>
    public bool IsEmpty => _writtenCount == 0;

    /// <inheritdoc/>
    public bool Accepts(SimTime time, TraceKind kind) => !_isCut;

    /// <inheritdoc/>
    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail) =>
        Add(new TraceEntry(time, kind, source, target, detail, null));

    /// <inheritdoc/>
    public void WriteOperation(SimTime time, string client, int operation, string detail) =>
        Add(TraceEntry.OfOperation(time, client, operation, detail));

    /// <inheritdoc/>
    public void WriteMessage(
        SimTime time,
        TraceKind kind,
        string source,
        string target,
        object message,
        string? reason
    ) => Add(new TraceEntry(time, kind, source, target, message, reason));

    /// <summary>Flushes and closes the file. Rethrows any exception from formatting a record.</summary>
    public void Dispose()
    {
        SubmitBatch();
        lock (_monitor)
        {
            _isClosed = true;
            Monitor.PulseAll(_monitor);
        }

        _thread?.Join();
        try
        {
            _file.Dispose();
        }
        catch (IOException failure)
        {
            Failure ??= failure;
        }

        _formatError?.Throw();
    }

    private void Add(in TraceEntry one)
    {
        if (_isCut)
        {
            return;
        }

        if (_batch is { } batch)
        {
            batch[_entryCount] = one;
        }
        else
        {
            WriteToFile(one);
        }

        if (++_entryCount == BatchLength)
        {
            SubmitBatch();
            BeginBatch();
        }
    }

    /// <summary>
    /// Starts a batch for the background thread if a core is idle. Otherwise waits for that thread to drain.
    /// </summary>
    private void BeginBatch()
    {
        _entryCount = 0;
        if (_hasIdleCore())
        {
            if (_thread is null)
            {
                _thread = new Thread(RunWriterLoop) { IsBackground = true, Name = "events" };
                _thread.Start();
            }

            lock (_monitor)
            {
                _batch = _freeBatches.TryPop(out TraceEntry[]? free) ? free : new TraceEntry[BatchLength];
            }
        }
        else if (_thread is not null)
        {
            lock (_monitor)
            {
                while (_isBusy || _queuedBatches.Count > 0)
                {
                    Monitor.Wait(_monitor);
                }
            }
        }
    }

    private void SubmitBatch()
    {
        if (_batch is not { } batch)
        {
            return;
        }

        _batch = null;
        lock (_monitor)
        {
            while (_queuedBatches.Count == QueuedBatchesMax)
            {
                Monitor.Wait(_monitor);
            }

            _queuedBatches.Enqueue(batch);
            Monitor.PulseAll(_monitor);
        }
    }

    private void RunWriterLoop()
    {
        while (TakeNextBatch() is { } batch)
        {
            try
            {
                WriteToFile(batch);
            }
            catch (Exception defect)
            {
                // Dispose rethrows this on the run's thread.
                _formatError ??= ExceptionDispatchInfo.Capture(defect);
            }

            Array.Clear(batch);
            lock (_monitor)
            {
                _freeBatches.Push(batch);
                _isBusy = false;
                Monitor.PulseAll(_monitor);
            }
        }
    }

    private TraceEntry[]? TakeNextBatch()
    {
        lock (_monitor)
        {
            while (_queuedBatches.Count == 0 && !_isClosed)
            {
                Monitor.Wait(_monitor);
            }

            _isBusy = _queuedBatches.TryDequeue(out TraceEntry[]? batch);
            Monitor.PulseAll(_monitor);
            return batch;
        }
    }

    private void WriteToFile(TraceEntry[] batch)
    {
        foreach (ref readonly TraceEntry one in batch.AsSpan())
        {
            if (one.Content is null || _formatError is not null)
            {
                return;
            }

            WriteToFile(one);
        }
    }

    /// <summary>Writes a record, unless the log is full or an earlier write failed.</summary>
    private void WriteToFile(in TraceEntry one)
    {
        _isCut = _isCut || _writtenCount == RecordsMax || _file.CompressedBytes >= BytesMax;
        if (_isCut || Failure is not null)
        {
            return;
        }

        try
        {
            _file.Write(one);
            _writtenCount++;
        }
        catch (IOException failure)
        {
            // The run continues without an event log, and the error is reported at its end.
            Failure = failure;
        }
    }
}
