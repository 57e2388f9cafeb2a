using System.Collections.Concurrent;

namespace Simulation.TestApplication;

/// <summary>Programs whose threads race. Each has a correct variant.</summary>
internal static class RaceCases
{
    private static readonly object Savings = new();
    private static readonly object Checking = new();
    private static readonly Lock Ledger = new();

    /// <summary>Runs a case, and returns the exit code.</summary>
    public static async Task<int> RunAsync(string name, bool isFixed)
    {
        switch (name)
        {
            case "lock-order":
                RunThreads(
                    () => Transfer(Savings, Checking),
                    () => Transfer(isFixed ? Savings : Checking, isFixed ? Checking : Savings)
                );
                return 0;
            case "three-locks":
                RunThreads(
                    () => Transfer(Savings, Checking),
                    () =>
                    {
                        lock (Checking)
                        {
                            Book(() => { });
                        }
                    },
                    () => Book(() => Transfer(isFixed ? new object() : Savings, new object()))
                );
                return 0;
            case "join":
                Book(() => RunThreads(() => Book(() => { }, skipsLock: isFixed)));
                return 0;
            case "semaphore":
                using (var gate = new SemaphoreSlim(isFixed ? 2 : 1))
                {
                    await gate.WaitAsync();
                    await gate.WaitAsync();
                }

                return 0;
            case "check-then-act":
                return await CountWinnersAsync(isFixed) - 1;
            default:
                return await CountLostUpdatesAsync(isFixed);
        }
    }

    private static void RunThreads(params Action[] bodies)
    {
        Thread[] threads =
        [
            .. bodies.Select((body, index) => new Thread(() => body()) { Name = $"teller {index}" }),
        ];
        Array.ForEach(threads, thread => thread.Start());
        Array.ForEach(threads, thread => thread.Join());
    }

    private static void Transfer(object from, object to)
    {
        lock (from)
        {
            lock (to)
            {
                Console.WriteLine("transferred");
            }
        }
    }

    private static void Book(Action entry, bool skipsLock = false)
    {
        if (!skipsLock)
        {
            lock (Ledger)
            {
                entry();
            }
        }
    }

    private static async Task<int> CountWinnersAsync(bool isFixed)
    {
        var seats = new ConcurrentDictionary<string, int>(StringComparer.Ordinal);
        int winners = 0;
        await Task.WhenAll(Enumerable.Range(0, 2).Select(buyer => Task.Run(() => Reserve(buyer))));
        return winners;

        void Reserve(int buyer)
        {
            if (isFixed ? seats.TryAdd("1A", buyer) : !seats.ContainsKey("1A"))
            {
                seats["1A"] = buyer;
                Interlocked.Increment(ref winners);
            }
        }
    }

    private static async Task<int> CountLostUpdatesAsync(bool isFixed)
    {
        int total = 0;
        await Parallel.ForAsync(0, 20, async (_, token) =>
        {
            int seen = total;
            await Task.Delay(5, token);
            _ = isFixed ? Interlocked.Increment(ref total) : total = seen + 1;
        });
        return 20 - total;
    }
}
