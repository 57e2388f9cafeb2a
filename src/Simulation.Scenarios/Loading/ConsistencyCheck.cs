using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Workloads;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Checks the <c>reads</c> and <c>writes</c> of workloads and steps against the stores that they reach.
/// </summary>
/// <param name="cell">The valid cell.</param>
/// <param name="root">The cell's YAML, for the positions of problems.</param>
/// <param name="problems">The list that receives problems.</param>
internal sealed class ConsistencyCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    private YamlMap Components => (YamlMap)root["components"]!;

    /// <summary>Reports all problems.</summary>
    public void Check()
    {
        foreach (
            (YamlNode item, WorkloadOptions workload) in ((YamlList)root["workload"]!).Items.Zip(
                cell.Workloads
            )
        )
        {
            var call = new EndpointCall(workload.Target, workload.Endpoint, [])
            {
                IsForwarded = true,
                Reads = workload.Reads,
                Writes = workload.Writes,
            };
            Check(call, (YamlMap)item, workload.Keys.Space);
            CheckMix(workload, (YamlMap)item);
        }

        foreach (PlannedComponent service in cell.Components)
        {
            foreach (EndpointCall call in service.Endpoints.SelectMany(endpoint => endpoint.Calls))
            {
                if (call.Reads.IsSet || call.Writes.IsSet)
                {
                    Check(call, EndpointCheck.NodeOf(cell.Components, Components, service, call), keys: null);
                }
            }
        }
    }

    private static SourceSpan SpanOf(YamlMap owner, string path) =>
        (owner.At(path) ?? owner[path.Split('.')[0]] ?? owner).Span;

    private void Check(EndpointCall call, YamlMap written, KeySpace? keys)
    {
        if (call.Reads.IsSet)
        {
            PlannedComponent[] stores = [.. StoresReachedBy(call, keys, isWrite: false)];
            CheckStores("reads", stores, written, offer => offer.FindProblem(call.Reads, new WriteOptions()));
        }

        if (call is { Writes.IsSet: true, IsForwarded: false, IsOwnWrite: false })
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                SpanOf(written, "writes"),
                "'writes' has no effect because this step only reads",
                "set 'forward: true' on the step that carries the client's write"
            );
        }
        else if (call.Writes.IsSet)
        {
            PlannedComponent[] stores = [.. StoresReachedBy(call, keys, isWrite: true)];
            CheckStores("writes", stores, written, offer =>
                offer.FindProblem(new ReadOptions(), call.Writes)
            );
        }
    }

    private void CheckStores(
        string key,
        PlannedComponent[] stores,
        YamlMap written,
        Func<StoreOffer, (string Key, string Message)?> findProblem
    )
    {
        if (stores.Length == 0)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                SpanOf(written, key),
                $"'{key}' has no effect because it reaches no database or key-value store, or a step replaces it",
                $"remove '{key}'"
            );
        }

        foreach (PlannedComponent store in stores)
        {
            var offer = StoreOffer.Of(store, Components, cell.Kinds, cell.Options.Topology);
            if (findProblem(offer) is var (path, message))
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    SpanOf(written, path),
                    $"'{store.Name}' ({offer.Title}): {message}",
                    $"(simlab explain {offer.Topic})"
                );
            }
        }
    }

    /// <summary>
    /// Returns the stores that get a call's setting. It travels with the request until a step replaces it.
    /// </summary>
    private IEnumerable<PlannedComponent> StoresReachedBy(EndpointCall first, KeySpace? keys, bool isWrite)
    {
        List<(string Name, string? Endpoint)> reached = [(first.Component, first.Endpoint)];
        HashSet<(string, string?)> seen = [reached[0]];
        for (int index = 0; index < reached.Count; index++)
        {
            (string name, string? endpoint) = reached[index];
            PlannedComponent? component = ComponentGraph.Find(cell.Components, name);
            if (component is null or { Language: ClientLanguage.Messages })
            {
                continue;
            }

            if (component.Kind is { HoldsData: true, Part: not ComponentPart.Cache })
            {
                yield return component;
                continue;
            }

            IEnumerable<EndpointCall> calls = isWrite
                ? WorkloadReach.ForwardedBy(component, endpoint).Where(call => !call.Writes.IsSet)
                : (
                    component.EndpointFor(endpoint)?.Calls ?? ComponentGraph.PassOn(component, endpoint)
                ).Where(call => !call.Reads.IsSet && !call.IsScripted);
            if (component.Options is IKeyRoutes routes && keys is { } space)
            {
                calls = calls.IntersectBy(
                    routes.StoresOf(space),
                    call => call.Component,
                    StringComparer.Ordinal
                );
            }

            reached.AddRange(calls.Select(call => (call.Component, call.Endpoint)).Where(seen.Add));
        }
    }

    /// <summary>Warns about a setting for operations that a workload never sends to its store.</summary>
    private void CheckMix(WorkloadOptions workload, YamlMap written)
    {
        if (
            !(workload.Reads.IsSet || workload.Writes.IsSet)
            || cell.Kinds.FindWorkload(workload.Kind) is not { Language: ClientLanguage.Keys } kind
        )
        {
            return;
        }

        IReadOnlyList<KvFunction> functions = kind.OperationsOf(WorkloadPlanner.MixOf(workload, kind));
        // A service may read while it handles a write.
        bool isDirect = ComponentGraph.Find(cell.Components, workload.Target)!.Kind.HoldsData;
        string? unused =
            workload.Writes.IsSet && functions.All(KvFunctions.IsRead) ? "writes"
            : workload.Reads.IsSet && isDirect && !functions.Any(KvFunctions.IsRead) ? "reads"
            : null;
        if (unused is not null)
        {
            problems.PerCell.Add(
                new Problem(
                    SpanOf(written, unused),
                    ProblemCode.DoesNotFit,
                    ProblemSeverity.Warning,
                    $"'{unused}' has no effect because '{workload.Name}' has no {unused}",
                    $"remove '{unused}', or change 'mix'"
                )
            );
        }
    }
}
