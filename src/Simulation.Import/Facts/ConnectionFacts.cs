using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Facts;

/// <summary>What the user states about the pool of some calls, and about what follows a cache miss.</summary>
internal sealed class ConnectionFacts
{
    private const string Pool = "pool";
    private const string HoldDuring = "hold-during";
    private const string OnMiss = "on-miss";

    private readonly YamlValue _call;
    private readonly Sourced<int?>? _size;
    private readonly Sourced<long?>? _timeout;
    private readonly Sourced<IReadOnlyList<string>>? _heldDuring;
    private readonly Sourced<IReadOnlyList<string>>? _onMiss;

    /// <summary>Reads the keys from an entry of <c>calls</c>.</summary>
    public ConnectionFacts(YamlValue call, FactValues values)
    {
        _call = call;
        values.Map(call[Pool], "{size: 10, timeout: 30s}", "size", "timeout");
        if (call.Has(Pool) && call[Pool].IsEmpty)
        {
            values.Report(call[Pool], "'pool' needs 'size' or 'timeout', such as {size: 10, timeout: 30s}");
        }

        (_size, _timeout) = (values.Limit(call[Pool], "size", 1), values.Timeout(call[Pool]));
        (_heldDuring, _onMiss) = (ReadServices(HoldDuring, values), ReadServices(OnMiss, values));
    }

    /// <summary>Gives a traced dependency the facts that shape its steps, before the steps are inferred.</summary>
    public static void Prepare(Dependency dependency, IEnumerable<CallFacts> facts)
    {
        static bool Names(string name, EndpointModel endpoint) =>
            endpoint.Service.IsAnyOf([name])
            || (
                name.Split('/', 2) is [var service, var part]
                && endpoint.Service.IsAnyOf([service])
                && endpoint.IsNamed(part)
            );

        // A fact about one endpoint overrides a fact about its whole service.
        foreach (
            CallFacts stated in facts
                .Where(one => (one.Connections._heldDuring ?? one.Connections._onMiss) is not null)
                .Where(one => Names(one.From, dependency.Caller) && Names(one.To, dependency.Target))
                .OrderBy(one =>
                    new[] { one.From, one.To }.Count(name => name.Contains('/', StringComparison.Ordinal))
                )
        )
        {
            dependency.HeldDuring = stated.Connections._heldDuring ?? dependency.HeldDuring;
            dependency.OnMiss = stated.Connections._onMiss ?? dependency.OnMiss;
            dependency.IsLookup = dependency.OnMiss is { } sources
                ? sources.Value.Count > 0 && !dependency.Target.Writes
                : dependency.IsLookup;
        }
    }

    /// <summary>Applies the facts to the calls that their key names, and reports those that have no effect.</summary>
    /// <param name="isWholeEdge">Whether the key names two services and no endpoint.</param>
    public void Merge(List<Dependency> calls, bool isWholeEdge, FactValues values, ImportLog log)
    {
        if (calls is not [var first, ..])
        {
            return;
        }

        if (_call.Has(Pool) && !isWholeEdge)
        {
            values.Report(_call[Pool], $"all endpoints share a pool; state it for '{first.Edge}'");
        }

        foreach (Dependency call in _call.Has(Pool) ? calls.DistinctBy(one => one.Edge) : [])
        {
            PoolModel pool = call.Caller.Service.PoolFor(call.Target.Service);
            pool.Size = log.Choose($"{call.Edge} pool size", pool.Size, _size, size =>
                size is null ? "unlimited" : $"{size}"
            );
            pool.Timeout = log.Choose($"{call.Edge} pool timeout", pool.Timeout, _timeout, Numbers.Timeout);
        }

        if (_heldDuring is not null)
        {
            MergeHold(calls, _heldDuring, values);
        }

        if (_onMiss is not null)
        {
            MergeMiss(calls, _onMiss, values);
        }
    }

