using System.Text.RegularExpressions;

namespace Simulation.Import.Manifests;

/// <summary>Finds the directory in which a server keeps its data.</summary>
internal static partial class DataDirectories
{
    /// <summary>The settings that move the directory, and where the common images have it.</summary>
    /// <remarks>Sources: the Dockerfiles of the official images, Spilo, Confluent, Redpanda and ScyllaDB.</remarks>
    private static readonly Dictionary<string, (string Settings, string[] Defaults)> BySystem = new(
        StringComparer.Ordinal
    )
    {
        ["postgresql"] = (
            "PGDATA data_dir data_directory D",
            ["/var/lib/postgresql/data", "/home/postgres/pgdata/pgroot", "/bitnami/postgresql/data"]
        ),
        ["mysql"] = ("datadir", ["/var/lib/mysql", "/bitnami/mysql/data", "/bitnami/mariadb/data"]),
        ["redis"] = ("dir data_dir", ["/data", "/bitnami/redis/data", "/bitnami/valkey/data"]),
        ["mongodb"] = ("dbpath", ["/data/db", "/bitnami/mongodb/data/db"]),
        ["etcd"] = ("data-dir", ["/var/lib/etcd", "/bitnami/etcd/data"]),
        ["cassandra"] = (
            "data_file_directories",
            ["/var/lib/cassandra/data", "/var/lib/scylla/data", "/bitnami/cassandra/data"]
        ),
        ["cockroachdb"] = ("store", ["/cockroach/cockroach-data"]),
        ["kafka"] = (
            "log.dirs data_directory",
            ["/var/lib/kafka/data", "/var/lib/redpanda/data", "/bitnami/kafka/data"]
        ),
        ["rabbitmq"] = (
            "RABBITMQ_MNESIA_BASE RABBITMQ_MNESIA_DIR",
            ["/var/lib/rabbitmq/mnesia", "/bitnami/rabbitmq/mnesia"]
        ),
    };

    /// <summary>Returns the directories that a server may use, or null if its product is unknown.</summary>
    public static string[]? Of(StorePart part)
    {
        if (!BySystem.TryGetValue(part.System ?? "", out (string Settings, string[] Defaults) known))
        {
            return null;
        }

        string[] names = [.. known.Settings.Split(' ').Select(SettingsText.KeyOf)];
        (string Path, SettingsOrigin Origin)[] declared =
        [
            .. from text in part.Settings.Texts
            from match in PathSetting().Matches(text.Text)
            where names.Contains(SettingsText.KeyOf(match.Groups["name"].Value))
            orderby text.Origin descending
            select (match.Groups["path"].Value, text.Origin),
        ];
        if (declared.Length > 0)
        {
            return [.. declared.Where(one => one.Origin == declared[0].Origin).Select(one => one.Path)];
        }

        if (VersionedPostgres().Match(part.Image) is { Success: true } image)
        {
            return [$"/var/lib/postgresql/{image.Groups["major"].Value}/docker"];
        }

        bool isBitnami = part.Image.Contains("bitnami", StringComparison.Ordinal);
        return
        [
            .. known.Defaults.Where(path =>
                path.StartsWith("/bitnami/", StringComparison.Ordinal) == isBitnami
            ),
        ];
    }

    /// <summary>Matches the official image from version 18, which has a directory for each major version.</summary>
    [GeneratedRegex(@"(^|/)postgres:(?<major>1[89]|[2-9]\d)\b")]
    private static partial Regex VersionedPostgres();

    /// <summary>Matches a name and an absolute path, as in <c>--store=path=/a</c> or a YAML list.</summary>
    [GeneratedRegex(
        """(?<![\w./-])(?<name>[\w.-]+)["']?[ \t:=]+(?:\s*- |\[|path=)?["']?(?<path>/[^\s"',\]]*)"""
    )]
    private static partial Regex PathSetting();
}
