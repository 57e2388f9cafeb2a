using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Storage;

/// <summary>Checks the amplification factors and the sustained write rate of an LSM tree.</summary>
internal static class LeveledCompaction
{
    public static ControlledRow Row { get; } =
        new(
            "LSM",
            "An LSM tree holds 500 GB, with 512 MB in level 1, a fan-out of 10 and four files in level 0, on a disk "
                + "of 500 MB/s. Clients write 40 MB/s, or read rows that are not cached.",
            "RocksDB Tuning Guide, \"Amplification factors\" and \"Level Style Compaction\". The guide's 1.14 "
                + "counts the last level as full.",
            Measure,
            new NegativeControl("The engine is a B-tree.", ("engine: lsm", "engine: btree"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        static KnownAnswer Answer(string name, double published, double simulated, double tolerance) =>
            new(name, published, Estimate.Certain(simulated), Tolerance.Share(tolerance));

        LabRun writes = experiment.Run(Yaml(300, "1MB", "rate: 40/s, mix: {write: 100%}"), seed: 1);
        yield return Answer(
            "write amplification",
            33,
            Total(writes, "compaction-bytes") / 1e6 / Total(writes, "writes"),
            0.02
        );
        yield return Answer(
            "space amplification",
            1.14,
            writes.FindLevelSeries("db", "stored-bytes").Value / 500e9,
            0.03
        );
        long late = writes
            .Metrics.Counts("db", "writes", ("shard", "0"))
            .SumIn(SimTime.Zero + 200.Seconds, SimTime.Zero + 300.Seconds);
        yield return Answer("sustained writes, MB/s", 500.0 / 33, late / 100.0, 0.03);

        // Four files and four levels may hold the key. The Bloom filters of the other seven each pass 1% of lookups.
        LabRun reads = experiment.Run(Yaml(10, "100B", "rate: 400/s, mix: {read: 100%}"), seed: 1);
        yield return Answer(
            "disk reads per point lookup",
            1.07,
            Total(reads, "pages-read") / Total(reads, "reads"),
            0.015
        );
        LabRun ranges = experiment.Run(
            Yaml(5, "100B", "rate: 20/s, kind: records, mix: {scan: 100%}"),
            seed: 1
        );
        yield return Answer(
            "disk reads per short range scan",
            8,
            Total(ranges, "pages-read") / Total(ranges, "reads"),
            0.01
        );
    }

    private static double Total(LabRun run, string metric) =>
        run.Series.OfType<CountSeries>().Single(one => one.Identity.Metric == metric).Total;

    private static string Yaml(int seconds, string rowSize, string load) =>
        $$"""
            scenario: v1
            name: leveled
            duration: {{seconds}}s
            topology: {regions: {lab: {nodes: 1} } }
            components:
              db:
                kind: database
                storage: {engine: lsm, data: 500GB, memory: 1MiB, memtable: 128MB, row-size: {{rowSize}} }
                disk: {iops: 100000, rate: 500MB/s}
                workers: 10
                queue: {limit: 10}
            workload: [{name: users, target: db, starts: 1s, timeout: 10s, keys: {count: 1000}, {{load}} }]
            """;
}
