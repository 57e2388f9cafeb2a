using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the keys of a cell that have no effect because of what they refer to.</summary>
internal sealed class CrossBlockKeys(ScenarioCell cell, YamlMap written)
{
    /// <summary>Returns a warning for each such key.</summary>
    public Dictionary<YamlScalar, Problem> Find() =>
        OfServices()
            .Concat(OfScriptedWorkloads())
            .Concat(OfExpectations())
            .DistinctBy(one => one.Key)
            .ToDictionary(
                one => one.Key,
                one => new Problem(
                    one.Key.Span,
                    ProblemCode.DoesNotFit,
                    ProblemSeverity.Warning,
                    $"'{one.Key.Text}' has no effect, because {one.Cause}",
                    one.Remedy
                )
            );

    private IEnumerable<IdleKey> OfServices() =>
        from service in cell.Components
        let entry = ((written["components"] as YamlMap)?[service.Name] as YamlMap)?.EntryOf(
            "forward-session-tokens"
        )
        where entry?.Value is YamlScalar { Text: "true" } && service.Uses.Count > 0
        where
            service.Uses.All(name =>
                cell.Components.Any(one => one.Name == name && one.Options is ICacheOptions)
            )
        select new IdleKey(
            entry.Key,
            $"the cache '{service.Uses[0]}' keeps its own tokens",
            "call the store directly for reads that need the client's session"
        );

    private IEnumerable<IdleKey> OfScriptedWorkloads() =>
        from one in MapsIn("workload").Zip(cell.Workloads)
        let workload = one.Second
        where workload.Run is not null
        where cell.Components.Any(target => target.Name == workload.Target && target.HasOwnClient)
        from entry in one.First.Entries
        where
            entry.Key.Text switch
            {
                "roam" => workload.Roam.Millionths > 0,
                "fail-fast" => workload.FailFast == true,
                "transport" => workload.Transport == Transport.Datagrams,
                _ => false,
            }
        select new IdleKey(
            entry.Key,
            $"a script calls '{workload.Target}' through its own driver",
            $"remove '{entry.Key.Text}', or replace 'run' with 'mix'"
        );

    private IEnumerable<IdleKey> OfExpectations() =>
        from planned in cell.Expectations
        where planned is not { During: null, After: null } && planned.Expectation.NamedModels().Any()
        from map in MapsIn("expect")
        where (map["that"]?.Span.Line, map["that"]?.Span.Column) == (planned.Line, planned.Column)
        from entry in map.Entries
        where entry.Key.Text is "during" or "after"
        select new IdleKey(
            entry.Key,
            "a consistency model applies to the whole history",
            $"remove '{entry.Key.Text}', or limit 'stale_reads' in that period"
        );

    private IEnumerable<YamlMap> MapsIn(string block) =>
        (written[block] as YamlList)?.Items.OfType<YamlMap>() ?? [];

    private sealed record IdleKey(YamlScalar Key, string Cause, string Remedy);
}
