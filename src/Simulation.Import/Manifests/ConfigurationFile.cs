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

    /// <summary>The places with more settings, which import cannot read.</summary>
    public IReadOnlyList<string> Unread { get; private init; } = [];

    /// <summary>Whether these are the settings that Patroni keeps in its DCS, which apply to all members.</summary>
    public bool IsDynamic { get; private init; }

    /// <summary>The dynamic settings with which a Patroni member would create its cluster, or null.</summary>
    public ConfigurationFile? Bootstrap { get; private init; }

    public Membership Membership { get; private init; } = new();

    /// <summary>Whether the file replaces the product's entry in <see cref="UnmodelledDefaults"/>.</summary>
    public bool ReplacesDefault { get; private init; }

    public string FileName => System.IO.Path.GetFileName(Path);

    /// <summary>Returns whether the file has a setting under any of some names, separated by '|'.</summary>
    public bool Sets(string names) =>
        names
            .Split('|')
            .Any(name => Settings.Any(text => SettingsText.KeyOf(text.Name!) == SettingsText.KeyOf(name)));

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
            YamlValue dcs = root["bootstrap"]["dcs"];
            Entry[] local =
            [
                .. EntriesOf(root["postgresql"]["parameters"]),
                .. EntriesOf(root["tags"]),
                .. EntriesOf(root).Where(one => one.Name is "citus" or "kubernetes"),
            ];
            return ReadPatroni(root, local, without: dcs) with
            {
                Cluster = root["scope"].Text,
                Bootstrap = dcs.IsEmpty ? null : ReadDynamic(dcs),
                Membership = Membership.OfPatroni(root),
            };
        }

        // The output of 'patronictl show-config' has only the dynamic configuration.
        if (
            Has("loop_wait", "maximum_lag_on_failover", "synchronous_mode", "failsafe_mode")
            || (Has("ttl") && Has("retry_timeout"))
        )
        {
            return ReadDynamic(root) with { Cluster = root["scope"].Text };
        }

        if (Has("seed_provider", "commitlog_sync", "endpoint_snitch", "hinted_handoff_enabled", "num_tokens"))
        {
            return Of(root.File, "cassandra", root["cluster_name"].Text, EntriesOf(root)) with
            {
                Membership = Membership.OfCassandra(root),
                ReplacesDefault = UnmodelledDefaults.IsReplacedInCassandra(root),
            };
        }

        return ReadEtcd(root.File, [.. EntriesOf(root)]);
    }

    private static ConfigurationFile ReadDynamic(YamlValue section) =>
        ReadPatroni(section, [.. EntriesOf(section), .. EntriesOf(section["postgresql"]["parameters"])]) with
        {
            IsDynamic = true,
        };

    /// <summary>Takes only the settings that are where Patroni reads them, and lists the misplaced ones.</summary>
    /// <param name="without">A section that is read separately, or null.</param>
    private static ConfigurationFile ReadPatroni(YamlValue root, Entry[] effective, YamlValue? without = null)
    {
        ConfigurationFile file = Of(root.File, "patroni", null, effective);
        HashSet<YamlValue> maps = new(ReferenceEqualityComparer.Instance) { root };
        for (int depth = 0; depth < DepthMax; depth++)
        {
            maps.UnionWith([
                .. maps.SelectMany(map => map.Entries, (_, entry) => entry.Value)
                    .Where(map => !ReferenceEquals(map, without)),
            ]);
        }

        return file with
        {
            Ignored = TextsOf(file.Product, maps.SelectMany(EntriesOf).Except(effective)),
            ReplacesDefault = UnmodelledDefaults.IsReplacedInPatroni(root["postgresql"]),
        };
    }

    private static ConfigurationFile? ReadEtcd(string path, Entry[] entries) =>
        entries.Any(one => EtcdSign().IsMatch(one.Name))
            ? Of(path, "etcd", null, entries) with
            {
                Membership = Membership.OfEtcd(entries),
            }
            : null;

    private static ConfigurationFile[] ReadLines(string path, string text)
    {
        (int Number, string Text)[] lines = [.. LinesOf(text)];
        Entry[] entries =
        [
            .. from line in lines
            let match = Directive().Match(line.Text)
            where match.Success
            select new Entry(
                match.Groups["name"].Value.ToLowerInvariant().Replace('_', '-'),
                match.Groups["value"].Value.Trim(),
                new(path, line.Number, match.Groups["name"].Index + 1)
            ),
        ];
        string[] unread =
        [
            .. entries
                .Where(one => one.Name == "include")
                .Take(1)
                .Select(one => $"an included file ({one.Position.Location})"),
            .. lines
                .Where(line => TemplateCondition().IsMatch(line.Text))
                .Take(1)
                .Select(line =>
                    $"the conditions of a template ({new YamlValue(path, line.Number, 1).Location})"
                ),
        ];
        ConfigurationFile?[] stores = ReadSentinel(path, entries) is [_, ..] masters
            ? [.. masters]
            : [ReadRedis(path, entries) ?? ReadEtcd(path, entries)];
        return [.. stores.OfType<ConfigurationFile>().Select(file => file with { Unread = unread })];
    }

    /// <summary>Returns the lines, and joins those of a variable that a backslash or an open quote continues.</summary>
    private static IEnumerable<(int Number, string Text)> LinesOf(string text)
    {
        int number = 1;
        foreach (string line in Line().Matches(text.ReplaceLineEndings("\n")).Select(match => match.Value))
        {
            yield return (number, line.Replace("\\\n", "", StringComparison.Ordinal).Replace('\n', ' '));
            number += line.AsSpan().Count('\n');
        }
    }

    private static ConfigurationFile? ReadRedis(string path, Entry[] entries)
    {
        // Many programs have a port and a data folder, so a file with nothing else needs a name like redis.conf.
        bool isRedis =
            entries.Any(one => RedisSign().IsMatch($"{one.Name} {one.Value}"))
            || (
                RedisFileName().IsMatch(System.IO.Path.GetFileName(path))
                && entries.Any(one => one.Name is "port" or "bind" or "dir")
            );
        if (!isRedis)
        {
            return null;
        }

        // The lines of 'save' add up, and an empty one clears those before it.
        Entry[] saves = [.. entries.Where(one => one.Name == "save")];
        string points = saves.Aggregate("", (all, one) =>
            one.Value is "\"\"" or "''" ? "" : $"{all} {one.Value}"
        );
        return Of(
            path,
            "redis",
            null,
            entries.Concat(saves.TakeLast(1).Select(one => one with { Value = points }))
        ) with
        {
            Membership = Membership.OfRedis(entries),
        };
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
            if (isMonitor)
            {
                byMaster[master].Add(new("monitor", string.Join(' ', words[2..4]), line.Position));
            }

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

        return
        [
            .. byMaster.Select(one =>
                Of(path, StoreProduct.Sentinel.Name, one.Key, one.Value) with
                {
                    Membership = Membership.OfSentinel(one.Value),
                }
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
                    one.Name is "citus" or "kubernetes" || FailoverSettings.Includes(product, one.Name)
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

    [GeneratedRegex(
        """(?:[ \t]*(?:export )?\w+=(?:"[^"]*"|'[^']*')?(?:.*\\\n)*)?.*\n?""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex Line();

    [GeneratedRegex(@"^[^#]*(?:\{%|<%|\{\{)-?\s*(?:if|unless)\b")]
    private static partial Regex TemplateCondition();

    [GeneratedRegex(@"^(?:initial-cluster|election-timeout|(?:listen|advertise)-(?:peer|client)-urls)\z")]
    private static partial Regex EtcdSign();

    [GeneratedRegex(
        "^(?:(?:append(?:only|fsync|filename)|(?:replica|slave)(?:of|-priority|-read-only|-serve-stale-data)"
            + "|cluster-enabled|min-(?:replicas|slaves)-to-write|dbfilename|maxmemory(?:-policy)?|masterauth"
            + @"|requirepass|rdb(?:compression|checksum)|stop-writes-on-bgsave-error|repl-(?:backlog-size|timeout)) "
            + @"|port 6379\z|save (?:""""|''|[0-9]+\s+[0-9]))"
    )]
    private static partial Regex RedisSign();

    [GeneratedRegex(
        @"^(?!.*sentinel).*(?:redis|valkey).*\.conf",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex RedisFileName();

    /// <summary>One setting as it is written.</summary>
    public sealed record Entry(string Name, string Value, YamlValue Position);
}
