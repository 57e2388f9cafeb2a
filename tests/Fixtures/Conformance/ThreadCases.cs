using System.Collections.Concurrent;
using System.Diagnostics;
using System.Threading.Channels;
using static Conformance.Outcome;

namespace Conformance;

/// <summary>The ways in which .NET code blocks and waits. No result depends on the speed of the machine.</summary>
internal static class ThreadCases
{
    public static string SyncOverAsync() =>
        Join(Task.Run(() => Task.Run(() => Task.Delay(10).ContinueWith(_ => 7).Result).Result).Result);

    public static string SleepInsideLocks()
    {
        (object monitor, Lock gate, int first, int second) = (new object(), new Lock(), 0, 0);
        RunThreads(4, () =>
        {
            lock (monitor)
            {
                first = AfterSleep(first + 1);
            }

            lock (gate)
            {
                second = AfterSleep(second + 1);
            }
        });
        return Join(first, second);
    }

    public static string OtherLocks()
    {
        using var mutex = new Mutex();
        using var semaphore = new Semaphore(1, 1);
        using var slim = new SemaphoreSlim(1);
        using var readerWriter = new ReaderWriterLockSlim();
        return Join(
            CountUnder(() => mutex.WaitOne(), mutex.ReleaseMutex),
            CountUnder(() => semaphore.WaitOne(), () => semaphore.Release()),
            CountUnder(slim.Wait, () => slim.Release()),
            CountUnder(readerWriter.EnterWriteLock, readerWriter.ExitWriteLock)
        );
    }

    public static string MonitorWaitAndPulse()
    {
        object gate = new();
        lock (gate)
        {
            lock (gate)
            {
                bool isPulsedEarly = Monitor.Wait(gate, 10);
                bool isEntered = true;
                RunThreads(1, () => isEntered = Monitor.TryEnter(gate, 10));
                new Thread(() =>
                {
                    lock (gate)
                    {
                        Monitor.Pulse(gate);
                    }
                }).Start();
                return Join(
                    isPulsedEarly,
                    isEntered,
                    Monitor.Wait(gate),
                    Of(() => Monitor.Pulse(new object()))
                );
            }
        }
    }

    public static string EachSignalReleasesOneWaiter()
    {
        using var signal = new AutoResetEvent(false);
        Thread[] waiters = [new(() => signal.WaitOne()), new(() => signal.WaitOne())];
        Array.ForEach(waiters, StartAndAwaitBlocking);
        signal.Set();
        SpinWait.SpinUntil(() => waiters.Any(waiter => !waiter.IsAlive));
        int aliveCount = waiters.Count(waiter => !waiter.Join(20));
        signal.Set();
        Array.ForEach(waiters, waiter => waiter.Join());
        return Join(aliveCount, signal.WaitOne(0));
    }

    public static string WaitAnyAndAll()
    {
        using var first = new ManualResetEvent(false);
        using var second = new ManualResetEvent(false);
        using var timer = new Timer(_ => second.Set(), null, 10, Timeout.Infinite);
        int any = WaitHandle.WaitAny([first, second]);
        bool isAllEarly = WaitHandle.WaitAll([first, second], 10);
        Task.Delay(10).ContinueWith(_ => first.Set());
        return Join(any, isAllEarly, WaitHandle.WaitAll([first, second]));
    }

    public static string RegisteredWait()
    {
        using var signal = new AutoResetEvent(false);
        var result = new TaskCompletionSource<bool>();
        RegisteredWaitHandle wait = ThreadPool.RegisterWaitForSingleObject(
            signal,
            (_, hasTimedOut) => result.SetResult(hasTimedOut),
            null,
            Timeout.Infinite,
            executeOnlyOnce: true
        );
        signal.Set();
        return Join(result.Task.Result, wait.Unregister(null));
    }

    public static string ProducerAndConsumer()
    {
        using var queue = new BlockingCollection<int>(boundedCapacity: 1);
        Task<int> sum = Task.Factory.StartNew(
            () => queue.GetConsumingEnumerable().Sum(),
            TaskCreationOptions.LongRunning
        );
        Parallel.For(1, 11, queue.Add);
        queue.CompleteAdding();
        return Join(sum.Result, Enumerable.Range(1, 100).AsParallel().WithDegreeOfParallelism(4).Sum());
    }

