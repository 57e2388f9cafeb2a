using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>The replication and failover settings of one store in a server's own configuration file.</summary>
/// <param name="Cluster">The name that the file gives its store, or null.</param>
/// <param name="Settings">One text for each setting. Other settings, such as passwords, are not kept.</param>
internal sealed partial record ConfigurationFile(
    string Path,
    StoreProduct Product,
    string? Cluster,
    IReadOnlyList<SettingsText> Settings
)
{
    private const int DepthMax = 6;

    /// <summary>The settings in sections from which the rules must not take a value.</summary>
    public IReadOnlyList<SettingsText> Ignored { get; private init; } = [];

    /// <summary>Whether the file leaves the failover settings to the cluster's DCS.</summary>
    public bool LacksDynamicSettings { get; private init; }

    /// <summary>The number of members that the file lists, or null.</summary>
    public Sourced<int>? Members { get; private init; }

    /// <summary>Returns whether any line starts with a YAML key.</summary>
    public static bool IsYaml(string text) => YamlKey().IsMatch(text.ReplaceLineEndings("\n"));

    /// <summary>Returns an entry for each store that a file configures, or none if it is not recognized.</summary>
    /// <exception cref="ImportException">A Sentinel's line is incomplete or names an unknown master.</exception>
    public static IReadOnlyList<ConfigurationFile> Read(string path, string text)
    {
        if (!IsYaml(text))
        {
            return ReadLines(path, text);
        }

        try
        {
            return [.. YamlParser.Parse(path, text).Select(ReadYaml).OfType<ConfigurationFile>()];
        }
        catch (ImportException)
        {
            // The reader of manifests reports the error, because it also recognizes templates.
            return [];
        }
    }

    private static ConfigurationFile? ReadYaml(YamlValue root)
    {
        bool Has(params string[] keys) => keys.Any(root.Has);
        if (root["bootstrap"].Has("dcs") || (Has("scope", "restapi") && Has("postgresql")))
        {
            return ReadPatroni(root, root["bootstrap"]["dcs"]);
        }

        // The output of 'patronictl show-config' has only the dynamic configuration.
        if (Has("loop_wait", "maximum_lag_on_failover", "synchronous_mode"))
        {
            return ReadPatroni(root, root);
        }

        if (Has("seed_provider", "commitlog_sync", "endpoint_snitch", "hinted_handoff_enabled", "num_tokens"))
        {
            return Of(root.File, "cassandra", root["cluster_name"].Text, EntriesOf(root));
        }

        return ReadEtcd(root.File, [.. EntriesOf(root)]);
    }

    /// <summary>Reads each setting only where Patroni does, so that a misplaced one has no effect.</summary>
    private static ConfigurationFile ReadPatroni(YamlValue root, YamlValue dynamic)
    {
        YamlValue[] sections =
        [
            dynamic,
            dynamic["postgresql"]["parameters"],
            root["postgresql"]["parameters"],
            root["tags"],
        ];
        Entry[] effective =
        [
            .. sections.SelectMany(EntriesOf),
            .. EntriesOf(root).Where(one => one.Name is "citus" or "kubernetes"),
        ];
        ConfigurationFile file = Of(root.File, "patroni", root["scope"].Text, effective);
        HashSet<YamlValue> maps = new(ReferenceEqualityComparer.Instance) { root };
        for (int depth = 0; depth < DepthMax; depth++)
        {
            maps.UnionWith([.. maps.SelectMany(map => map.Entries, (_, entry) => entry.Value)]);
        }

        return file with
        {
            LacksDynamicSettings = dynamic.IsEmpty,
            Ignored = TextsOf(file.Product, maps.SelectMany(EntriesOf).Except(effective)),
        };
    }

    private static ConfigurationFile? ReadEtcd(string path, Entry[] entries)
    {
        if (!entries.Any(one => EtcdSign().IsMatch(one.Name)))
        {
            return null;
        }

        // A member with several peer URLs is listed once for each.
        Entry? list = Array.FindLast(entries, one => one.Name == "initial-cluster");
        int count = MemberName()
            .Matches(list?.Value ?? "")
            .DistinctBy(one => one.Value, StringComparer.Ordinal)
            .Count();
        return Of(path, "etcd", null, entries) with
        {
            Members = count > 0 ? new(count, Source.Declared, list!.Position.Location) : null,
        };
    }

    private static ConfigurationFile[] ReadLines(string path, string text)
    {
        Entry[] entries =
        [
            .. from line in text.ReplaceLineEndings("\n").Split('\n').Index()
            let match = Directive().Match(line.Item)
            where match.Success
            select new Entry(
                match.Groups["name"].Value.ToLowerInvariant().Replace('_', '-'),
                match.Groups["value"].Value.Trim(),
                new(path, line.Index + 1, match.Groups["name"].Index + 1)
            ),
        ];
        if (ReadSentinel(path, entries) is [_, ..] masters)
        {
            return masters;
        }

        if (entries.Any(one => RedisSign().IsMatch(one.Name)))
        {
            // The lines of 'save' add up, and an empty one clears those before it.
            Entry[] saves = [.. entries.Where(one => one.Name == "save")];
            string points = saves.Aggregate(
                "",
                (all, one) => one.Value is "\"\"" or "''" ? "" : $"{all} {one.Value}"
            );
            return
            [
                Of(
                    path,
                    "redis",
                    null,
                    entries.Concat(saves.TakeLast(1).Select(one => one with { Value = points }))
                ),
            ];
        }

        return ReadEtcd(path, entries) is { } etcd ? [etcd] : [];
    }

    private static ConfigurationFile[] ReadSentinel(string path, Entry[] entries)
    {
        OrderedDictionary<string, List<Entry>> byMaster = new(StringComparer.Ordinal);
        foreach (Entry line in entries.Where(one => one.Name == "sentinel"))
        {
            string[] words = [.. Argument().Matches(line.Value).Select(word => word.Value.Trim('"', '\''))];
            if (words is not [var name, var master, _, ..])
            {
                continue;
            }

            bool isMonitor = name.Equals("monitor", StringComparison.OrdinalIgnoreCase);
            if (isMonitor && words.Length < 5)
            {
                throw Invalid(line, "the line is incomplete; write 'sentinel monitor NAME HOST PORT QUORUM'");
            }

            byMaster.TryAdd(master, []);
            byMaster[master]
                .Add(
                    new(
                        isMonitor ? RedisRules.Quorum : name.ToLowerInvariant(),
                        string.Join(' ', words.Skip(isMonitor ? 4 : 2)),
                        line.Position
                    )
                );
        }

        if (
            byMaster.Values.FirstOrDefault(lines => lines.TrueForAll(one => one.Name != RedisRules.Quorum)) is
            { } stray
        )
        {
            throw Invalid(
                stray[0],
                "no 'sentinel monitor' line names this master; correct its name, or add that line"
            );
        }

        Entry[] includes = [.. entries.Where(one => one.Name == "include")];
        return
        [
            .. byMaster.Select(one =>
                Of(path, StoreProduct.Sentinel.Name, one.Key, one.Value.Concat(includes))
            ),
        ];
    }

    /// <summary>Returns an error that is only a warning if the file was found in a folder.</summary>
    private static UnsupportedFileException Invalid(Entry line, string message) =>
        new(line.Position.Error(message).Message);

    /// <summary>Returns a map's settings. The value of a section lists its keys, as in <c>citus-group</c>.</summary>
    private static IEnumerable<Entry> EntriesOf(YamlValue map) =>
        from entry in map.Entries
        where !entry.Value.IsEmpty
        let name = entry.Key.Text ?? ""
        select new Entry(
            name,
            entry.Value.Text ?? string.Join(' ', entry.Value.Entries.Select(one => $"{name}-{one.Key.Text}")),
            entry.Key
        );

    private static ConfigurationFile Of(string path, string name, string? cluster, IEnumerable<Entry> entries)
    {
        StoreProduct product = StoreProduct.Find(name)!;
        return new(path, product, cluster, TextsOf(product, entries));
    }

    private static SettingsText[] TextsOf(StoreProduct product, IEnumerable<Entry> entries) =>
        [
            .. entries
                .Where(one =>
                    one.Name is "include" or "citus" or "kubernetes"
                    || FailoverSettings.Includes(product, one.Name)
                )
                .GroupBy(one => one.Name, (_, same) => same.Last(), StringComparer.Ordinal)
                .Select(one => SettingsText.OfSetting(one.Name, one.Value, one.Position.Location)),
        ];

    [GeneratedRegex("""^[^\S\n]*["']?[\w.-]+["']? *:(?:\s|\z)""", RegexOptions.Multiline)]
    private static partial Regex YamlKey();

    [GeneratedRegex(@"^\s*(?:export )?(?:ETCD_)?(?<name>[A-Za-z][\w-]*)[\s=](?<value>.*?)(?:\s#|\z)")]
    private static partial Regex Directive();

    /// <summary>A word or a quoted text. Its closing quote is missing if the rest looked like a comment.</summary>
    [GeneratedRegex(@"""(?:\\.|[^""\\])*""?|'(?:\\.|[^'\\])*'?|\S+")]
    private static partial Regex Argument();

    [GeneratedRegex(@"(?<![^\s,""'])[^\s,=""']+(?==\w+://)")]
    private static partial Regex MemberName();

    [GeneratedRegex(@"^(?:initial-cluster|election-timeout|(?:listen|advertise)-(?:peer|client)-urls)\z")]
    private static partial Regex EtcdSign();

    [GeneratedRegex(
        "^(?:append(?:only|fsync)|(?:replica|slave)of|cluster-enabled|min-(?:replicas|slaves)-to-write|dbfilename"
            + @"|maxmemory(?:-policy)?|masterauth|requirepass)\z"
    )]
    private static partial Regex RedisSign();

    private sealed record Entry(string Name, string Value, YamlValue Position);
}
