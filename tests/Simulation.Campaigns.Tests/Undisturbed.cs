using System.Collections.Concurrent;

namespace Simulation.Campaigns.Tests;

/// <summary>What sweeps of the <see cref="TinyScenario"/> give when left alone; each is made once.</summary>
internal static class Undisturbed
{
    /// <summary>So many trials take some seconds, in which a test can hurt their sweep.</summary>
    public const int Trials = 2_000;

    /// <summary>The seeds of these.</summary>
    public const string Seeds = "1..2000";

    private static readonly ConcurrentDictionary<(string Seeds, string Duration), Lazy<string>> Tables = [];

    /// <summary>The table of a sweep.</summary>
    public static string Table(string seeds = Seeds, string duration = "5s") =>
        Tables.GetOrAdd((seeds, duration), new Lazy<string>(() => Sweep(seeds, duration))).Value;

    private static string Sweep(string seeds, string duration)
    {
        using Cluster cluster = new();
        string folder = Path.Combine(cluster.Folder, "out");
        cluster.Add(LabProcess.Sweep(TinyScenario.In(cluster.Folder, duration), seeds, folder)).Finish();
        return SweepTable.Of(folder);
    }
}