    public static string BarrierPhases()
    {
        using var barrier = new Barrier(3);
        RunThreads(3, () => Enumerable.Range(0, 4).ToList().ForEach(_ => barrier.SignalAndWait()));
        return Join(barrier.CurrentPhaseNumber);
    }

    public static string BusyLoops()
    {
        var watch = Stopwatch.StartNew();
        while (watch.ElapsedMilliseconds < 5) { }

        Task delay = Task.Delay(5);
        while (!delay.IsCompleted)
        {
            Thread.Yield();
        }

        delay = Task.Delay(5);
        return Join(SpinWait.SpinUntil(() => delay.IsCompleted, Timeout.Infinite));
    }

    public static async Task<string> BusyAsyncLoop()
    {
        Task delay = Task.Delay(5);
        while (!delay.IsCompleted)
        {
            await Task.Yield();
        }

        return Join(Thread.CurrentThread.IsThreadPoolThread, Thread.CurrentThread.IsBackground);
    }

    public static string ThreadStates()
    {
        string outcome = "";
        var thread = new Thread(() => outcome = Of(() => Thread.Sleep(Timeout.Infinite)));
        string unstarted = Join(thread.ThreadState, Of(thread.Join));
        StartAndAwaitBlocking(thread);
        string waiting = Join(thread.IsAlive, thread.IsBackground, thread.Join(10), Of(thread.Start));
        thread.Interrupt();
        thread.Join();
        return Join(unstarted, waiting, outcome, thread.ThreadState);
    }

    public static string ContextFlows()
    {
        var local = new AsyncLocal<string> { Value = "flows" };
        string? inThread = null;
        RunThreads(1, () => inThread = local.Value);
        var unsafeItem = new TaskCompletionSource<string?>();
        ThreadPool.UnsafeQueueUserWorkItem(_ => unsafeItem.SetResult(local.Value), null);
        return Join(inThread, Task.Run(() => local.Value).Result, unsafeItem.Task.Result ?? "none");
    }

    public static async Task<string> Timers()
    {
        Channel<int> ticks = Channel.CreateUnbounded<int>();
        await using (new Timer(_ => ticks.Writer.TryWrite(1), null, 1, 2))
        {
            await ticks.Reader.ReadAsync();
            await ticks.Reader.ReadAsync();
        }

        using var periodic = new PeriodicTimer(TimeSpan.FromMilliseconds(2));
        using var cancellation = new CancellationTokenSource(5);
        string cancelled = Of(() => Task.Delay(Timeout.Infinite, cancellation.Token).Wait());
        string timedOut = Of(() =>
            new TaskCompletionSource().Task.WaitAsync(TimeSpan.FromMilliseconds(5)).Wait()
        );
        return Join(await periodic.WaitForNextTickAsync(), cancelled, timedOut, cancellation.TryReset());
    }

    public static async Task<string> AsyncFiles()
    {
        string path = Path.GetTempFileName();
        await File.WriteAllTextAsync(path, "content");
        string content = await File.ReadAllTextAsync(path);
        File.Delete(path);
        return content;
    }

    private static int AfterSleep(int value)
    {
        Thread.Sleep(2);
        return value;
    }

    private static int CountUnder(Action enter, Action exit)
    {
        int count = 0;
        RunThreads(3, () =>
        {
            enter();
            count = AfterSleep(count + 1);
            exit();
        });
        return count;
    }

    private static void RunThreads(int count, Action body)
    {
        Thread[] threads = [.. Enumerable.Range(0, count).Select(_ => new Thread(() => body()))];
        Array.ForEach(threads, thread => thread.Start());
        Array.ForEach(threads, thread => thread.Join());
    }

    private static void StartAndAwaitBlocking(Thread thread)
    {
        thread.Start();
        SpinWait.SpinUntil(() => thread.ThreadState == System.Threading.ThreadState.WaitSleepJoin);
    }
}
