using Simulation.Components.Placement;
using Simulation.Components.Sharding;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Swarms;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Follows each component's resharding faults in order of time, and warns about impossible ones.</summary>
internal sealed class ReshardingCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    public void Check()
    {
        IEnumerable<YamlMap> entries = (root["faults"] as YamlList)?.Items.OfType<YamlMap>() ?? [];
        ILookup<string, Change> changes = entries
            .Zip(cell.Faults)
            .Where(pair => pair.Second.Options is IReshardingOptions)
            .Select(pair => new Change(pair.First, pair.Second, (IReshardingOptions)pair.Second.Options))
            .OrderBy(change => change.Fault.At)
            .ToLookup(change => change.Options.Component, StringComparer.Ordinal);
        foreach (PlannedComponent component in cell.Components.Where(one => changes.Contains(one.Name)))
        {
            NodeSite[] servers =
            [
                .. TopologyBuilder
                    .NodesOf(cell.Options.Topology)
                    .Select(node => new NodeSite(node.Name, node.Place)),
            ];
            if (component.Kind.Shards(component.Options, servers) is { } roster)
            {
                Follow(roster, [.. changes[component.Name]]);
                WarnAboutLimits(roster, component.Name, [.. changes[component.Name]]);
            }
        }
    }

    private void WarnAboutLimits(ShardRoster roster, string component, Change[] changes)
    {
        Change? written = Array.Find(changes, one =>
            !SwarmExpansion.IsDrawn(one.Fault.Id, one.Fault.Kind.Name)
        );
        if (written is not null && roster.Risk is { } risk)
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                written.Entry.Span,
                $"'{component}' can reshard, but {risk.Reason}",
                risk.Remedy
            );
        }
        else if (
            written is null
            && !roster.FollowsSwarms
            && DeclaredNames
                .ScalarsOf(root.At("swarm.faults"))
                .FirstOrDefault(name => name.Text == changes[0].Fault.Kind.Name)
                is { } named
        )
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                named.Span,
                $"a swarm reshards '{component}' only if the scenario's own faults do too",
                $"write one '{named.Text}' under 'faults'"
            );
        }
    }

    private void Follow(ShardRoster roster, Change[] changes)
    {
        bool isOrderKnown =
            changes.Length == 1
            || changes.All(one =>
                one.Fault is { Every: null, Upon: null } && one.Fault.Jitter == SimDuration.Zero
            );
        foreach ((YamlMap entry, PlannedFault fault, IReshardingOptions options) in changes)
        {
            string? reason =
                roster.SplitsInPlace && options.Command.Operation == ShardOperation.Split
                    ? "its product splits a shard without copying it"
                    : roster.NoCopyReason;
            if (reason is not null && entry.EntryOf("move") is { } move)
            {
                problems.Warning(
                    ProblemCode.DoesNotFit,
                    move.Key.Span,
                    $"'move' has no effect on '{options.Component}', because {reason}",
                    "remove it"
                );
            }

            if (roster.FindObstacle(options.Command) is not { } obstacle)
            {
                roster.Apply(options.Command);
            }
            else if (
                FaultTargetCheck.IsRequired(entry) && (isOrderKnown || obstacle.Reason == roster.SplitRefusal)
            )
            {
                problems.Warning(
                    ProblemCode.DoesNotFit,
                    (entry["shard"] ?? entry["inject"] ?? entry).Span,
                    $"fault '{fault.Id}' has no effect on '{options.Component}', because {obstacle.Reason}",
                    obstacle.Remedy
                );
            }
        }
    }

    private sealed record Change(YamlMap Entry, PlannedFault Fault, IReshardingOptions Options);
}
