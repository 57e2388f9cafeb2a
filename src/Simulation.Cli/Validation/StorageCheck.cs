using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;
using Simulation.Real;
using Simulation.Real.Guarding;
using Simulation.Real.Pages;

namespace Simulation.Cli.Validation;

/// <summary>
/// Compares the pages that the B-tree model reads and writes with those of PostgreSQL. Both sides restart, and then
/// run the same number of statements in batches.
/// </summary>
internal sealed class StorageCheck : ISoftwareCheck
{
    private const int StartSeconds = 3;
    private const int Seeds = 3;

    private static readonly NegativeControl Warm = new(
        "the pool survives the restart",
        ("prewarm: false", "prewarm: true")
    );

    private static readonly StorageCase[] Cases =
    [
        new(
            "20% of the rows get 90% of the reads",
            Indexes: 0,
            "perform padding from items where id = case when y < 90000 then x / 5 else 20000 + x * 4 / 5 end",
            "mix: {read: 100%}, keys: {count: 100, pick: 'hot(20, 90%)'}",
            BatchSize: 500,
            [
                new("pages read per lookup, first 500 after a restart", 0, 1, Warm),
                new("pages read per lookup, next 1,000", 1, 3, Warm),
                new(
                    "pages read per lookup, after 4,000",
                    8,
                    16,
                    new("the pool is half as large", ("8MiB", "4MiB"))
                ),
            ]
        ),
        Updates(0, wrongIndexes: 1),
        Updates(1, wrongIndexes: 0),
        Updates(3, wrongIndexes: 1),
        Updates(5, wrongIndexes: 3),
        Queries(0, batchSize: 1),
        Queries(1, batchSize: 20),
    ];

    /// <inheritdoc/>
    public string Name => "real-postgres-storage";

    /// <inheritdoc/>
    public string Question =>
        "PostgreSQL with a cold buffer pool and 0 to 5 indexes: how many pages does a statement read and write?";

    /// <inheritdoc/>
    public IEnumerable<SoftwareRow> SimulatedRows { get; private set; } = [];

    /// <inheritdoc/>
    public string? FindMissingSoftware() =>
        PostgresPageCounter.Executable is null
            ? "'postgres' is not installed. On Debian: apt-get install postgresql"
            : null;

    /// <inheritdoc/>
    public void Simulate(int runCount, Func<bool> isCancelled) =>
        SimulatedRows = [
            .. from one in Cases.TakeWhile(_ => !isCancelled())
            let counts = one.Simulate(one.Scenario)
            from figures in one.Figures.GroupBy(figure => figure.Control)
            let control = one.Simulate(figures.Key.Apply(one.Scenario))
            from figure in figures
            select new SoftwareRow(
                new SoftwareMeasurement(Name, figure.Name, figure.Control.Description)
                {
                    Tolerance = (0.15, 0.15),
                },
                one.Design,
                one.Measure(figure, counts),
                Spread.Of([]),
                one.Measure(figure, control)
            ),
        ];

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<SoftwareRow> Rows, string Software)> Compare(
        int runCount,
        RealWishes options
    )
    {
        await using Guard guard = await Guard.Launch(options.Guard());
        PostgresPageCounter postgres = await PostgresPageCounter.Start(guard, options);
        List<Spread> real = [];
        foreach (StorageCase one in Cases)
        {
            List<PageCounts[]> runs = [];
            while (runs.Count < runCount)
            {
                runs.Add(await postgres.Count(one.Indexes, one.Statement, one.Batches, one.BatchSize));
            }

            real.AddRange(one.Figures.Select(figure => one.Measure(figure, runs)));
        }

        return (
            [.. SimulatedRows.Zip(real, (row, value) => row with { Real = value })],
            $"PostgreSQL {postgres.Version}"
        );
    }

    private static NegativeControl WrongIndexes(int right, int wrong) =>
        new($"the number of indexes is {wrong}", ($"indexes: {right}", $"indexes: {wrong}"));

    private static StorageCase Updates(int indexes, int wrongIndexes)
    {
        NegativeControl control = WrongIndexes(indexes, wrongIndexes);
        return new(
            $"indexes {indexes}",
            indexes,
            "update items set c1 = y, c2 = y * 15443 % 100000, c3 = y * 31337 % 100000, c4 = y * 48611 % 100000, "
                + "c5 = y * 61561 % 100000 where id = x",
            "mix: {write: 100%}, keys: {count: 100000}",
            BatchSize: 500,
            [
                new("pages read per update", 0, 4, control),
                new("pages dirtied per update", 0, 4, control, IsDirtied: true),
            ]
        );
    }

    private static StorageCase Queries(int indexes, int batchSize) =>
        new(
            $"indexes {indexes}",
            indexes,
            "perform padding from items where c1 between x and x + 9",
            "mix: {read: 100%}, keys: {prefix: query}",
            batchSize,
            [new("pages read per query for 10 rows", 0, 1, WrongIndexes(indexes, 1 - indexes))]
        )
        {
            StorageQueries = "{prefix: query, rows: 10}",
        };

    /// <summary>The pages per statement in the batches from <c>First</c> up to, but excluding, <c>End</c>.</summary>
    private sealed record PageFigure(
        string Name,
        int First,
        int End,
        NegativeControl Control,
        bool IsDirtied = false
    );

    /// <summary>A SQL statement and the workload that models it. The workload sends one batch each second.</summary>
    private sealed record StorageCase(
        string Design,
        int Indexes,
        string Statement,
        string Workload,
        int BatchSize,
        PageFigure[] Figures
    )
    {
        public string StorageQueries { get; init; } = "";

        public int Batches => Figures[^1].End;

        /// <summary>The scenario. A page of the real table holds 36 rows, and a leaf of an index 366 entries.</summary>
        public string Scenario =>
            $$"""
                scenario: v1
                name: pages
                duration: {{StartSeconds + Batches}}s
                topology: {regions: {lab: {nodes: [n1]} } }
                components:
                  db:
                    kind: database
                    isolation: read-committed
                    disk: {iops: 1000000, read-latency: 10us}
                    storage: {data: 22800KB, row-size: 228B, index-entry: 22B, memory: 8MiB, prewarm: false,
                      indexes: {{Indexes}}, queries: [{{StorageQueries}}]}
                workload:
                  - {name: sql, target: db, rate: {{BatchSize}}/s, arrival: constant,
                     starts: {{(StartSeconds * 1000) - (1000 / BatchSize)}}ms,
                     {{Workload}} }
                faults: [{id: restart, inject: crash, nodes: [n1], at: 1s, for: 100ms}]
                """;

        public PageCounts[][] Simulate(string scenario) =>
            [.. Enumerable.Range(1, Seeds).Select(seed => CountsOf(LabRun.Of(scenario, (ulong)seed)))];

        private PageCounts[] CountsOf(LabRun run)
        {
            long Count(string metric, int second) =>
                run
                    .Metrics.Counts("db", metric)
                    .SumIn(SimTime.Zero + second.Seconds, SimTime.Zero + (second + 1).Seconds);
            return
            [
                .. from second in Enumerable.Range(StartSeconds, Batches)
                select new PageCounts(Count("pages-read", second), Count("pages-written", second)),
            ];
        }

        public Spread Measure(PageFigure figure, IEnumerable<PageCounts[]> runs) =>
            Spread.Of(
                runs.Select(run =>
                    run[figure.First..figure.End].Average(one => figure.IsDirtied ? one.Dirtied : one.Read)
                    / BatchSize
                )
            );
    }
}
