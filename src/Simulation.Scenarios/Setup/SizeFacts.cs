using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Setup;

/// <summary>Counts a component's instances and their nodes in the deployed world.</summary>
internal sealed class SizeFacts(ScenarioCell cell, FactSources sources, ShardLayout[] shards)
{
    private const int PlacesMax = 3;

    private readonly Node[] _nodes = [.. shards.SelectMany(shard => shard.Replicas).Distinct()];
    private readonly int _replicasPerShard = shards
        .Select(shard => shard.Replicas.Count)
        .DefaultIfEmpty()
        .Max();

    /// <summary>Returns the facts that replace one of <see cref="SetupFact.Instances"/>.</summary>
    public IEnumerable<BuiltFact> Of(SetupFact planned)
    {
        if (shards is [])
        {
            yield break;
        }

        string noun = _replicasPerShard > planned.CopiesOfKey ? "node" : planned.InstanceNoun!;
        SetupFact counted = SetupFact.Count(planned.Topic, planned.Path, _replicasPerShard, noun);
        bool isSharded = shards.Length > 1;
        bool isListed = !isSharded && sources.CountOf(SetupFact.RunsOn) == _replicasPerShard;
        BuiltFact size = sources.Of(
            counted with
            {
                InstanceNoun = noun,
                Value = planned.Path == SetupFact.RunsOn ? null : counted.Value,
                Phrase = counted.Phrase with
                {
                    After = counted.Phrase.After + (isSharded ? " per shard" : DescribePlaces()),
                },
                SetBy = isListed ? [.. planned.SetBy, SetupFact.RunsOn] : planned.SetBy,
            }
        );

        // A 'runs-on' that names a region chooses the place, but not the number.
        bool isImplied =
            planned.Path == SetupFact.RunsOn && !isListed && !planned.SetBy.Any(sources.IsWritten);
        yield return isImplied && size.Source == FactSource.Written
            ? size with
            {
                Source = FactSource.Default,
            }
            : size;
        if (_nodes.Length < shards.Sum(shard => shard.Replicas.Count) || isSharded)
        {
            yield return OfNodes(isSharded);
        }

        if (shards[0].Voters.Except(_nodes).ToArray() is [_, ..] voters)
        {
            string added = Array.TrueForAll(voters, node => node.IsImplicit) ? "added " : "";
            SetupFact vote = SetupFact.Count(
                FactTopic.Size,
                "primary-backup.arbiter.runs-on",
                voters.Length,
                $"{added}node that votes on a failover",
                $"{added}nodes that vote on a failover"
            );
            yield return sources.Of(vote with { Value = null });
        }
    }

    private BuiltFact OfNodes(bool isSharded)
    {
        bool isShared = _nodes.Length < shards.Sum(shard => shard.Replicas.Count);
        SetupFact nodes = SetupFact.Count(
            FactTopic.Size,
            "placement",
            _nodes.Length,
            isShared ? "node" : "separate node"
        );
        return sources.Of(
            nodes with
            {
                Value = null,
                Phrase = new(
                    isShared ? "sharing " : "on ",
                    nodes.Phrase.Amount,
                    nodes.Phrase.After + (isSharded ? DescribePlaces() : "")
                ),
                SetBy = sources.CountOf(SetupFact.RunsOn) == _nodes.Length ? [SetupFact.RunsOn] : [],
            }
        );
    }

    /// <summary>Returns a suffix such as <c> (2 in us, 3 in eu)</c>. Zones count if there is only one region.</summary>
    private string DescribePlaces()
    {
        IReadOnlyList<Node> counted = shards is [var only] ? only.Replicas : _nodes;
        IReadOnlyList<KeyValuePair<string, RegionOptions>> regions = cell.Options.Topology.Regions;
        bool byZone = regions.Count == 1;

        // A node that simlab adds can be outside the scenario's places.
        if (
            !counted.All(node =>
                regions.Any(region => region.Key == node.Place.Region)
                && !(byZone && node.Place.Zone.Length == 0)
            )
        )
        {
            return "";
        }

        KeyValuePair<string, int>[] places =
        [
            .. counted.CountBy(
                node => byZone ? $"zone {node.Place.Zone}" : node.Place.Region,
                StringComparer.Ordinal
            ),
        ];
        return places.Length switch
        {
            1 => $" in {places[0].Key}",
            _ when places.Length > PlacesMax || (byZone && Array.TrueForAll(places, one => one.Value == 1)) =>
                $" in {places.Length} {(byZone ? "zones" : "regions")}",
            _ => $" ({string.Join(", ", places.Select(one => $"{one.Value} in {one.Key}"))})",
        };
    }
}
