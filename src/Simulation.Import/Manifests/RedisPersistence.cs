using System.Text.RegularExpressions;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>What one Redis server keeps on disk, according to its own file.</summary>
/// <param name="Log">The value of <c>appendonly</c>.</param>
/// <param name="Sync">The value of <c>appendfsync</c>, or null if it has its default or no effect.</param>
/// <param name="Saves">The value of <c>save</c>, or null if it has its default or no effect.</param>
internal sealed partial record RedisPersistence(
    Sourced<string> Log,
    Sourced<string>? Sync,
    Sourced<string>? Saves
)
{
    private const string NoSaves = "\"\"";

    /// <summary>A higher level loses fewer writes in a restart.</summary>
    private int Level =>
        (Log.Value, Sync?.Value) switch
        {
            ("true", "always") => 4,
            ("true", "no") => 2,
            ("true", _) => 3,
            _ => Saves?.Value == NoSaves ? 0 : 1,
        };

    /// <summary>Gives a store the persistence of its master, because replicas copy a master that restarts.</summary>
    public static void Apply(DeployedStore store)
    {
        store.Settings.MarkRead("appendonly|appendfsync|save");
        StorePart part = store.Members[0];
        Dictionary<ConfigurationFile, RedisPersistence> byFile = part
            .Files.Where(file => file.Product != StoreProduct.Sentinel)
            .Distinct()
            .ToDictionary(file => file, file => Read(file, store));
        RedisPersistence[] ofMasters =
        [
            .. part.Configured!.Servers.Where(file => !file.Membership.IsReplica)
                .Select(file => byFile[file]),
        ];
        RedisPersistence used = (ofMasters.Length > 0 ? ofMasters : [.. byFile.Values]).MinBy(one =>
            one.Level
        )!;
        store.Set("appendonly", used.Log);
        store.Set("appendfsync", used.Sync);
        store.Set("save", used.Saves);

        // A failover makes any replica the master. Different save points have no order.
        bool hasWeakerMember = byFile.Values.Any(one =>
            one.Level < used.Level || (one.Level == used.Level && one.Saves?.Value != used.Saves?.Value)
        );
        store.Model = store.Model with
        {
            MayPersistLess = used.Level > 0 && (hasWeakerMember || ofMasters.Length == 0),
        };
        if (byFile.Values.Any(one => one.Level > used.Level))
        {
            string source = byFile.First(one => one.Value == used).Key.FileName;
            store.Warnings.Add($"its servers differ in persistence, and all get that of {source}");
        }
    }

    private static RedisPersistence Read(ConfigurationFile file, DeployedStore store)
    {
        StoreSettings settings = new(file.Settings);
        Sourced<string> log = settings.Choice("appendonly")
            ?? new("false", Source.Declared, $"the default in {file.FileName}");
        Sourced<string>? sync = settings.Choice("appendfsync", "always", "everysec", "no");
        store.Settings.Undecided.AddRange(settings.Undecided);
        if (log.Value == "true")
        {
            return new(log, sync is { Value: "true" or "false" } ? null : sync, null);
        }

        if (file.Settings.FirstOrDefault(text => text.Name == "save") is not { } save)
        {
            return new(log, null, null);
        }

        string points = string.Join(' ', save.After("save").First().AsEnumerable());
        if (!SavePoints().IsMatch(points))
        {
            store.Settings.Undecided.Add($"its save points ({save.Location}) are not pairs of numbers");
            return new(log, null, null);
        }

        return new(log, null, new($"\"{points}\"", Source.Declared, save.Location));
    }

    [GeneratedRegex(@"^(?:[1-9][0-9]{0,6} [1-9][0-9]{0,8}(?: |\z))*\z")]
    private static partial Regex SavePoints();
}
