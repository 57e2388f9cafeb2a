using Simulation.Components;
using static Simulation.Components.OptionCondition;

namespace Simulation.Stores;

/// <summary>The conditions under which the protocol settings of a store have an effect.</summary>
internal static class StoreConditions
{
    /// <summary>Returns the conditions for a store with valid options.</summary>
    public static IEnumerable<OptionCondition> Of(StorePlan plan)
    {
        KvStoreOptions options = plan.Written;
        string protocol = plan.Protocol.Name;
        OptionCondition ForProtocols(string key, params string[] protocols) =>
            new(
                protocols.Contains(protocol),
                [key],
                $"with the {protocol} protocol",
                $"use the {string.Join(" or ", protocols.Take(2))} protocol"
            );

        return
        [
            .. from reader in StoreProtocol.All
            from section in reader.Sections
            group reader.Name by section into readers
            select ForProtocols(readers.Key, [.. readers]),
            ForProtocols("conflict", options.Conflict == ConflictRule.Merge ? "crdt" : "multi-leader"),
            Excludes("'staleness'", options.Staleness is not null, "bounded-staleness.max-age"),
            .. StoreProtocol.All.SelectMany(one => one.ConditionsOf(options, plan.Settings)),
        ];
    }
}
