using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>The components that a workload's requests reach, and what they promise.</summary>
internal sealed class ReachedStores
{
    private readonly List<TopologyMember> _reached = [];

    /// <summary>Follows the requests of a workload.</summary>
    /// <param name="topology">The design, or null if it is not known.</param>
    public ReachedStores(TopologyOutcome? topology, string workload)
    {
        List<int> found =
        [
            .. from member in (topology?.Members ?? []).Index()
            where member.Item.Role == MemberRole.Clients && member.Item.Name == workload
            select member.Index,
        ];
        for (int next = 0; next < found.Count; next++)
        {
            int[] callees =
            [
                .. topology!
                    .Calls.Where(call => call.Role == CallRole.Request && call.From == found[next])
                    .Select(call => call.To)
                    .Except(found),
            ];
            found.AddRange(callees);
            _reached.AddRange(callees.Select(index => topology.Members[index]));
        }
    }

    /// <summary>The components that can answer a read from their own data.</summary>
    private TopologyMember[] Stores =>
        [.. _reached.Where(one => one is { Role: MemberRole.Stateful, Kind: not "message-broker" })];

    /// <summary>Returns whether every store promises a model, or null if there is none.</summary>
    public bool? Promise(string model) => Stores is [] ? null : Stores.All(store => Promises(store, model));

    /// <summary>Returns why clients can see a model broken that a store promises, or null.</summary>
    public string? DescribeDetour(string model)
    {
        TopologyMember[] others = [.. Stores.Where(one => !Promises(one, model))];
        IEnumerable<TopologyMember> between = others is []
            ? _reached.Where(one => one.Role == MemberRole.Stateless)
            : others;
        return Array.Find(Stores, store => Promises(store, model)) is { } promiser && between.Any()
            ? $"{promiser.Name} provides {model}, but reads go through {Prose.List(between.Select(one => one.Name))}."
            : null;
    }

    private static bool Promises(TopologyMember store, string model) =>
        store.Assurance?.Models.Any(stated => Guarantee.Implies(stated, model)) == true;
}
