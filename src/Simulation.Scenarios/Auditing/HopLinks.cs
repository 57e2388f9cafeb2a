using Simulation.Components;

namespace Simulation.Scenarios.Auditing;

/// <summary>Connects each hop of a history to the hops that the declared flows require it to cause.</summary>
internal static class HopLinks
{
    public static void Connect(WriteSource source, FlowGraph graph, WriteLineage lineage)
    {
        foreach (Hop hop in source.Hops)
        {
            hop.Equivalents.AddRange(source.Hops.Where(other => CanStandIn(other, hop)));
            Relay[] relays = [.. hop.Store.Relays.Where(relay => Applies(relay, hop.Path, graph))];
            IEnumerable<Relay[]> alternatives = hop.Store.Deployed.DeliversOnce
                ? [relays]
                : relays.GroupBy(relay => (relay.Owner, relay.Flow.Step)).Select(same => same.ToArray());
            foreach (Relay[] competing in alternatives.Where(competing => competing.Length > 0))
            {
                (Hop Hop, Relay Relay)[] effects =
                [
                    .. from relay in competing
                    from other in source.Hops
                    where IsEffect(other, hop, relay)
                    select (other, relay),
                ];
                Array.ForEach(effects, effect => effect.Hop.Upstream.Add((hop, effect.Relay)));
                hop.Obligations.Add(
                    new Obligation(competing, effects, BacklogOf(competing[0], source, lineage))
                );
            }
        }
    }

    /// <summary>
    /// Returns whether a write on one hop also explains an acknowledgement on another. It does if the write was
    /// renumbered on its way, or if an idempotency key made the store skip the second one.
    /// </summary>
    private static bool CanStandIn(Hop other, Hop hop) =>
        other != hop
        && other.Store == hop.Store
        && other.Path.WritingStep == hop.Path.WritingStep
        && (
            other.Path.FirstRouteAfter(hop.Path) is not null
            || (hop.Path.Parent is not null && other.Path.Route.Step == hop.Path.Route.Step)
        );

    /// <summary>Returns whether a relay carries the writes on a path.</summary>
    private static bool Applies(Relay relay, WritePath path, FlowGraph graph)
    {
        if (!relay.Flow.IsOwnWritesOnly || path.Route.Caller == relay.Owner.Name)
        {
            return true;
        }

        return path.Parent is null
            ? path.Source.Workloads.Any(workload => Reaches(workload.Target, relay.Owner, graph))
            : graph.Find(path.Route.Target) is { } entry && Reaches(entry, relay.Owner, graph);
    }

    /// <summary>Returns whether a write reaches a component without having to get a new number.</summary>
    private static bool Reaches(FlowNode entry, FlowNode target, FlowGraph graph) =>
        entry.Behind().Contains(target)
        || graph.Relays.Any(relay =>
            relay.Owner.Forwards.Count > 0
            && relay.To != relay.Owner
            && entry.Behind().Contains(relay.Owner)
            && Reaches(relay.To, target, graph)
        );

    private static bool IsEffect(Hop effect, Hop cause, Relay relay)
    {
        // An outbox gives the row and its event the same parent, so their paths branch before the owner's route.
        WritePath fork =
            relay.Owner != relay.From && cause.Path.Route.Caller == relay.Owner.Name
                ? cause.Path.Parent!
                : cause.Path;
        bool isEnd = relay.Ends.Contains(effect.Store);
        if (effect == cause || effect.Path == fork)
        {
            return effect != cause && isEnd && relay.Owner.Forwards.Count > 0;
        }

        return effect.Path.FirstRouteAfter(fork) is { } route
            && (route.Caller == relay.Owner.Name || IsRenumberedBehind(relay, route))
            && (relay.Flow.Step ?? route.Step) == route.Step
            && (isEnd || (route.Kind == WriteKind.DeadLetter && effect.Path.Parent == fork));
    }

    /// <summary>
    /// Returns whether a route starts behind a relay that keeps the numbers of its writes, such as at the service
    /// through which an outbox relay writes to a database.
    /// </summary>
    private static bool IsRenumberedBehind(Relay relay, WriteRoute route) =>
        relay.Owner.Forwards.Count > 0 && relay.To.Behind().Any(node => node.Name == route.Caller);

    private static HashSet<int>? BacklogOf(Relay relay, WriteSource source, WriteLineage lineage)
    {
        WritePath? clientPath = lineage.ClientPathAt(relay.From);
        return relay
            .Backlog?.Select(write => lineage.Trace(write, clientPath))
            .Where(write => write.Path?.Source == source)
            .Select(write => write.Origin)
            .ToHashSet();
    }
}
