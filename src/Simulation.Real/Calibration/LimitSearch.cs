using System.Diagnostics;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Real.Adapters;

namespace Simulation.Real.Calibration;

/// <summary>
/// Finds the maximum throughput of a real system by doubling the number of closed-loop clients.
/// </summary>
internal static class LimitSearch
{
    /// <summary>The relative throughput gain below which a doubling counts as no improvement.</summary>
    private const double GainMin = 0.05;

    /// <summary>
    /// The number of consecutive doublings without improvement that ends the search. One could be noise.
    /// </summary>
    private const int PlateauStepsMax = 2;

    /// <summary>The writes among ten operations of the default workload.</summary>
    private const int DefaultWritesInTen = 3;

    private static readonly TimeSpan StepDuration = TimeSpan.FromSeconds(1);

    /// <summary>Runs the search, which puts the system under full load.</summary>
    /// <param name="adapter">The adapter that all clients share.</param>
    /// <param name="keyCount">The number of keys.</param>
    /// <param name="clientsMax">The maximum number of clients.</param>
    public static async Task<ThroughputLimit> Find(Adapter adapter, int keyCount, int clientsMax)
    {
        ThroughputLimit best = new(0, 0);
        for (
            int clients = 1, plateauSteps = 0;
            clients <= clientsMax && plateauSteps < PlateauStepsMax;
            clients *= 2
        )
        {
            double rate = await MeasureThroughput(adapter, keyCount, clients, DefaultWritesInTen);
            plateauSteps = rate > best.PerSecond * (1 + GainMin) ? 0 : plateauSteps + 1;
            best = rate > best.PerSecond ? new ThroughputLimit(rate, clients) : best;
        }

        return best;
    }

    /// <summary>Runs closed-loop clients for one step, and returns their successes per second.</summary>
    public static async Task<double> MeasureThroughput(
        Adapter adapter,
        int keyCount,
        int clients,
        int writesInTen
    )
    {
        long startedAt = Stopwatch.GetTimestamp();
        int[] done = await Task.WhenAll(
            Enumerable
                .Range(0, clients)
                .Select(client =>
                    Task.Run(() => RunClient(adapter, keyCount, client, writesInTen, startedAt))
                )
        );
        return done.Sum() / Stopwatch.GetElapsedTime(startedAt).TotalSeconds;
    }

    /// <summary>Runs one client, and returns its number of successes.</summary>
    private static async Task<int> RunClient(
        Adapter adapter,
        int keyCount,
        int client,
        int writesInTen,
        long startedAt
    )
    {
        int done = 0;
        for (int iteration = 0; Stopwatch.GetElapsedTime(startedAt) < StepDuration; iteration++)
        {
            string key = $"k{(client + iteration * 7) % keyCount}";
            Answer answer = await adapter.Execute(
                iteration % 10 < writesInTen
                    ? new Demand(KvFunction.Write, key, Value.Of(iteration), default)
                    : new Demand(KvFunction.Read, key, default, default)
            );
            done += answer.Outcome == Outcome.Succeeded ? 1 : 0;
        }

        return done;
    }
}

/// <summary>The highest throughput that was observed.</summary>
/// <param name="PerSecond">Operations per second.</param>
/// <param name="Clients">The number of concurrent clients that reached it.</param>
internal readonly record struct ThroughputLimit(double PerSecond, int Clients);
