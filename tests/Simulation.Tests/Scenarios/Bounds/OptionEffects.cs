using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Catalogue;
using Simulation.Components.Stores.Levels;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Kernel.Options;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Stores;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>
/// The result of giving an option different values. Among hosts, a later member outranks an earlier one.
/// </summary>
internal enum OptionEffect
{
    /// <summary>There is no host, or unrelated problems keep the values from being compared.</summary>
    Untested,

    /// <summary>A diagnostic about the option calls it unused, or reports all its values but one.</summary>
    Diagnosed,

    /// <summary>The accepted values give the same run.</summary>
    None,

    /// <summary>Two values give different runs.</summary>
    ChangesRun,
}

/// <summary>The effect of an option, and the evidence for it.</summary>
/// <param name="Effect">The effect.</param>
/// <param name="Witness">The example of a changed run, or null.</param>
/// <param name="Obstacle">The reason why the option is untested, or null.</param>
internal sealed record OptionFinding(
    OptionEffect Effect,
    OptionWitness? Witness = null,
    string? Obstacle = null
);

/// <summary>Measures the effect of an option by running host scenarios with different values.</summary>
internal static class OptionEffects
{
    /// <summary>The maximum number of hosts that are loaded for an option.</summary>
    private const int CandidatesMax = 40;

    /// <summary>The trace records after which runs are compared. Most options show their effect early.</summary>
    public static readonly int[] RunLengths = [2_000, 40_000];

    private static readonly Func<ScenarioCell, string>[] Runs =
    [
        .. RunLengths.Select<int, Func<ScenarioCell, string>>(length => cell => Observe(cell, length)),
    ];

    public static OptionEffect Measure(
        OptionSite site,
        IEnumerable<Func<JsonNode, string>> hosts,
        string[]? values = null
    ) => Search(site, hosts.Select(write => new OptionHost("", "", write)), values ?? ValuesOf(site)).Effect;

    /// <summary>Tries the witness, and then each host until two values give different runs.</summary>
    public static OptionFinding Search(
        OptionSite site,
        IEnumerable<OptionHost> hosts,
        string[] values,
        OptionWitness? witness = null
    )
    {
        OptionHost[] candidates = [.. hosts.Take(CandidatesMax)];
        string[] pair = Array.FindAll(values, value => value == witness?.First || value == witness?.Second);

        // Only a changed run ends the search. A diagnostic in one host does not show that the others report the option.
        return candidates
            .Where(host => host.Name == witness?.Host)
            .Select(host => Compare(site, host, pair, Runs))
            .FirstOrDefault(finding => finding.Effect == OptionEffect.ChangesRun)
            ?? Strongest(candidates.Select(host => Compare(site, host, values, Runs)));
    }

    /// <summary>Compares the values of an option in one host, by each observation in turn.</summary>
    public static OptionFinding Compare(
        OptionSite site,
        OptionHost host,
        string[] values,
        Func<ScenarioCell, string>[] observations
    )
    {
        // A value is loaded only when it is needed, and an unused key is unused with any value.
        var variants = Array.ConvertAll(values, value =>
            (Value: value, Loaded: new Lazy<OptionVariant>(() => OptionVariant.Load(site, host.Write, value)))
        );
        var used = variants
            .Select(one => (one.Value, Variant: one.Loaded.Value))
            .TakeWhile(one => !one.Variant.Diagnostics.Any(problem => problem.IsUnusedOption));
        var accepted = used.Where(one => one.Variant.Cell is not null);
        if (accepted.Skip(1).Any())
        {
            foreach (Func<ScenarioCell, string> observe in observations)
            {
                var distinct = accepted.DistinctBy(one => observe(one.Variant.Cell!), StringComparer.Ordinal);
                if (distinct.Take(2).ToArray() is [var first, var second])
                {
                    return new(OptionEffect.ChangesRun, new(host.Name, first.Value, second.Value));
                }
            }

            return new(OptionEffect.None);
        }

        bool isUnused = used.Count() < values.Length;
        var unreported = used.Where(one => !one.Variant.IsDiagnosed).ToArray();
        if (!isUnused && unreported.Length > 1 && host.IsSound)
        {
            // A conflict between two keys is reported at either. A missing key only shows that the test's record is
            // incomplete.
            unreported = Array.FindAll(unreported, one =>
                one.Variant.Obstacles.All(problem => problem.Code == ProblemCode.MissingKey)
            );
        }

        if (isUnused || (unreported.Length <= 1 && values.Length > unreported.Length))
        {
            return new(OptionEffect.Diagnosed);
        }

        IEnumerable<string> obstacles = unreported
            .SelectMany(one => one.Variant.Obstacles.Select(problem => $"{one.Value}: {problem.Message}"))
            .Take(2);
        return new(OptionEffect.Untested, Obstacle: $"in '{host.Name}', {string.Join("; ", obstacles)}");
    }

    private static OptionFinding Strongest(IEnumerable<OptionFinding> findings)
    {
        OptionFinding? strongest = null;
        foreach (OptionFinding finding in findings)
        {
            if (finding.Effect == OptionEffect.ChangesRun)
            {
                return finding;
            }

            strongest = strongest?.Effect >= finding.Effect ? strongest : finding;
        }

        return strongest ?? new(OptionEffect.Untested, Obstacle: "no host has it");
    }

    /// <summary>Returns whether the runs of some cells differ within a number of trace records.</summary>
    public static bool Differ(ScenarioCell[] cells, int length) =>
        cells.Select(cell => Observe(cell, length)).Distinct().Skip(1).Any();

    /// <summary>Returns the valid values of a string option with a closed vocabulary, or null.</summary>
    public static IEnumerable<string>? VocabularyOf(OptionSite site) =>
        $"{site}" switch
        {
            "kv-store.protocol" or "database.replication.protocol" => StoreProtocol.All.Select(one =>
                one.Name
            ),
            "kv-store.consistency" or "database.replication.consistency" => ConsistencyLevel.All.Select(one =>
                one.Name
            ),
            "database.isolation" => Database.IsolationNames,
            "workload.kind" => LabCatalog.Kinds.Workloads.Select(one => one.Name),
            "workload.reads.level" or "workload.writes.ack" => OperationLevel.Names.DistinctBy(
                OperationLevel.Parse
            ),
            string path when path.EndsWith(".retry-on", StringComparison.Ordinal) => RetryConditions.Names,
            _ => null,
        };

    /// <summary>Returns the values with which an option is tried.</summary>
    public static string[] ValuesOf(OptionSite site)
    {
        if (VocabularyOf(site) is { } words)
        {
            return [.. words, "typo"];
        }

        if (site.Type == typeof(bool) || site.Type.IsEnum)
        {
            return site.Type.IsEnum ? [.. Enum.GetNames(site.Type).Select(KebabCase.Of)] : ["false", "true"];
        }

        // Large counts take too long to deploy.
        return
        [
            .. SampleValues
                .Of(site.Option)
                .Where(text => !long.TryParse(text, out long count) || count <= 500),
        ];
    }

    /// <summary>Returns the fingerprint and the results of a run.</summary>
    public static string Observe(ScenarioCell cell, int length) =>
        new BoundedRun(length).Run(cell) is { } run
            ? $"{run.Fingerprint} {string.Join(' ', run.Metrics)} {string.Join(' ', run.Notes)} "
                + JsonSerializer.Serialize(run.Tables)
                + run.UnmetPreconditions.Count
                + $" {run.Workloads.Sum(workload => workload.Whole.Operations.Count)}"
            : "aborted";
}
