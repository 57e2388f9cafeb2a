using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the keys of each workload against the routers, stores and caches that it reaches.</summary>
/// <param name="cell">The valid cell.</param>
/// <param name="root">The cell's YAML, for the positions of problems.</param>
/// <param name="problems">The list that receives problems.</param>
internal sealed class KeySpaceCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    /// <summary>The number of keys that are tried against routes that each match only some of them.</summary>
    private const int TriedKeysMax = 100_000;

    /// <summary>Returns the first key that no route matches, or null.</summary>
    public static string? FindUnrouted(IKeyRoutes routes, KeySpace keys) =>
        routes.StoreOf(keys.Stem + "*") is not null
            ? null
            : keys.Names.Take(TriedKeysMax).FirstOrDefault(key => routes.StoreOf(key) is null);

    /// <summary>Reports all problems.</summary>
    public void Check()
    {
        foreach (
            (YamlNode item, WorkloadOptions workload) in ((YamlList)root["workload"]!).Items.Zip(
                cell.Workloads
            )
        )
        {
            if (workload.Keys.Preload)
            {
                CheckPreload(workload, ((YamlMap)item).At("keys.preload")!.Span);
            }
            else if (IsOnlyReading(workload))
            {
                CheckHasData(workload, (YamlMap)item);
            }
            else if (workload.Mix is { Delete.Millionths: > 0 })
            {
                CheckDeletes(workload, ((YamlMap)item).At("mix.delete")!.Span);
            }
        }

        foreach (PlannedComponent component in cell.Components)
        {
            if (component.Options is IKeyRoutes routes)
            {
                CheckRouter(component.Name, routes);
            }
            else if (component.Options is ICacheOptions { Warm: true } cache)
            {
                CheckWarm(component.Name, cache);
            }
            else if (component.Options is IStorageOwner { QueryPrefixes: { } prefixes })
            {
                CheckQueries(component.Name, prefixes);
            }
        }
    }

    private bool CanPreload(string store) =>
        ComponentGraph.Find(cell.Components, store)!.Kind.Part is ComponentPart.Store or ComponentPart.Cache;

    /// <summary>Returns whether a component caches the absence of keys, which a scenario may be about.</summary>
    private bool CachesMisses(string name) =>
        ComponentGraph.Find(cell.Components, name)!.Options is ICacheOptions { NegativeTtl: not null };

    private bool IsOnlyReading(WorkloadOptions workload) =>
        cell.Kinds.FindWorkload(workload.Kind) is { Language: ClientLanguage.Keys } kind
        && kind.OperationsOf(WorkloadPlanner.MixOf(workload, kind)).All(KvFunctions.IsRead);

    /// <summary>Returns whether a script decides which keys a workload's requests use.</summary>
    private bool ChoosesKeys(WorkloadOptions workload) =>
        workload.Run is not null
        || WorkloadReach.HandlersIn(cell.Components, WorkloadReach.Of(cell, workload)).Any();

    private IReadOnlyList<string> StoresOf(WorkloadOptions workload) =>
        ComponentGraph.StoresWrittenBy(cell.Components, workload.Target, workload.Endpoint);

    private WorkloadOptions[] WorkloadsAt(string component) =>
        [.. cell.Workloads.Where(one => WorkloadReach.Includes(cell, one, component))];

    private YamlMap NodeOf(string component) => (YamlMap)((YamlMap)root["components"]!)[component]!;

    private void CheckPreload(WorkloadOptions workload, SourceSpan where)
    {
        if (!WorkloadReach.Of(cell, workload).Any(one => CanPreload(one.Component)))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                where,
                $"'preload' has no effect because '{workload.Name}' reaches no database or key-value store",
                "remove 'preload'"
            );
        }
        else if (StoresOf(workload).FirstOrDefault(store => !CanPreload(store)) is { } other)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                where,
                $"'{other}' cannot hold preloaded data",
                "remove 'preload', and write the keys with another workload during the warm-up"
            );
        }
        else if (cell.Faults.Any(fault => fault.Kind == Wipe.Kind))
        {
            problems.PerCell.Add(
                new Problem(
                    where,
                    ProblemCode.DoesNotFit,
                    ProblemSeverity.Warning,
                    "a wiped replica has its preloaded keys again at once, so no result shows their loss",
                    "to test their durability, remove 'preload' and write the keys before the wipe"
                )
            );
        }
    }

    /// <summary>Reports a workload that deletes keys without declaring that another one preloads them.</summary>
    private void CheckDeletes(WorkloadOptions workload, SourceSpan where)
    {
        if (
            cell.Workloads.FirstOrDefault(other =>
                other.Keys.Preload
                && other.Keys.Space.Stem == workload.Keys.Space.Stem
                && WorkloadReach.Of(cell, other).Any(one => StoresOf(workload).Contains(one.Component))
            ) is
            { } preloading
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                where,
                $"'{workload.Name}' deletes keys that '{preloading.Name}' preloads",
                "add 'preload: true' to its 'keys' too"
            );
        }
    }

    /// <summary>Warns if nothing can give a value to the keys of a workload that only reads.</summary>
    private void CheckHasData(WorkloadOptions workload, YamlMap written)
    {
        string[] reached = [.. WorkloadReach.Of(cell, workload).Select(one => one.Component)];
        if (
            cell.HasPrograms
            || ScriptedHistories.FindObstacle(cell, workload) is not null
            || !cell.Kinds.FindWorkload(workload.Kind)!.CanPreload
            || !WorkloadReach.ReadsFromStores(cell, workload)
            || reached.Any(CachesMisses)
        )
        {
            return;
        }

        bool isFilled = cell.Workloads.Any(other =>
            other.Keys.Space.Stem == workload.Keys.Space.Stem
            && (other.Keys.Preload || !IsOnlyReading(other))
            && ComponentGraph.ConnectedTo(cell.Components, [other.Target]).Overlaps(reached)
        );
        if (!isFilled)
        {
            problems.PerCell.Add(
                new Problem(
                    (written.EntryOf("mix")?.Key ?? (YamlNode)written).Span,
                    ProblemCode.DoesNotFit,
                    ProblemSeverity.Warning,
                    $"'{workload.Name}' only reads, and nothing writes its keys, so no read finds a value",
                    "add 'preload: true' to its 'keys'"
                )
            );
        }
    }

    private void CheckRouter(string name, IKeyRoutes routes)
    {
        IReadOnlyList<YamlNode> written = ((YamlList)root["workload"]!).Items;
        WorkloadOptions[] workloads =
        [
            .. cell.Workloads.Where(
                (one, index) =>
                    (((YamlMap)written[index])["target"] as YamlScalar)?.Text == name
                    || WorkloadReach.Includes(cell, one, name)
            ),
        ];
        YamlEntry block = NodeOf(name).EntryOf("routes")!;
        foreach (WorkloadOptions workload in workloads)
        {
            if (!ChoosesKeys(workload) && FindUnrouted(routes, workload.Keys.Space) is { } key)
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    block.Key.Span,
                    $"no route of '{name}' matches '{key}', a key of '{workload.Name}'",
                    $"add a route with keys: \"{workload.Keys.Space.Stem}*\", or a last route without 'keys'"
                );
            }
        }

        // Scripts and components such as consumers may bring other keys.
        if (
            workloads.Length == 0
            || cell.Script is not null
            || ComponentGraph.ConnectedTo(cell.Components, [name]).Any(IsBroker)
        )
        {
            return;
        }

        string patterns = string.Join(", ", workloads.Select(one => one.Keys.Space.Stem + "*").Distinct());
        foreach (int index in routes.UnusedRoutes(workloads.Select(one => one.Keys.Space)))
        {
            if (block.Value is YamlList list && (list.Items[index] as YamlMap)?["keys"] is YamlScalar keys)
            {
                string message = $"no workload has a key that takes the route for '{keys.Text}'";
                problems.PerCell.Add(
                    new Problem(
                        keys.Span,
                        ProblemCode.DoesNotFit,
                        ProblemSeverity.Warning,
                        message,
                        $"their keys are {patterns}"
                    )
                );
            }
        }
    }

    private void CheckQueries(string name, IReadOnlyList<string> prefixes)
    {
        IEnumerable<string> used = cell
            .Workloads.Where(one => WorkloadReach.FractionAt(cell, one, name) > 0)
            .Select(one => one.Keys.Prefix);
        foreach (string prefix in prefixes.Except(used, StringComparer.Ordinal))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                NodeOf(name).At("storage.queries")!.Span,
                $"no workload that reaches '{name}' has the key prefix '{prefix}'",
                $"add 'prefix: {prefix}' to the 'keys' of the workload that sends this query"
            );
        }
    }

    private bool IsBroker(string name) =>
        ComponentGraph.Find(cell.Components, name)?.Language == ClientLanguage.Messages;

    private void CheckWarm(string name, ICacheOptions cache)
    {
        SourceSpan where = NodeOf(name)["warm"]!.Span;
        WorkloadOptions[] preloaded = [.. WorkloadsAt(name).Where(one => one.Keys.Preload)];
        if (preloaded.Length == 0)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                where,
                $"'warm' has no effect because no workload that reaches '{name}' has preloaded keys",
                "add 'preload: true' to a workload's 'keys'"
            );
            return;
        }

        long keys = preloaded
            .GroupBy(one => one.Keys.Space.Stem)
            .Sum(same => (long)same.Max(one => one.Keys.Count));
        long entries = Math.Min(keys, preloaded.Max(one => cache.EntriesPerNode(one.Value?.Bytes)));
        if (entries > KeySpace.ListedMax)
        {
            problems.Error(
                ProblemCode.OutOfRange,
                where,
                $"a node of '{name}' would start with {entries} entries, but the limit is {KeySpace.ListedMax}",
                "divide 'entries' or 'memory', and 'keys.count', by the same factor"
            );
        }
    }
}
