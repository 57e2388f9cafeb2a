using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Setup;

/// <summary>Joins what a component's kind knows from its options with what the world has built.</summary>
/// <param name="layouts">The replica groups of each deployed component.</param>
internal sealed class ComponentFacts(
    ScenarioCell cell,
    PlannedComponent component,
    IReadOnlyDictionary<string, ShardLayout[]> layouts
)
{
    private const int DescriptionLengthMax = 60;

    private readonly ShardLayout[] _shards = layouts.GetValueOrDefault(component.Name) ?? [];
    private readonly FactSources _sources = FactSources.OfComponent(cell, component.Parent ?? component.Name);

    /// <summary>Returns the component's member with its facts and its guarantee.</summary>
    public TopologyMember AddTo(TopologyMember member)
    {
        Assurance? assurance = StoreAssurance.Of(cell, component);
        List<BuiltFact> facts = [.. Describe(member.Description)];

        // An isolation level is a fact already.
        if (
            assurance is { Models: [var model, ..] }
            && component.Options is not IKeyStoreOptions { Isolation: not null }
        )
        {
            SetupFact fact = SetupFact.Text(FactTopic.Replication, SetupFact.Guarantee, model) with
            {
                Value = null,
                SetBy =
                [
                    "consistency",
                    "replication.consistency",
                    "protocol",
                    "replication.protocol",
                    "raft.reads",
                ],
            };
            facts.Add(_sources.Of(InContext(fact)));
        }

        return member with
        {
            Facts = facts,
            Assurance = assurance,
        };
    }

    /// <summary>Returns the facts that the component's options determine.</summary>
    private IEnumerable<SetupFact> Planned() =>
        ComponentGraph.Find(cell.Components, component.Parent ?? "") is { } parent
            ? parent.Kind.Facts(parent.Options).Where(fact => $"{parent.Name}.{fact.Part}" == component.Name)
            : component.Kind.Facts(component.Options).Where(fact => fact.Part is null);

    /// <summary>Returns all facts in the order in which reports show them.</summary>
    /// <param name="description">The component's own summary, which is used if its kind has no facts.</param>
    private BuiltFact[] Describe(string description)
    {
        SetupFact[] planned = [.. Planned()];

        // The summary of a program can contain its command line.
        if (
            planned is []
            && component.Kind.Programs is null
            && description.Length is > 0 and <= DescriptionLengthMax
            && !Redaction.IsSensitive(description)
        )
        {
            return [new(new(FactTopic.Size, "kind", null, new("", description, "")), FactSource.Written)];
        }

        return
        [
            .. planned
                .Where(fact => fact.ChoosesAmong is null || HasChoice(fact.ChoosesAmong))
                .Where(fact => fact.PlacedCopies is not { } copies || HasChoiceOfRegions(copies))
                .DefaultIfEmpty(SetupFact.Instances("node"))
                .SelectMany(fact =>
                    fact.InstanceNoun is null
                        ? [_sources.Of(InContext(fact))]
                        : new SizeFacts(cell, _sources, _shards).Of(fact)
                )
                .Where(one => !Redaction.IsSensitive(one.Fact.Phrase.ToString())),
        ];
    }

    /// <summary>Returns whether the component itself chooses among several replicas of some of its callees.</summary>
    private bool HasChoice(Func<object, bool> includes) =>
        !cell.Components.Any(one => one.Kind.BalancesCallsOfUsed && one.Uses.Contains(component.Name))
        && component.Callees.Any(name =>
            includes(ComponentGraph.Find(cell.Components, name)!.Options)
            && layouts.GetValueOrDefault(name) is [{ Replicas.Count: > 1 }]
        );

    /// <summary>Returns whether the placement decides which regions have the copies of a key.</summary>
    private bool HasChoiceOfRegions(int copies) =>
        _shards is [{ Replicas: var nodes }, ..]
        && nodes.Count > copies
        && nodes.Any(node => node.Place.Region != nodes[0].Place.Region);

    /// <summary>Marks a fact as a detail if it limits nothing in this scenario.</summary>
    private SetupFact InContext(SetupFact fact)
    {
        if (
            ReferenceEquals(fact, SetupFact.UnlimitedCpu)
            && cell.Options.Topology.MessageCost > SimDuration.Zero
        )
        {
            // The topology charges for each message, so the CPU is not unlimited.
            return fact with { Phrase = new("", "no", " CPU cost beyond 'message-cost'"), IsDetail = true };
        }

        if (fact.IsPerRegion && cell.Options.Topology.Regions.Count > 1)
        {
            fact = fact with { Phrase = fact.Phrase with { After = fact.Phrase.After + " per region" } };
        }

        return LimitsNothing(fact) ? fact with { IsDetail = true } : fact;
    }

    private bool LimitsNothing(SetupFact fact)
    {
        if (
            fact.Path == KeyRules.DefaultReadLevelKey
            && cell.Workloads.Count > 0
            && cell.Workloads.All(one => one.Reads.Level is not null)
        )
        {
            return true;
        }

        // A single replica agrees with itself.
        if (fact.Topic == FactTopic.Replication)
        {
            return component.Kind.Part is ComponentPart.Store or ComponentPart.Cache
                && _shards is [{ Replicas.Count: 1 }, ..];
        }

        // A script chooses its own keys and transactions.
        if (cell.Script is not null)
        {
            return false;
        }

        return fact.IsOfTransactions
            ? !_sources.IsWritten(fact.Path) && !cell.Workloads.Any(RunsTransactions)
            : cell.Workloads.Sum(one => (long)one.Keys.Count) <= fact.KeysMax;
    }

    private bool RunsTransactions(WorkloadOptions workload) =>
        cell.Kinds.FindWorkload(workload.Kind)?.Language == ClientLanguage.Transactions;
}
