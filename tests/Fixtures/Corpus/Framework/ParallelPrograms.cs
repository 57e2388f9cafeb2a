using System.Collections.Concurrent;
using System.Threading.Channels;
using System.Threading.Tasks.Dataflow;

namespace Corpus;

/// <summary>Correct programs that use several processors.</summary>
public static class ParallelPrograms
{
    public static void ForOverlaps()
    {
        var (both, met) = (new CountdownEvent(2), 0);
        var options = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.For(0, 2, options, _ =>
        {
            both.Signal();
            Interlocked.Add(ref met, both.Wait(Limit) ? 1 : 0);
        });
        WriteLine($"met: {met}");
    }

    public static async Task ForEachAsyncOverlaps()
    {
        var (started, met) = (0, 0);
        await Parallel.ForEachAsync(Enumerable.Range(0, 2), async (_, _) =>
        {
            Interlocked.Increment(ref started);
            Interlocked.Add(ref met, await Eventually(() => Volatile.Read(ref started) == 2) ? 1 : 0);
        });
        WriteLine($"met: {met}");
    }

    public static void Plinq()
    {
        var numbers = Enumerable.Range(1, 2000).AsParallel();
        WriteLine(numbers.Sum(number => (long)number * number));
        WriteLine(Join(numbers.AsOrdered().Where(number => number % 400 == 0)));
        WriteLine(
            Join(
                numbers
                    .GroupBy(number => number % 3)
                    .OrderBy(group => group.Key)
                    .Select(group => group.Count())
            )
        );
    }

    public static async Task BoundedChannel()
    {
        var channel = Channel.CreateBounded<int>(2);
        var readers = Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => channel.Reader.ReadAllAsync().SumAsync().AsTask())
        );
        await Parallel.ForAsync(0, 100, channel.Writer.WriteAsync);
        channel.Writer.Complete();
        WriteLine($"sum: {(await readers).Sum()}");
    }

    public static async Task Dataflow()
    {
        var square = new TransformBlock<int, int>(
            async number =>
            {
                await Task.Delay(10 - number);
                return number * number;
            },
            new() { MaxDegreeOfParallelism = 4 }
        );
        var print = new ActionBlock<int>(number => WriteLine(number));
        square.LinkTo(print, new DataflowLinkOptions { PropagateCompletion = true });
        Enumerable.Range(1, 6).ToList().ForEach(number => square.Post(number));
        square.Complete();
        await print.Completion;
    }

    public static void BarrierPerProcessor()
    {
        var (count, arrived) = (Environment.ProcessorCount, 0);
        var barrier = new Barrier(count, _ =>
            WriteLine($"all arrived: {Interlocked.Exchange(ref arrived, 0) == count}")
        );
        OnThreads(count, 3, _ =>
        {
            Interlocked.Increment(ref arrived);
            barrier.SignalAndWait();
        });
    }

    public static void ReadersAndWriters()
    {
        var (gate, left, right, torn) = (new ReaderWriterLockSlim(), 0, 0, 0);
        OnThreads(4, 50, _ =>
        {
            gate.EnterWriteLock();
            left++;
            Thread.Yield();
            right++;
            gate.ExitWriteLock();
            gate.EnterReadLock();
            Interlocked.Add(ref torn, left - right);
            gate.ExitReadLock();
        });
        WriteLine($"writes: {right}; torn: {torn}");
    }

    public static void Counters()
    {
        var (gate, spin, locked, spun, atomic) = (new Lock(), new SpinLock(), 0, 0, 0);
        OnThreads(4, 200, _ =>
        {
            lock (gate)
            {
                locked++;
            }
            var taken = false;
            spin.Enter(ref taken);
            spun++;
            spin.Exit();
            Interlocked.Increment(ref atomic);
        });
        WriteLine($"{locked} {spun} {atomic}");
    }

    public static void SpinOnFlag()
    {
        var (ready, value) = (false, 0);
        new Thread(() =>
        {
            value = 42;
            Volatile.Write(ref ready, true);
        }).Start();
        while (!Volatile.Read(ref ready))
        {
            Thread.SpinWait(20);
        }
        WriteLine($"published: {value}");
    }

    public static void GetOrAddOnce()
    {
        var (cache, hits, created) = (
            new ConcurrentDictionary<int, Lazy<int>>(),
            new ConcurrentDictionary<int, int>(),
            0
        );
        OnThreads(4, 50, round =>
            hits.AddOrUpdate(
                cache.GetOrAdd(round % 5, _ => new(() => Interlocked.Increment(ref created))).Value,
                1,
                (_, old) => old + 1
            )
        );
        WriteLine($"created: {created}; hits: {Join(hits.Values)}");
    }

    private static void OnThreads(int count, int rounds, Action<int> step)
    {
        var threads = Enumerable
            .Range(0, count)
            .Select(_ => new Thread(() => Enumerable.Range(0, rounds).ToList().ForEach(step)))
            .ToList();
        threads.ForEach(thread => thread.Start());
        threads.ForEach(thread => thread.Join());
    }
}
