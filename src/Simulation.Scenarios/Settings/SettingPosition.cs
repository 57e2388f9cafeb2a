using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Settings;

/// <summary>A path, with its node in each of the <see cref="ScenarioCell.Stages"/> that has it.</summary>
internal sealed record SettingPosition(string Path, YamlNode? Final, YamlNode? Written, YamlNode? Expanded)
{
    /// <summary>Whether an enclosing map names a product.</summary>
    public bool IsOfProduct { get; private init; }

    /// <summary>Whether the path is in a component whose kind marks no decisions.</summary>
    public bool IsUnmarked { get; init; }

    public SettingOwner Owner { get; private init; } = new("", "");

    public string OwnerPath { get; private init; } = "";

    /// <summary>Returns this position as the owner of the settings below it.</summary>
    public SettingPosition AsOwner(string section, string name) =>
        this with
        {
            Owner = new(section, name),
            OwnerPath = Path,
        };

    public SettingPosition At(string key) => Below(key, node => (node as YamlMap)?[key]);

    public SettingPosition At(int index) =>
        Final is YamlMap map
            ? At(map.Entries[index].Key.Text)
            : Below(
                ScenarioDocument
                    .NamesIn(Written as YamlList ?? Final!)
                    .DistinctBy(one => one.Name, StringComparer.Ordinal)
                    .Last(one => one.Index == index)
                    .Name,
                node => (node as YamlList)?.Items.ElementAtOrDefault(index)
            );

    private SettingPosition Below(string name, Func<YamlNode?, YamlNode?> child) =>
        new(Path.Length == 0 ? name : $"{Path}.{name}", child(Final), child(Written), child(Expanded))
        {
            IsUnmarked = IsUnmarked,
            Owner = Owner,
            OwnerPath = OwnerPath,
            IsOfProduct =
                IsOfProduct
                || (
                    Written is YamlMap map
                    && (map[NamedProduct.Key] ?? map[StoreSpellings.Failover]) is not null
                ),
        };
}
