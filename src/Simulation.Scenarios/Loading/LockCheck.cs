using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the target and the guarded store of each lock workload, and each store's <c>fencing</c>.</summary>
/// <param name="cell">The valid cell.</param>
/// <param name="root">The cell's YAML, for the positions of problems.</param>
/// <param name="problems">The list that receives problems.</param>
internal sealed class LockCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    private const string AtomicStores =
        "a database product, or a store that uses raft, chain or primary-backup";

    /// <summary>Reports all problems.</summary>
    public void Check()
    {
        foreach (
            (YamlNode item, WorkloadOptions workload) in ((YamlList)root["workload"]!).Items.Zip(
                cell.Workloads
            )
        )
        {
            if (workload.Kind == LockWorkload.Name)
            {
                CheckTarget(workload.Target, ((YamlMap)item)["target"]!.Span);
            }

            if (workload.Guards is { } guarded)
            {
                CheckGuarded(guarded, ((YamlMap)item)["guards"]!.Span);
            }
        }

        foreach (PlannedComponent store in cell.Components)
        {
            if (
                store.Options is IFencingOptions { Fencing: true }
                && !cell.Workloads.Any(one => one.Guards == store.Name)
            )
            {
                Warn(
                    NodeOf(store.Name).EntryOf("fencing")!.Key.Span,
                    $"'fencing' has no effect because no lock guards '{store.Name}'",
                    $"remove 'fencing', or add 'guards: {store.Name}' to a workload of kind 'lock'"
                );
            }
        }
    }

    private void CheckTarget(string name, SourceSpan where)
    {
        if (!Serves(name, KvFunction.Acquire))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                where,
                $"locks on '{name}' are not modelled",
                $"target {AtomicStores}"
            );
        }
    }

    private void CheckGuarded(string name, SourceSpan where)
    {
        if (!Serves(name, KvFunction.GuardedWrite))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                where,
                $"a lock cannot guard '{name}', which is not a store with atomic conditional writes",
                $"name {AtomicStores}"
            );
        }
        else if (
            cell.Expectations.Any(one =>
                one.Expectation
                    is Expectation.Compare
                    {
                        Metric.Metric: "lost_writes" or "destroyed_writes" or "concurrent_overwrites" or "rpo"
                    } compare
                && MayCoverLocks(compare.Metric)
            )
        )
        {
            Warn(
                where,
                $"lost_writes and rpo count a lock's grants and releases, but not its writes to '{name}'",
                $"add a register workload on '{name}', and select it with lost_writes(workload=NAME)"
            );
        }
    }

    private bool MayCoverLocks(MetricCall metric) =>
        !cell.Workloads.Any(one => one.Guards is null && metric.Filters.Contains(("workload", one.Name)));

    private bool Serves(string name, KvFunction function) =>
        ComponentGraph.Find(cell.Components, name) is { Options: IFencingOptions } store
        && store.Kind.Supports(store.Options, function, (_, _) => false);

    private YamlMap NodeOf(string component) => (YamlMap)((YamlMap)root["components"]!)[component]!;

    private void Warn(SourceSpan where, string message, string suggestion) =>
        problems.PerCell.Add(
            new Problem(where, ProblemCode.DoesNotFit, ProblemSeverity.Warning, message, suggestion)
        );
}
