using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Setup;

namespace Simulation.Experiments.Variations;

/// <summary>Finds the caveats that follow from what the stores guarantee, which a run may never exercise.</summary>
internal static class GuaranteeChanges
{
    /// <summary>Returns each lost guarantee as a caveat, unless the scenario checks the one that it needs.</summary>
    public static (Caveat[] Caveats, Price[] Prices) Compare(
        ScenarioCell before,
        ScenarioCell after,
        Candidate change
    )
    {
        Claim[] claims =
        [
            .. after.Expectations.Where(one => !one.IsWarning).Select(one => Claims.Of(one.Expectation)),
        ];
        Price[] weaker =
        [
            .. LostGuarantees
                .Consistency(before, after)
                .Select(one => new Price($"guarantee of {one.Store}", one.Before, one.After)),
        ];
        bool checksConsistency = claims.Any(one => one.MeasuresStaleness || one.Kind == ClaimKind.History);
        IEnumerable<string> ofFallbacks = change
            .Edits.Where(one => one.Control.Domain.InventsReads)
            .Select(_ => "hides failed reads, by answering them with an old or empty value");
        IEnumerable<string> ofConsistency = checksConsistency
            ? []
            : weaker
                .Select(one => $"weakens the {one.Label} from {one.Before} to {one.After}")
                .Concat(ofFallbacks);

        // If the scenario limits losses, the trials show whether the change keeps to that limit.
        IEnumerable<string> ofDurability = claims.Any(one => one.MeasuresLosses)
            ? []
            : LostGuarantees
                .Durability(before, after)
                .Select(store => $"lets {store} lose acknowledged writes");
        return (
            [.. ofConsistency.Concat(ofDurability).Select(text => new Caveat(CaveatKind.TradeOff, text))],
            checksConsistency ? weaker : []
        );
    }

    /// <summary>
    /// Exposes a layout that loses no write only because few are in flight when a place fails. No placement makes
    /// asynchronous replication safe.
    /// </summary>
    /// <param name="layout">The design.</param>
    /// <param name="noLoss">A claim that allows no lost write. Only the stores that it covers count.</param>
    public static Caveat? FindAsynchronousStore(ScenarioCell layout, Claim noLoss)
    {
        bool IsCovered(string store) =>
            (noLoss.Component ?? store) == store
            && layout.Workloads.Any(one =>
                (noLoss.Workload ?? one.Name) == one.Name && WorkloadReach.Includes(layout, one, store)
            );
        return LostGuarantees.StoresThatCanLoseWrites(layout).FirstOrDefault(IsCovered) is { } found
            ? Caveat.Refuted($"can still lose acknowledged writes, because {found} replicates asynchronously")
            : null;
    }
}
