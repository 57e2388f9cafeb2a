using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Settings;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>Reads what a design says about the regions in which a layout can have nodes.</summary>
internal static class Sites
{
    /// <summary>
    /// Returns the regions. One with clients and nothing else, such as <c>internet: {}</c>, is no site.
    /// </summary>
    public static KeyValuePair<string, RegionOptions>[] Of(ScenarioCell cell) =>
        [
            .. cell.Options.Topology.Regions.Where(region =>
                region.Value is not { Nodes: [], Zones: [], Cloud: "", Cores: null, NodeHour: null }
                || cell.Workloads.All(one =>
                    one.Clients.Count > 0 && one.Clients.All(group => group.Key != region.Key)
                )
            ),
        ];

    /// <summary>Returns the edits that make a region the home, and leave all clients where they are.</summary>
    public static IEnumerable<Edit> MoveHome(ScenarioCell cell, string region)
    {
        // The remainder of an uneven total of clients goes to the first regions.
        ScenarioDocument scenario = new(cell.Stages!.Translated);
        IEnumerable<Edit> clients =
            from workload in cell.Workloads.Index()
            where scenario.Find($"workload.{workload.Index}.clients") is YamlScalar
            where workload.Item.Clients.Sum(one => one.Value) % cell.Options.Topology.Regions.Count != 0
            from place in workload.Item.Clients
            select Edit.At($"workload.{workload.Item.Name}.clients.{place.Key}", $"{place.Value}");
        return clients.Prepend(Edit.At(HomeRegion.Path, ScenarioDocument.Quote(region)));
    }

    /// <summary>Returns the written settings of components that name places.</summary>
    public static IEnumerable<PlaceSetting> SettingsOf(ScenarioCell cell) =>
        from setting in SettingList.Of(cell)
        where setting is { Domain.IsPlace: true, Owner.Section: "components" }
        where setting.Source is SettingSource.Written or SettingSource.Parameter or SettingSource.Change
        select new PlaceSetting(setting);
}

/// <summary>A written setting of a component that names places, such as its primary.</summary>
internal sealed class PlaceSetting(Setting setting)
{
    public Setting Setting => setting;

    public YamlNode Value { get; } = ((YamlList)ScenarioDocument.ParseValue($"[{setting.Value}]")).Items[0];

    public string[] Names => [.. LayoutDraft.NamesIn(Value)];

    /// <summary>Returns the edit that exchanges two places, or nothing if the setting names neither.</summary>
    public IEnumerable<Edit> Exchange(string one, string other)
    {
        string[] names = Array.ConvertAll(Names, name => name == one ? other
            : name == other ? one
            : name);
        return names.SequenceEqual(Names)
            ? []
            :
            [
                Edit.At(
                    setting.Path,
                    Value is YamlList ? LayoutDraft.ListOf(names) : ScenarioDocument.Quote(names[0])
                ),
            ];
    }
}
