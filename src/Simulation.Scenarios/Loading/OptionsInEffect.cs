using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Language.Options;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Selects the options that <c>validate --settings</c> and <c>validate --resolved</c> show.</summary>
internal static class OptionsInEffect
{
    /// <summary>Returns those of a record that is neither a component nor a workload.</summary>
    public static IEnumerable<OptionVisit> Of(object record, YamlNode? node) =>
        OptionWalk
            .All.Of(record, node)
            // The loader fills this in from 'servers', which are listed instead.
            .Where(visit =>
                visit.Unmet is null && visit.Lineage.All(one => one.Option.Key != OwnServers.ByNode)
            );

    /// <summary>Returns those of a component.</summary>
    /// <param name="node">The component with the keys of its product.</param>
    public static IEnumerable<OptionVisit> Of(ScenarioCell cell, PlannedComponent component, YamlMap node)
    {
        // Such a product partitions its keys itself.
        bool isOneGroup =
            NamedProduct.Of(node, cell.Kinds) is { Model.IsOneGroup: true }
            && ((cell.Stages?.Source["components"] as YamlMap)?[component.Name] as YamlMap)?["shards"]
                is null;
        return Without(isOneGroup ? ["shards", "partition"] : [], OptionWalk.All.Of(cell, component, node));
    }

    /// <summary>Returns those of the workload at an index. The keys of other kinds appear only if written.</summary>
    /// <param name="node">The workload with the loader's defaults.</param>
    public static IEnumerable<OptionVisit> OfWorkload(ScenarioCell cell, int index, YamlNode? node)
    {
        WorkloadOptions workload = cell.Workloads[index];
        var written =
            (cell.Stages?.Translated["workload"] as YamlList)?.Items.ElementAtOrDefault(index) as YamlMap;
        return Without(
            [.. ForeignKeysOf(cell, workload).Where(key => written?[key] is null)],
            OptionWalk.All.Of(workload, node)
        );
    }

    /// <summary>Returns the keys that only other kinds of workload use.</summary>
    public static IEnumerable<string> ForeignKeysOf(WorkloadKind kind, KindCatalog kinds) =>
        WorkloadValidation
            .ConditionsOf(kind)
            .Where(one => !one.IsMet)
            .SelectMany(one => one.Keys)
            .Concat(kinds.Workloads.SelectMany(one => one.Takes).Except(kind.Takes, StringComparer.Ordinal))
            .Concat(kind.Language == ClientLanguage.Messages ? [] : ["producer"]);

    private static IEnumerable<string> ForeignKeysOf(ScenarioCell cell, WorkloadOptions workload)
    {
        IEnumerable<string> unscripted = OptionProperty
            .Of(typeof(WorkloadOptions))
            .Select(one => one.Key)
            .Except(ScriptedCallerCheck.SupportedKeys, StringComparer.Ordinal);
        return ForeignKeysOf(cell.Kinds.FindWorkload(workload.Kind)!, cell.Kinds)
            .Concat(workload.Run is null ? [] : unscripted);
    }

    private static IEnumerable<OptionVisit> Without(string[] topKeys, IEnumerable<OptionVisit> visits) =>
        visits.Where(visit =>
            visit.Unmet is null && !topKeys.Contains(visit.Lineage.First().Option.Key, StringComparer.Ordinal)
        );
}
