using Simulation.Components.Placement;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Quantities;
using Simulation.Language.Format;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>Collects the figures of a layout that has passed its trials.</summary>
internal sealed class LayoutDescriber(Survivor survivor, TrialPlan plan, LayoutRecord record)
{
    private readonly ScenarioCell _cell = plan.Layout.Run.Scenario!;
    private readonly TrialOutcome _healthy = record.Outcomes.First(one => one.Trial == TrialPlan.Healthy);

    private Proposal Proposal => survivor.Proposal;

    /// <summary>Returns the layout for the report.</summary>
    /// <param name="explain">Describes a smaller layout that was ruled out.</param>
    public PassingChange Describe(Func<Proposal, Rejection, RuledOutLayout> explain)
    {
        TrialOutcome worst = record
            .Outcomes.Where(one => one.Trial is { NeedsRecovery: true, Load: TrialLoad.Written })
            .MaxBy(one => (one.Rto, one.Latency))!;
        LayoutTrial? caveat = record
            .Outcomes.Find(one => one.Rejections.Any(other => !other.IsOfMargin))
            ?.Trial;
        TierFigures[] tiers = [.. Proposal.Sizes.Select(size => FiguresOf(size, explain))];
        string repeat = plan.CommandOf(caveat ?? worst.Trial) ?? plan.CommandOf(new(TrialKind.OwnRun))!;
        IEnumerable<SiteNodes> sites = Proposal.Counts.Select(site => new SiteNodes(
            site.Key,
            RegionOf(site.Key).Cloud,
            site.Value,
            plan.Layout.Leaders.Count(node => node.Place.Region == site.Key)
        ));
        return new(Proposal.Candidate.Changes, survivor.Caveats, [], repeat)
        {
            IsLayout = true,
            Description = Proposal.Description,
            Figures = new(
                [.. sites],
                Proposal.SettingText,
                record.Outcomes.Count(one => one.Rejections.Count == 0)
            )
            {
                Tiers = tiers,
                Design = DesignText.Of(Proposal.Written, _cell),
                DesignName = DesignText.NameOf(Proposal.Written),
                Losses = [.. Losses()],
                Cost = tiers.All(one => one.Cost is not null)
                    ? _healthy.Cost! with
                    {
                        Nodes = new(tiers.Sum(one => one.Cost!.Value.Micros)),
                    }
                    : null,
                Traffic = _healthy.Cost?.Traffic,
                AddedNodes = [.. plan.Layout.AddedNodes],
                UnbilledNodes = [.. plan.Layout.AddedNodes.Except(RouterNodes(), StringComparer.Ordinal)],
                Warnings = record.Warnings,
                Latency = _healthy.Latency,
                WorstRto = worst.Rto,
                WorstFailure = worst.Trial.Condition,
                RepeatedCaveat = caveat?.Condition,
            },
        };
    }

    private RegionOptions RegionOf(string name) =>
        _cell.Options.Topology.Regions.First(one => one.Key == name).Value;

    /// <summary>Returns the nodes of components that need no servers, such as name servers.</summary>
    private IEnumerable<string> RouterNodes() =>
        from component in _cell.Components
        where !Tier.SizingOf(component).NeedsServers
        from replica in plan.Census.Of(component.Name) ?? []
        select replica.Node;

    /// <summary>Returns the worst figures of each place over the trials that lose it.</summary>
    private IEnumerable<LossFigures> Losses() =>
        from outcome in record.Outcomes
        where outcome.Trial.Load == TrialLoad.Written
        where outcome.Trial.Kind is TrialKind.Lost or TrialKind.CutOffThenLost or TrialKind.LongCutThenLost
        group outcome by outcome.Trial.Place! into same
        let timed = same.Where(one => one.Trial.NeedsRecovery)
        select new LossFigures(
            same.Key.Level,
            same.Key.Name,
            timed.Max(one => one.Rto),
            same.Max(one => one.LostWrites),
            same.Max(one => one.Rpo),
            timed.Max(one => one.Latency)
        );

    private TierFigures FiguresOf(TierSize size, Func<Proposal, Rejection, RuledOutLayout> explain)
    {
        Tier tier = size.Tier;
        NodeSite[] nodes = tier.NodesIn(_cell);
        IEnumerable<SiteNodes> zones =
            from site in size.Counts.Keys
            from place in tier.PlacesIn(site, RegionOf(site))
            let own = Array.FindAll(nodes, node => node.Place == place)
            select new SiteNodes(site, place.Cloud, own.Length, own.Intersect(plan.Layout.Leaders).Count())
            {
                Zone = place.Zone,
            };

        // A provider does not bill by the node.
        bool hasPrice =
            _healthy.Cost is not null && !ManagedProducts.Of(_cell).Any(one => tier.Includes(one.Component));
        Money cost = new(
            nodes.Sum(node =>
                CostMeasurer.OfNode(_cell.Options.Topology, RegionOf(node.Place.Region), node.Name).Micros
            )
        );
        return new(tier.Name, [.. tier.Components.Select(one => one.Name)], [.. zones])
        {
            Cost = hasPrice ? cost : null,
            Smaller = Proposal.IsSized ? WhyNotSmaller(size, explain) : null,
        };
    }

    /// <summary>Returns the reason against the next smaller size, or null if the search has none.</summary>
    private RuledOutLayout? WhyNotSmaller(TierSize size, Func<Proposal, Rejection, RuledOutLayout> explain)
    {
        if (survivor.Smaller.TryGetValue(size.Tier, out (Proposal Proposal, Rejection Rejection) failed))
        {
            TierSize smaller = failed.Proposal.SizeOf(size.Tier);
            return explain(failed.Proposal, failed.Rejection) with
            {
                Description =
                    smaller.Counts.Count > 1
                        ? $"{smaller.Shape} servers"
                        : Figures.Some(smaller.Total, "server"),
            };
        }

        string? reason =
            size.Total == Tier.SurvivingSizeMin && !size.Tier.IsFixed ? "fails when its own place does"
            : size.Tier.IsScalable && size.Total == size.Tier.Minimum && size.Total > 1
                ? $"has too few nodes for the {size.Total} instances that its settings ask for"
            : null;
        return reason is null ? null : new("", Figures.Some(size.Total - 1, "server"), [], reason);
    }
}
