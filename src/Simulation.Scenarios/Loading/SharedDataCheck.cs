using Simulation.Components.Workloads;
using Simulation.Language.Options;
using Simulation.Language.Problems;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Reports workloads that cannot share a store. Checkers need a history that has every operation on the data,
/// with the same key semantics.
/// </summary>
internal sealed class SharedDataCheck(BindContext context, IReadOnlyList<PlannedComponent> components)
{
    private const string SeparateSuggestion = "give each workload its own component, or merge the workloads";

    private readonly Dictionary<
        (string Target, string? Endpoint),
        (string? Meant, IReadOnlyList<string> Changed)
    > _storesByTarget = [];

    /// <summary>The first earlier workload of each combination of the settings that can conflict.</summary>
    private readonly OrderedDictionary<object, WorkloadOptions> _earlier = [];

    /// <summary>Checks a workload against the earlier ones and reports the first conflict.</summary>
    public void Check(SourceSpan where, WorkloadOptions workload)
    {
        if (workload.Run is not null)
        {
            return;
        }

        foreach (WorkloadOptions other in _earlier.Values.TakeWhile(_ => DataOf(workload).Meant is not null))
        {
            if (FindConflict(workload, other) is var (message, suggestion))
            {
                context.Problems.Error(ProblemCode.DoesNotFit, where, message, suggestion);
                break;
            }
        }

        bool keysMatter = context.Kinds.FindWorkload(workload.Kind)?.Language == ClientLanguage.Transactions;
        _earlier.TryAdd(
            (workload.Target, workload.Endpoint, workload.Kind, keysMatter ? KeySpaceOf(workload) : default),
            workload
        );
    }

    private (string Message, string Remedy)? FindConflict(WorkloadOptions one, WorkloadOptions other)
    {
        (string? data, IReadOnlyList<string> changed) = DataOf(one);
        (string? otherData, IReadOnlyList<string> otherChanged) = DataOf(other);
        bool isRouted = ComponentGraph.IsRouter(components, data)
            ? changed.Contains(otherData)
            : ComponentGraph.IsRouter(components, otherData) && otherChanged.Contains(data);
        if (data is null || (data != otherData && !isRouted))
        {
            return otherChanged.FirstOrDefault(changed.Contains) is { } both
                ? (
                    $"'{one.Name}' and '{other.Name}' both write to '{both}', but their keys belong "
                        + "to different stores",
                    SeparateSuggestion
                )
                : null;
        }

        // Unknown kinds are reported elsewhere.
        return
            context.Kinds.FindWorkload(one.Kind) is { } kind
            && context.Kinds.FindWorkload(other.Kind) is { } otherKind
            ? FindConflict(data, (one, kind), (other, otherKind))
            : null;
    }

    private (string Message, string Remedy)? FindConflict(
        string data,
        (WorkloadOptions Options, WorkloadKind Kind) one,
        (WorkloadOptions Options, WorkloadKind Kind) other
    )
    {
        if ((one.Kind.Objects is null ? one : other) is { Kind.Objects: null } exclusive)
        {
            return (
                $"'{one.Options.Name}' uses the same data as '{other.Options.Name}', but a workload "
                    + $"of kind '{exclusive.Kind.Name}' needs exclusive access to its keys",
                SeparateSuggestion
            );
        }

        if (one.Kind.Objects != other.Kind.Objects)
        {
            string[] fitting =
            [
                .. context
                    .Kinds.Workloads.Where(kind => kind.Objects == other.Kind.Objects)
                    .Select(kind => kind.Name),
            ];
            return (
                $"'{one.Options.Name}' and '{other.Options.Name}' use the same keys of '{data}' for "
                    + "different data types",
                $"'{other.Kind.Name}' can share data with {string.Join(", ", fitting)}; or {SeparateSuggestion}"
            );
        }

        // Tenants may differ in their keys, except that a bank's invariant covers the whole history.
        bool areSeparate =
            one.Options.Keys.Space.Stem != other.Options.Keys.Space.Stem && !one.Kind.Takes.Contains("total");
        return
            one.Kind.Language == ClientLanguage.Transactions
            && !areSeparate
            && KeySpaceOf(one.Options) != KeySpaceOf(other.Options)
            ? (
                $"'{one.Options.Name}' and '{other.Options.Name}' use the same data but have "
                    + "different key settings",
                "give both the same 'keys.count', 'keys.prefix', 'max-writes-per-key' and 'total'"
            )
            : null;
    }

    private (string? Meant, IReadOnlyList<string> Changed) DataOf(WorkloadOptions workload)
    {
        (string target, string? endpoint) = (workload.Target, workload.Endpoint);
        if (!_storesByTarget.TryGetValue((target, endpoint), out (string?, IReadOnlyList<string>) data))
        {
            _storesByTarget[(target, endpoint)] = data = (
                ComponentGraph.PrimaryStoreOf(components, target, endpoint),
                ComponentGraph.StoresWrittenBy(components, target, endpoint)
            );
        }

        return data;
    }

    private static (KeySpace, int?, int?) KeySpaceOf(WorkloadOptions options) =>
        (options.Keys.Space, options.MaxWritesPerKey, options.Total);
}
