using Simulation.Components;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Faults;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Swarms;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reports faults that their targets cannot perform.</summary>
internal sealed class FaultTargetCheck(
    YamlMap root,
    IReadOnlyList<PlannedComponent> components,
    KindCatalog kinds,
    ProblemList problems
)
{
    public void Check()
    {
        foreach (YamlMap fault in (root["faults"] as YamlList)?.Items.OfType<YamlMap>() ?? [])
        {
            CheckHasProcesses(fault["service"]);
            if (fault["inject"] is not YamlScalar inject || kinds.FindFault(inject.Text) is not { } kind)
            {
                continue;
            }

            if (kind.ComponentKind is null && IsRequired(fault))
            {
                CheckSomeTarget(kind, inject, (fault["service"] as YamlScalar)?.Text);
            }
            else if (
                kind.ComponentKind is not null
                && fault["component"] is YamlScalar name
                && components.FirstOrDefault(one => one.Name == name.Text) is { } target
            )
            {
                CheckTarget(kind, fault, name, target);
            }
        }
    }

    /// <summary>Returns false if a fault is optional or was drawn by a swarm, which ignores abilities.</summary>
    public static bool IsRequired(YamlMap fault) => !Automation.IsMarkedOptional(fault) && !IsDrawn(fault);

    private static bool IsDrawn(YamlMap fault) =>
        (fault["id"], fault["inject"]) is (YamlScalar id, YamlScalar kind)
        && SwarmExpansion.IsDrawn(id.Text, kind.Text);

    /// <summary>Returns whether a component can perform a fault.</summary>
    public static bool Fits(FaultKind kind, PlannedComponent target) =>
        kind.Requires != StoreAbilities.None && target.Kind.Abilities(target.Options) is { } abilities
            ? abilities.HasFlag(kind.Requires)
            : kind.Requires != StoreAbilities.OperatorPromotion
                && (kind.ComponentKind is null || kind.ComponentKind == target.Kind.Name);

    private static FaultShortfall? RefusalOf(FaultKind kind, PlannedComponent target) =>
        kind.Requires switch
        {
            StoreAbilities.Resharding => target.Kind.ReshardingRefusal(target.Options),
            StoreAbilities.OperatorPromotion => target.Kind.PromotionRefusal(target.Options),
            _ => null,
        };

    private string DescribeMismatch(FaultKind kind, PlannedComponent target)
    {
        if (RefusalOf(kind, target) is { } refusal)
        {
            return $"'{kind.Name}' cannot act on '{target.Name}', because {refusal.Reason}";
        }

        if (target.Kind.Name == kind.ComponentKind && HasFixedMembers(kind, target))
        {
            return $"'{kind.Name}' is not modelled for '{target.Name}', because it or its product "
                + $"sets '{FixedMembers.Section}'";
        }

        string need = kind.Requires switch
        {
            StoreAbilities.Resharding => "acts on a component of kind 'database', a quorum ring or a cache",
            StoreAbilities.ReplicaMoves => "acts on a database with Raft shards and no 'isolation'",
            StoreAbilities.MemberChanges => "acts on a Raft-based kv-store without bounded staleness",
            StoreAbilities.Handover => "acts on a message-broker or store whose leader can hand over",
            StoreAbilities.Repair => "acts on a store with the quorum protocol",
            StoreAbilities.ForcedPromotion => "promotes a replica only in a Raft or primary-backup group",
            StoreAbilities.OperatorPromotion => "is modelled only for a primary with standbys",
            _ => $"acts on a component of kind '{kind.ComponentKind}'",
        };
        return kind.Requires == StoreAbilities.None
            ? $"'{kind.Name}' {need}, but '{target.Name}' is of kind '{target.Kind.Name}'"
            : $"'{kind.Name}' {need}, which '{target.Name}' is not";
    }

    /// <summary>Warns if a fault that chooses its own target has candidates, and fits none of them.</summary>
    private void CheckSomeTarget(FaultKind kind, YamlScalar name, string? service)
    {
        PlannedComponent[] candidates =
        [
            .. components.Where(one => service is null ? one.Kind.HasLeaders : one.Name == service),
        ];
        if (candidates.Length > 0 && !candidates.Any(one => Fits(kind, one)))
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                name.Span,
                DescribeMismatch(kind, candidates[0]),
                "remove the fault, unless another design needs it"
            );
        }
    }

    private void CheckTarget(FaultKind kind, YamlMap fault, YamlScalar name, PlannedComponent target)
    {
        foreach (string key in target.Kind.Name == kind.ComponentKind ? kind.KeysOfOtherKinds : [])
        {
            if (fault.EntryOf(key) is { } entry)
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    entry.Key.Span,
                    $"'{key}' has no effect on a component of kind '{kind.ComponentKind}'",
                    "remove it"
                );
            }
        }

        if (kind.Requires == StoreAbilities.ReplicaMoves && Fits(kind, target) && IsCaptured(target))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                name.Span,
                $"simlab does not model '{kind.Name}' on '{target.Name}' while its changes are captured",
                "remove the fault"
            );
        }

        if (Fits(kind, target))
        {
            return;
        }

        string[] fitting = [.. components.Where(one => Fits(kind, one)).Select(one => one.Name)];
        problems.Add(
            new Problem(
                name.Span,
                ProblemCode.DoesNotFit,
                ProblemSeverity.Error,
                DescribeMismatch(kind, target),
                RefusalOf(kind, target) is { } refusal ? refusal.Remedy
                    : fitting.Length > 0 ? "use " + string.Join(" or ", fitting)
                    : target.Kind.Name == kind.ComponentKind && HasFixedMembers(kind, target)
                        ? $"remove the fault, or use Raft without a product and without '{FixedMembers.Section}'"
                    : "add such a component, or remove the fault"
            )
        );
    }

    private bool IsCaptured(PlannedComponent target) =>
        components.Any(one =>
            WrittenAt(one, "by") is YamlScalar { Text: "change-data-capture" }
            && (WrittenAt(one, "source") as YamlScalar)?.Text == target.Name
        );

    private bool HasFixedMembers(FaultKind kind, PlannedComponent target) =>
        FixedMembers.Excludes(kind) && WrittenAt(target, FixedMembers.Section) is YamlMap;

    private YamlNode? WrittenAt(PlannedComponent target, string path) =>
        ((root["components"] as YamlMap)?[target.Name] as YamlMap)?.At(path);

    private void CheckHasProcesses(YamlNode? service)
    {
        if (service is YamlScalar name && ComponentGraph.IsRouter(components, name.Text))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                name.Span,
                $"'{name.Text}' has no process that could fail",
                "use " + string.Join(" or ", ComponentGraph.Find(components, name.Text)!.Uses)
            );
        }
    }
}
