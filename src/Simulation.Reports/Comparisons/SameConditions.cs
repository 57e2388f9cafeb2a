namespace Simulation.Reports.Comparisons;

/// <summary>
/// Whether designs ran with the same seeds, load and faults, and whether the faults affected them equally often.
/// </summary>
/// <param name="IsSame">Whether all of that is true.</param>
/// <param name="Sentences">The value of the <c>conditions</c> field in JSON output.</param>
internal sealed record SameConditions(bool IsSame, IReadOnlyList<string> Sentences)
{
    /// <summary>The display text of each entry of <see cref="Sentences"/>.</summary>
    internal IReadOnlyList<string> Messages { get; init; } = Sentences;

    /// <summary>Compares the fingerprints of every run with those of the first design's run for that seed.</summary>
    /// <param name="faults">The effect of each fault on each design.</param>
    public static SameConditions Of(IReadOnlyList<ComparedDesign> designs, IReadOnlyList<FaultTouch> faults)
    {
        List<Condition> differences =
        [
            .. designs.Skip(1).SelectMany(design => Differences(designs[0], design)),
        ];
        List<Condition> uneven = [.. faults.Where(fault => fault.IsUneven).Select(UnevenFaultCondition)];
        bool isSame = differences.Count + uneven.Count == 0;
        Condition equalInputs = new(
            isSame
                ? "Same load and same faults for every design and seed, proved by their fingerprints."
                : "Same load for every design and seed, and the same faults were injected.",
            "Same load and same faults for every design and seed (their fingerprints match)."
        );
        List<Condition> all = [.. differences.DefaultIfEmpty(equalInputs), .. uneven];
        return new SameConditions(isSame, all.ConvertAll(condition => condition.Json))
        {
            Messages = all.ConvertAll(condition => condition.Message),
        };
    }

    private static IEnumerable<Condition> Differences(ComparedDesign first, ComparedDesign design)
    {
        List<ulong> expected = [.. first.Runs.Select(run => run.Seed)];
        List<ulong> actual = [.. design.Runs.Select(run => run.Seed)];
        if (!actual.Order().SequenceEqual(expected.Order()))
        {
            yield return new Condition(
                $"Not the same seeds: {design.Label} was run under {FormatSeeds(actual)},"
                    + $" {first.Label} under {FormatSeeds(expected)}, so load and faults are only alike in kind.",
                $"The seeds differ: {design.Label} ran with {FormatSeeds(actual)} and {first.Label} with"
                    + $" {FormatSeeds(expected)}, so their load and faults are only statistically similar."
            );
            yield break;
        }

        (string Name, string Json, Func<MeasuredRun, string> Fingerprint, string Remedy)[] inputs =
        [
            ("load", "load: what clients asked", run => run.LoadFingerprint, DescribeClients(first, design)),
            ("fault plan", "faults: what was injected", run => run.FaultFingerprint, ""),
        ];
        foreach ((string name, string json, Func<MeasuredRun, string> fingerprint, string remedy) in inputs)
        {
            List<ulong> seeds =
            [
                .. first
                    .Runs.Where(run =>
                        design.Runs.Any(other =>
                            other.Seed == run.Seed && fingerprint(other) != fingerprint(run)
                        )
                    )
                    .Select(run => run.Seed),
            ];
            if (seeds.Count > 0)
            {
                yield return new Condition(
                    $"Not the same {json} is not the same for {first.Label} and {design.Label}"
                        + $" under {FormatSeeds(seeds)}, so a difference below may come from that.",
                    $"The {name} differs between {first.Label} and {design.Label} for {FormatSeeds(seeds)},"
                        + " which may explain differences below."
                        + remedy
                );
            }
        }
    }

    private static string DescribeClients(ComparedDesign first, ComparedDesign design) =>
        (first.Runs, design.Runs)
            is ([{ ClientCount: > 0 and var one }, ..], [{ ClientCount: > 0 and var other }, ..])
        && one != other
            ? $" They have {one} and {other} clients. Set 'clients' to make them equal."
            : "";

    private static Condition UnevenFaultCondition(FaultTouch fault)
    {
        DesignTouch least = fault.Designs.MinBy(design => (double)design.Touched / design.Runs)!;
        string designs = string.Join(
            ", ",
            fault
                .Designs.Where(design => design.Touched * least.Runs == least.Touched * design.Runs)
                .Select(design => design.Design)
        );
        (string json, string effect) =
            least.Touched == 0
                ? ("touched nothing", "had no effect")
                : ("touched something under fewer seeds", "had an effect for fewer seeds");
        return new Condition(
            $"Not the same trouble: {fault.Fault} {json} in {designs}, so that a better number"
                + " there is not called better.",
            $"Fault {fault.Fault} {effect} in {designs}, so better values there do not count as significant."
        );
    }

    private static string FormatSeeds(List<ulong> seeds) =>
        (seeds.Count == 1 ? "seed " : "seeds ") + string.Join(' ', seeds);

    /// <summary>One condition. Scripts may match the JSON text, so only the message may be reworded.</summary>
    private sealed record Condition(string Json, string Message);
}
