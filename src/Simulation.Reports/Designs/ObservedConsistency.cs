using Simulation.Checkers;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Names the consistency that clients observed in a few words.</summary>
internal static class ObservedConsistency
{
    /// <summary>Returns the observed models, of which a result such as <c>diverged</c> has none.</summary>
    public static IEnumerable<ConsistencyModel> ModelsIn(ObservedModels observed) =>
        observed.Names.Select(ConsistencyModels.Find).OfType<ConsistencyModel>();

    /// <summary>Returns whether a result is known to violate a model that another one satisfies.</summary>
    public static bool IsWeaker(ObservedModels result, ObservedModels other) =>
        !result.IsLowerBound
        && ModelsIn(other)
            .Any(model => !ModelsIn(result).Any(held => ConsistencyModels.Implies(held, model)));

    /// <summary>Returns the strongest models that held under every seed.</summary>
    /// <param name="seeds">The observed consistency of at least one run.</param>
    public static ObservedModels Common(IEnumerable<ObservedModels> seeds)
    {
        ObservedModels[] results = [.. seeds.Distinct()];
        ObservedModels[] others = [.. results.Where(one => !ModelsIn(one).Any())];
        if (results.Length == 1 || others.Length > 0)
        {
            // A seed under which no model held, or none was decided, leaves nothing in common.
            return others.FirstOrDefault(one => !one.IsUnknown) ?? others.FirstOrDefault() ?? results[0];
        }

        IReadOnlyList<ConsistencyModel> common = ConsistencyModels.Strongest([
            .. ConsistencyModels.All.Where(model =>
                results.All(one => ModelsIn(one).Any(held => ConsistencyModels.Implies(held, model)))
            ),
        ]);
        return common.Count == 0
            ? new(["varies by seed"])
            : new([.. common.Select(model => model.Name)], results.All(one => one.IsLowerBound));
    }

    /// <summary>Appends the number of reads of all seeds to an observed model that rests on few.</summary>
    public static string WithReads(ObservedModels observed, Design design, string workload)
    {
        int? reads = design.Seeds.Sum(run =>
            run.Models.Where(one => one.Workload == workload).Max(one => one.Reads)
        );
        return ModelsIn(observed).Any() && ReadCounts.DescribeFew(reads) is { } few
            ? $"{observed} ({few}{(design.Seeds.Count > 1 ? " in all runs" : "")})"
            : observed.ToString();
    }
}
