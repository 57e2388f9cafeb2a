using System.Security.Cryptography;
using Simulation.Reports;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Starting;

/// <summary>A run, a table or a search that a page asks for.</summary>
/// <param name="Title">A phrase such as <c>the run of shop.yaml</c>.</param>
/// <param name="Input">A string that is equal for orders that would do the same.</param>
internal sealed record WorkOrder(
    string Title,
    string Input,
    Func<Action<RunProgress>, CancellationToken, Task<FinishedRun>> RunAsync
)
{
    /// <summary>Whether it uses the process for searches, of which there is one.</summary>
    public bool IsSearch { get; init; }

    /// <summary>The player that shows the result of a search, or null.</summary>
    public string? Page { get; init; }

    /// <summary>What that page needs to show the result, as JSON, or null.</summary>
    public string? Context { get; init; }
}

/// <summary>The work that pages have started. It outlives them, so that any page can show and stop it.</summary>
internal sealed class WorkList(Action<string> logError) : IAsyncDisposable
{
    public const int UnfinishedMax = 10;

    /// <summary>The limit is low because each run may use all cores.</summary>
    private const int ConcurrentRunsMax = 2;
    private const int HistoryMax = 50;

    private readonly Lock _lock = new();
    private readonly List<Work> _all = [];
    private readonly SemaphoreSlim _runSlots = new(ConcurrentRunsMax);
    private readonly SemaphoreSlim _searchSlot = new(1);
    private bool _isClosed;

    /// <summary>The recent work, oldest first.</summary>
    public Work[] All
    {
        get
        {
            lock (_lock)
            {
                return [.. _all];
            }
        }
    }

    /// <summary>Queues an order, unless the same is unfinished. Returns null if the list is full.</summary>
    public Work? Start(WorkOrder order)
    {
        lock (_lock)
        {
            if (_all.Find(one => one.IsWanted && one.Order.Input == order.Input) is { } same)
            {
                return same;
            }

            if (_isClosed || _all.Count(one => one.Result is null) >= UnfinishedMax)
            {
                return null;
            }

            if (_all.Count >= HistoryMax)
            {
                _all.Remove(_all.First(one => one.Result is not null));
            }

            _all.Add(new(order, order.IsSearch ? _searchSlot : _runSlots, logError));
            return _all[^1];
        }
    }

    /// <summary>Returns the fields that <c>requests.js</c> describes, without the long ones.</summary>
    public JsonMap Describe(Work work)
    {
        string[] ahead =
        [
            .. from other in All
            where other is { IsRunning: true, Result: null } && other.Order.IsSearch == work.Order.IsSearch
            select other.Order.Title,
        ];
        string? AddressOf(string view) =>
            work.Result?.Folder is { } folder ? $"/runs/{SafeFolder.KeyOf(folder)}/{view}" : null;
        string? shown = work.Result switch
        {
            { Table: not null } => $"/new/run/{work.Id}/table",
            { Search: not null } => $"{work.Order.Page}?search={work.Id}",
            _ => AddressOf("play"),
        };
        return new JsonMap()
            .With("exit", work.Result?.Exit)
            .With("id", work.Id)
            .With("percent", work.Progress.Percent)
            .With("play", shown)
            .With("report", AddressOf("report"))
            .With("step", AddressOf("step"))
            .With("title", work.Order.Title)
            .With(
                "words",
                work.IsRunning || ahead is [] ? work.Progress.Words : $"waits for {Prose.List(ahead)}"
            );
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _isClosed = true;
        }

        Array.ForEach(All, one => one.Stop());
        await Task.WhenAll(All.Select(one => one.Completion)).ConfigureAwait(false);
        Array.ForEach(All, one => one.Dispose());
        _runSlots.Dispose();
        _searchSlot.Dispose();
    }
}

/// <summary>An order that waits, runs or has finished.</summary>
internal sealed class Work : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private volatile RunProgress _progress = new(0, "starting");
    private volatile FinishedRun? _result;
    private volatile bool _isRunning;

    public Work(WorkOrder order, SemaphoreSlim slots, Action<string> logError)
    {
        Order = order;
        Completion = RunAsync(slots, logError);
    }

    /// <summary>Random, so that a page never mistakes the work of a restarted server for its own.</summary>
    public string Id { get; } = RandomNumberGenerator.GetHexString(12, lowercase: true);

    public WorkOrder Order { get; }

    public RunProgress Progress => _progress;

    /// <summary>The outcome, or null until the work has ended.</summary>
    public FinishedRun? Result => _result;

    /// <summary>Whether it has stopped waiting for other work.</summary>
    public bool IsRunning => _isRunning;

    public bool IsWanted => _result is null && !_stop.IsCancellationRequested;

    /// <summary>Completes when the work ends. Never faults.</summary>
    public Task Completion { get; }

    public void Stop() => _stop.Cancel();

    /// <inheritdoc/>
    public void Dispose() => _stop.Dispose();

    private async Task RunAsync(SemaphoreSlim slots, Action<string> logError)
    {
        try
        {
            await slots.WaitAsync(_stop.Token).ConfigureAwait(false);
            _isRunning = true;
            _result = await Task.Run(() => Order.RunAsync(progress => _progress = progress, _stop.Token))
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            _result = new((int)ExitCode.Interrupted, null, "It was stopped. No results were saved.");
        }
        catch (Exception failure)
        {
            logError($"a scenario could not be run: {failure.Message.ReplaceLineEndings(" ")}");
            _result = new(
                (int)ExitCode.LabBug,
                null,
                "The scenario could not be run. See the terminal of 'simlab serve' for details."
            );
        }
        finally
        {
            if (_isRunning)
            {
                slots.Release();
            }
        }
    }
}
