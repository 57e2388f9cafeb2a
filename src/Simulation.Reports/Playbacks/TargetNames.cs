using Simulation.Kernel.Topologies;
using Simulation.Reports.Topologies;
using Simulation.Results.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>The subject or object of a sentence.</summary>
internal sealed record NounPhrase(string Text, bool IsPlural = false)
{
    /// <summary>Whether it starts with a user's name for something, which keeps its case in a sentence.</summary>
    public bool IsName { get; init; }
}

/// <summary>Names what a fault hit in a few words, such as <c>region eu</c> or <c>api on n1 and n2</c>.</summary>
internal sealed class TargetNames(TopologyOutcome topology)
{
    private const int NamesMax = 3;

    private static readonly (string Noun, Func<Place, string> NameOf)[] Domains =
    [
        ("region", place => place.Region),
        ("cloud", place => place.Cloud),
        ("zone", place => place.Zone.Length == 0 ? "" : $"{place.Region}/{place.Zone}"),
    ];

    private readonly int[] _servers =
    [
        .. from node in topology.Nodes.Index() where !node.Item.IsClient select node.Index,
    ];

    /// <summary>Names the target of an activation, or returns null if it is not known.</summary>
    public NounPhrase? Of(FaultActivation hit)
    {
        NounPhrase members = Join([.. hit.Members.Select(member => topology.Members[member].Name)]);
        return hit switch
        {
            { Links: [{ IsOneWay: true } link] } => new(
                $"the link from {Of(link.From).Text} to {Of(link.To).Text}"
            ),
            { Links: [var link] } => new($"the link between {Of(link.From).Text} and {Of(link.To).Text}"),
            { Links: [{ IsOneWay: false } first, ..] }
                when hit.Links.All(link => link.From.SetEquals(first.From)) => new(
                $"the links of {Of(first.From).Text} with {Of(hit.Links.SelectMany(link => link.To)).Text}",
                IsPlural: true
            ),
            { Links.Count: > 1 } => new("several links", IsPlural: true),
            { Members.Count: > 0, Shards: [_, ..] shards } => new(
                (shards.Count > 1 ? "shards " : "shard ")
                    + $"{Prose.List(shards.Select(shard => $"{shard}"), NamesMax)} of {members.Text}",
                shards.Count > 1
            ),
            { Members.Count: > 0 } when hit.Nodes.Any(node => !topology.Nodes[node].IsClient) => members with
            {
                Text = $"{members.Text} on {Of(hit.Nodes).Text}",
            },
            { Members.Count: > 0 } => members,
            { Nodes.Count: > 0 } => Of(hit.Nodes),
            _ => null,
        };
    }

    /// <summary>Names some nodes, by their failure domains if they are all the servers of those.</summary>
    public NounPhrase Of(IEnumerable<int> nodes)
    {
        int[] servers = [.. _servers.Intersect(nodes)];
        if (servers.Length == 0)
        {
            return nodes.ToArray() is [var client]
                ? new($"client {topology.Nodes[client].Name}")
                : new("clients", IsPlural: true);
        }

        if (servers.Length > 1 && servers.Length == _servers.Length)
        {
            return new("all nodes", IsPlural: true);
        }

        foreach ((string noun, Func<Place, string> nameOf) in Domains)
        {
            string DomainOf(int node) => topology.Nodes[node].Place is { } place ? nameOf(place) : "";
            string[] names = [.. servers.Select(DomainOf).Distinct(StringComparer.Ordinal)];
            bool isWhole = !_servers
                .Except(servers)
                .Select(DomainOf)
                .Append("")
                .Intersect(names, StringComparer.Ordinal)
                .Any();
            if (isWhole && names.Length < servers.Length && names.Length <= NamesMax)
            {
                return new($"{noun}{(names.Length > 1 ? "s" : "")} {Join(names).Text}", names.Length > 1);
            }
        }

        return servers.Length > NamesMax
            ? new(Figures.Some(servers.Length, "node"), IsPlural: true)
            : Join([.. servers.Select(node => topology.Nodes[node].Name)]);
    }

    /// <summary>
    /// Names the two sides of a link. Unless it has a direction, the first is the one that loses all clients, or else
    /// the one with fewer servers.
    /// </summary>
    public (NounPhrase Near, NounPhrase Far) SidesOf(TopologyLink link)
    {
        int SizeOf(IReadOnlySet<int> side) =>
            KeepsClients(side) ? int.MaxValue : _servers.Count(side.Contains);
        return link.IsOneWay || SizeOf(link.From) <= SizeOf(link.To)
            ? (OfSide(link.From), OfSide(link.To))
            : (OfSide(link.To), OfSide(link.From));
    }

    private NounPhrase OfSide(IReadOnlySet<int> side)
    {
        NounPhrase servers = Of(side);
        return KeepsClients(side)
            ? servers with
            {
                Text = $"{servers.Text}{(servers.IsPlural ? "," : "")} and the clients",
                IsPlural = true,
            }
            : servers;
    }

    /// <summary>Returns whether a side has servers and all clients, even some in a region of the other.</summary>
    private bool KeepsClients(IReadOnlySet<int> side)
    {
        string? RegionOf(int node) => topology.Nodes[node].Place?.Region;
        int[] clients = [.. topology.Units.Select(unit => unit.Node).Except(_servers)];
        return clients.All(side.Contains)
            && _servers.Any(side.Contains)
            && _servers
                .Except(side)
                .IntersectBy(clients.Select(RegionOf), RegionOf, StringComparer.Ordinal)
                .Any();
    }

    private static NounPhrase Join(string[] names) =>
        new(
            names.Length is > 1 and <= NamesMax
                ? $"{string.Join(", ", names[..^1])} and {names[^1]}"
                : TopologyView.List(names, NamesMax),
            names.Length > 1
        )
        {
            IsName = true,
        };
}
