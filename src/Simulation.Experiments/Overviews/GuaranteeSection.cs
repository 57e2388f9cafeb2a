using System.Text.Json;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Metrics;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Overviews;

/// <summary>Builds the rows of the guarantees, from the probes and from the checked isolation levels.</summary>
internal sealed class GuaranteeSection(OverviewDesigns designs)
{
    /// <summary>One seed misses a rare violation in about a quarter of the designs that have it.</summary>
    public const int SeedCount = 3;

    private const string ShardNote =
        "With several shards, each has its own order. Causal order, monotonic writes and writes follow reads "
        + "span keys, so they break across shards.";

    private static readonly string[] SpanningKeys = ["causal", "monotonic-writes", "writes-follow-reads"];

    private static readonly MetricRequest[] Served =
    [
        .. Enumerable
            .Range(0, GuaranteeProbe.CutCount)
            .Select(index => new MetricRequest("served", GuaranteeProbe.CutId(index))),
    ];

    public OverviewSection Run()
    {
        Tested[][] tested =
        [
            .. designs
                .Measure(Probe)
                .Zip(designs.All, (probes, design) => (Tested[])[.. probes, .. Isolation(design)]),
        ];
        bool hasProbe = tested.Any(own => own.Any(one => one.Probe is not null));

        // Designs may give their only workload different names.
        string?[] workloads = tested.All(own => own.Length <= 1)
            ? [null]
            : [.. tested.SelectMany(own => own).Select(one => one.Workload).Distinct(StringComparer.Ordinal)];
        return new(
            "Guarantees",
            hasProbe
                ? "tested with clients that change replicas during partitions"
                : "in the runs as written",
            [
                .. workloads.SelectMany(name =>
                    RowsOf(
                        name,
                        Array.ConvertAll(tested, own =>
                            Array.Find(own, one => (name ?? one.Workload) == one.Workload)
                        )
                    )
                ),
            ]
        )
        {
            Notes = designs.Notes(tested.Select(own => own.SelectMany(NotesOf))),
            Assumptions = hasProbe ? [GuaranteeProbe.Description] : [],
        };
    }

    private static IEnumerable<OverviewRow> RowsOf(string? workload, Tested?[] columns)
    {
        string prefix = workload is null ? "" : $"{workload}: ";
        foreach (
            string model in columns.SelectMany(one => one?.Models ?? []).Distinct(StringComparer.Ordinal)
        )
        {
            yield return new(
                model,
                prefix + Guarantee.LabelOf(model),
                [.. columns.Select(one => CellOf(one, model))]
            )
            {
                Workload = workload,
            };
        }

        if (columns.Any(one => one?.Served is not null))
        {
            yield return new(
                "served during probe",
                prefix + "served during these partitions",
                [
                    .. columns.Select(one =>
                        one?.Served is { } share
                            ? new(OverviewCell.Measured, share, HeadlineRow.Format(share, MetricUnit.Ratio))
                            : OverviewCell.Absent
                    ),
                ]
            )
            {
                Workload = workload,
                IsDetail = true,
            };
        }
    }

    private static OverviewCell CellOf(Tested? tested, string model)
    {
        if (tested is null || !tested.Models.Contains(model, StringComparer.Ordinal))
        {
            return OverviewCell.Absent;
        }

        return
            tested.OutcomeOf(model) is { } outcome
            && (tested.IsComplete || outcome.State == GuaranteeState.Broken)
            ? new(
                JsonNamingPolicy.KebabCaseLower.ConvertName($"{outcome.State}"),
                outcome.Breaches > 0 ? outcome.Breaches : null,
                outcome.Cell
            )
            {
                IsPromised = outcome.State == GuaranteeState.Held ? outcome.IsPromised : null,
                Command = Array
                    .Find(tested.Runs, run => run.Tallies.Any(one => Guarantee.Breaks(one, model)))
                    ?.Command(),
            }
            : OverviewCell.Unknown;
    }

    private static IEnumerable<string?> NotesOf(Tested tested)
    {
        string[] broken =
        [
            .. tested.Models.Where(model => tested.OutcomeOf(model)?.State == GuaranteeState.Broken),
        ];
        bool isSharded = tested.Probe?.ReplicasIn(tested.Design.Topology).Any(unit => unit.Shard > 0) == true;
        return
        [
            tested.Problem is { } problem ? $"The guarantees cannot be tested: {problem}." : null,
            broken.Select(tested.Stores.DescribeDetour).FirstOrDefault(text => text is not null),
            isSharded
            && broken.Intersect(SpanningKeys, StringComparer.Ordinal).Any()
            && tested.Stores.Promise("monotonic-reads") == true
                ? ShardNote
                : null,
        ];
    }

