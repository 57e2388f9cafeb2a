using System.Text.RegularExpressions;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>What one Redis server keeps on disk.</summary>
/// <param name="Log">The value of <c>appendonly</c>.</param>
/// <param name="Sync">The value of <c>appendfsync</c>, or null if it has its default or no effect.</param>
/// <param name="Saves">The value of <c>save</c>, or null if it has its default or no effect.</param>
internal sealed partial record RedisPersistence(
    Sourced<string> Log,
    Sourced<string>? Sync,
    Sourced<string>? Saves
)
{
    public const string DefaultSaves = "3600 1 300 100 60 10000";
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

    /// <summary>Returns the value of <c>primary-backup.persistence</c> that a store's settings amount to.</summary>
    public static string KindOf(StoreModel store) =>
        store.Settings.GetValueOrDefault("appendonly")?.Value == "true" ? "log"
        : store.Settings.GetValueOrDefault("save")?.Value == NoSaves ? "none"
        : "snapshots";

    /// <summary>Gives a store the persistence of its master, because replicas copy a master that restarts.</summary>
    public static void Apply(DeployedStore store)
    {
        store.Settings.MarkRead("appendonly|appendfsync|save");
        (string Name, bool IsMaster, RedisPersistence Persistence)[] servers = [.. ServersOf(store)];
        if (servers.Length == 0)
        {
            return;
        }

        RedisPersistence[] all = [.. servers.Select(one => one.Persistence)];
        RedisPersistence[] ofMasters = [.. servers.Where(one => one.IsMaster).Select(one => one.Persistence)];
        RedisPersistence used = (ofMasters.Length > 0 ? ofMasters : all).MinBy(one => one.Level)!;
        store.Set("appendonly", used.Log);
        store.Set("appendfsync", used.Sync);
        store.Set("save", used.Saves);

        // A failover makes any replica the master. Different save points have no order.
        bool hasWeakerMember = all.Any(one =>
            one.Level < used.Level || (one.Level == used.Level && one.Saves?.Value != used.Saves?.Value)
        );
        store.Model = store.Model with
        {
            MayPersistLess = used.Level > 0 && (hasWeakerMember || ofMasters.Length == 0),
        };
        if (all.Any(one => one.Level > used.Level))
        {
            string source = servers.First(one => one.Persistence == used).Name;
            store.Warnings.Add($"its servers differ in persistence, and all get that of {source}");
        }
    }

    private static IEnumerable<(string, bool, RedisPersistence)> ServersOf(DeployedStore store) =>
        store.Members[0].Configured is { } configured
            ? from file in store.Members[0].Files.Distinct()
            where file.Product != StoreProduct.Sentinel
            let isMaster = configured.Servers.Contains(file) && !file.Membership.IsReplica
            select (file.FileName, isMaster, Read(file.Settings, file.FileName, hasLog: false, store))
            : from part in store.Members
            let name = $"{part.Workload.Manifest}"
            // Bitnami's image turns the log on (REDIS_AOF_ENABLED in its redis-env.sh).
            let hasLog = part.Image.Contains("bitnami", StringComparison.Ordinal)
            select (name, part.Role != StoreRole.Replica, Read(part.Settings.Texts, name, hasLog, store));

    /// <summary>Reads the settings of one server.</summary>
    /// <param name="hasLog">The default of <c>appendonly</c>.</param>
    private static RedisPersistence Read(
        IEnumerable<SettingsText> texts,
        string name,
        bool hasLog,
        DeployedStore store
    )
    {
        StoreSettings settings = new(texts);
        Sourced<string> log = settings.Choice("appendonly|aof-enabled")
            ?? new(hasLog ? "true" : "false", Source.Declared, $"the default in {name}");
        Sourced<string>? sync = settings.Choice("appendfsync", "always", "everysec", "no");
        RedisPersistence read =
            log.Value == "true"
                ? new(log, sync is { Value: "true" or "false" } ? null : sync, null)
                : new(log, null, ReadSavePoints(settings));
        store.Settings.Undecided.AddRange(settings.Undecided);
        return read;
    }

    /// <summary>Each <c>save</c> adds to the earlier ones, and an empty one clears them (config.c).</summary>
    private static Sourced<string>? ReadSavePoints(StoreSettings settings)
    {
        Sourced<string>? saves = settings.Choice("rdb-policy-disabled") is { Value: "true" } off
            ? off with
            {
                Value = "",
            }
            : null;
        foreach (SettingsText text in settings.Texts.OrderBy(one => one.Origin))
        {
            foreach (Match save in Save().Matches(text.Text))
            {
                string points = string.Join(
                    ' ',
                    save.Groups["points"].Value.Split([' ', '\t', '#'], StringSplitOptions.RemoveEmptyEntries)
                );
                if (!SavePoints().IsMatch(points))
                {
                    settings.Undecided.Add($"its save points ({text.Location}) are not pairs of numbers");
                    return null;
                }

                saves = new(
                    points.Length == 0 ? "" : $"{saves?.Value} {points}".Trim(),
                    Source.Declared,
                    text.Location
                );
            }
        }

        return saves is null ? null : saves with { Value = $"\"{saves.Value}\"" };
    }

    [GeneratedRegex(
        """(?:(?:^[ \t]*|--|echo ["']|customConfig )save|_RDB_POLICY)(?![\w:-])[ \t=]*["']?"""
            + """(?<points>.*?)(?=["';>\r]|(?<!\S)--|$)""",
        RegexOptions.Multiline
    )]
    private static partial Regex Save();

    [GeneratedRegex(@"^(?:[1-9][0-9]{0,6} [1-9][0-9]{0,8}(?: |\z))*\z")]
    private static partial Regex SavePoints();
}