    /// <summary>Moves the calls that facts added to an endpoint into its lookup, if they follow a miss.</summary>
    private static void MoveAddedCalls(Dependency lookup, Sourced<IReadOnlyList<string>> sources)
    {
        List<Step> steps = lookup.Caller.Steps;
        List<Step> added = steps.FindAll(step =>
            step is CallStep { Dependency: { Exists.Source: Source.Stated } call }
            && call != lookup
            && call.Target.Service.IsAnyOf(sources.Value)
        );
        int index = steps.FindLastIndex(step =>
            step is CallStep { OnMiss: [] } call && call.Dependency == lookup
        );
        if (added.Count > 0 && index >= 0)
        {
            double misses = added.Max(step => step.Probability);
            steps[index] = (CallStep)steps[index] with
            {
                HitRatio = new(1 - misses, Source.Stated, sources.Evidence),
                OnMiss = added.ConvertAll(step =>
                    step with
                    {
                        Probability = misses > 0 ? step.Probability / misses : 1,
                    }
                ),
            };
            steps.RemoveAll(added.Contains);
        }
    }

    private void MergeHold(List<Dependency> calls, Sourced<IReadOnlyList<string>> during, FactValues values)
    {
        ServiceModel store = calls[0].Target.Service;
        foreach (string name in during.Value)
        {
            calls[0].Caller.Service.PoolFor(store);
            if (
                CallsTo(name, calls, HoldDuring, values) is [_, ..] all
                && all.TrueForAll(call => call.IsAsync.Value)
            )
            {
                values.Report(
                    _call[HoldDuring],
                    $"the request does not wait for '{name}'; remove it, or state 'async: false' for that call first"
                );
            }
        }

        // Inference has grouped the traced calls. This covers those that facts add or make synchronous.
        foreach (
            Dependency call in calls
                .Where(call => (call.HeldDuring ?? during) == during)
                .SelectMany(call => call.Caller.Dependencies)
                .Where(call => call.Target.Service != store && call.Target.Service.IsAnyOf(during.Value))
        )
        {
            call.Holds = new(store, Source.Stated, during.Evidence);
        }
    }

    private void MergeMiss(List<Dependency> calls, Sourced<IReadOnlyList<string>> sources, FactValues values)
    {
        foreach (
            Dependency call in calls.FindAll(call =>
                (call.OnMiss ?? sources) == sources && !call.Target.Writes
            )
        )
        {
            MoveAddedCalls(call, sources);

            // The fallback of a lookup that never missed is still unknown.
            bool hasMissed = Step.CallsIn(call.Caller.Steps)
                .Any(step => step.Dependency == call && step.OnMiss.Count > 0);
            call.OnMiss = hasMissed || sources.Value.Count == 0 ? sources : null;
        }

        IEnumerable<CallStep> missed = calls
            .SelectMany(call => Step.CallsIn(call.Caller.Steps).Where(step => step.Dependency == call))
            .SelectMany(lookup => Step.CallsIn(lookup.OnMiss));
        foreach (string name in sources.Value)
        {
            if (
                CallsTo(name, calls, OnMiss, values) is [_, ..] named
                && !missed.Any(step => named.Contains(step.Dependency))
            )
            {
                values.Report(
                    _call[OnMiss],
                    $"no call to '{name}' follows a miss of {calls[0].Target.Service.Name} in the traces; "
                        + "remove it from 'on-miss'"
                );
            }
        }
    }

    /// <summary>Returns the calls of the same endpoints to a named service, and reports it if there are none.</summary>
    private List<Dependency> CallsTo(string name, List<Dependency> calls, string key, FactValues values)
    {
        List<Dependency> all =
        [
            .. calls.SelectMany(call => call.Caller.Dependencies).Where(call => !call.Exists.IsAssumed),
        ];
        List<Dependency> named = all.FindAll(call => call.Target.Service.IsAnyOf([name]));
        if (named.Count == 0)
        {
            values.Report(
                _call[key],
                $"no endpoint with this call also calls '{name}'; add that call with 'probability', or "
                    + FactValues.Suggest(
                        name,
                        all.Select(call => call.Target.Service.Name).Distinct(StringComparer.Ordinal)
                    )
            );
        }

        return named;
    }

    private Sourced<IReadOnlyList<string>>? ReadServices(string key, FactValues values)
    {
        YamlValue value = _call[key];
        string?[] names = value.Items.Count > 0 ? [.. value.Items.Select(item => item.Text)] : [value.Text];
        if (Array.TrueForAll(names, name => name is not null))
        {
            return FactValues.Stated<IReadOnlyList<string>>(
                names is ["none"] ? [] : [.. names.OfType<string>()],
                value
            );
        }

        if (_call.Has(key))
        {
            values.Report(value, $"'{key}' must be a service, a list of services, or none");
        }

        return null;
    }
}