    private static Sample[] AsWritten(OverviewDesign design, params string[] workloads) =>
        [
            .. design.Runs.Select(run => new Sample(
                [
                    .. run.Written!.Guarantees.Where(one =>
                        workloads.Contains(one.Workload, StringComparer.Ordinal)
                    ),
                ],
                run.FindCommand!
            )),
        ];

    private static IEnumerable<Tested> Isolation(OverviewDesign design) =>
        from tally in design.Runs.SelectMany(run => run.Written!.Guarantees)
        where tally.IsOfTransactions
        group tally.Model by tally.Workload into models
        select new Tested(
            design,
            models.Key,
            [.. models.Distinct(StringComparer.Ordinal)],
            AsWritten(design, models.Key)
        );

    /// <summary>Runs the probes of a file's designs, and returns those of each design.</summary>
    private IEnumerable<Tested[]> Probe(ScenarioSource source, OverviewDesign[] file)
    {
        (OverviewDesign Design, GuaranteeProbe Probe, PlannedRun Seed)[] batch =
        [
            .. from design in file
            from probe in GuaranteeProbe.AllOf(design.Cell)
            from seed in design.Seeds
            select (design, probe, seed),
        ];
        string CommandOf(int index) =>
            RepeatCommand.Of(
                source,
                [
                    "--fault",
                    batch[index].Probe.Id,
                    .. RepeatCommand.ArgumentsFor(
                        designs.Laboratory,
                        source,
                        batch[index].Seed.Cell,
                        batch[index].Seed.Seed
                    ),
                ]
            );
        Sample Measure(int index, RunResult run) =>
            new(GuaranteeTally.Of(run), () => CommandOf(index))
            {
                Served = run.RequestedMetrics.Average(one => one.Value.Value),
            };

        designs.Runner.ExpectMore(batch.Length);
        IReadOnlyList<DerivedOutcome<Sample>> outcomes = new DerivedRuns(
            designs.Runner,
            designs.Laboratory,
            source
        ).Run(
            Array.ConvertAll(batch, one => new DerivedRun(
                one.Seed,
                one.Probe.ScenarioOf(one.Seed, one.Design.Topology),
                $"{one.Probe.Id} {one.Seed.Label}"
            )
            {
                Metrics = Served,
            }),
            Measure
        );
        return file.Select(design =>
            batch
                .Zip(outcomes)
                .Where(one => ReferenceEquals(one.First.Design, design))
                .GroupBy(one => one.First.Probe.Index)
                .Select(same =>
                    TestedBy(design, same.First().First.Probe, [.. same.Select(one => one.Second)])
                )
                .ToArray()
        );
    }

    private static Tested TestedBy(
        OverviewDesign design,
        GuaranteeProbe probe,
        DerivedOutcome<Sample>[] seeds
    )
    {
        // A pass as written is no evidence, because that load may not exercise the guarantee.
        IEnumerable<Sample> violations = AsWritten(design, probe.Covered)
            .Select(run =>
                run with
                {
                    Tallies = Array.FindAll(run.Tallies, one => one.Judgement == Judgement.Failed),
                }
            );
        return new(
            design,
            probe.Workload.Name,
            [.. Guarantee.Usual.Keys],
            [.. seeds.Select(one => one.Value).OfType<Sample>(), .. violations]
        )
        {
            Probe = probe,
            Problem = seeds[0].Problem,
            IsComplete = seeds.All(one => one.Value is not null),
            Served = seeds.Average(one => one.Value?.Served),
        };
    }

    /// <summary>What one run shows of one workload.</summary>
    /// <param name="Command">Returns the command that repeats the run.</param>
    private sealed record Sample(GuaranteeTally[] Tallies, Func<string?> Command)
    {
        public double? Served { get; init; }
    }

    /// <summary>The evidence on one workload of one design.</summary>
    private sealed record Tested(OverviewDesign Design, string Workload, string[] Models, Sample[] Runs)
    {
        /// <summary>The probe, or null for transactions.</summary>
        public GuaranteeProbe? Probe { get; init; }

        /// <summary>Why the probe cannot run, or null.</summary>
        public string? Problem { get; init; }

        public bool IsComplete { get; init; } = true;

        /// <summary>The fraction of the probe's requests that were served during its partitions, or null.</summary>
        public double? Served { get; init; }

        public ReachedStores Stores => field ??= new(Design.Topology, Workload);

        public Guarantee? OutcomeOf(string model) =>
            Guarantee.Of(model, [.. Runs.SelectMany(run => run.Tallies)], Stores);
    }
}
