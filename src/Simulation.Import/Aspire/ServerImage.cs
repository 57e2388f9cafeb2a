using System.Text.RegularExpressions;
using Simulation.Import.Input;

namespace Simulation.Import.Aspire;

/// <summary>Translates the containers of PostgreSQL, Redis and RabbitMQ.</summary>
internal static partial class ServerImage
{
    /// <summary>The user name or password for a simulated server that accepts any.</summary>
    public const string Guest = "guest";

    private const string InitFolder = "/docker-entrypoint-initdb.d";

    /// <summary>Returns the kind of a container, or else the reason why it is not simulated.</summary>
    public static (string? Kind, string? Unsupported) Classify(YamlValue container)
    {
        string? kind = NameOf(container) switch
        {
            "postgres" or "postgresql" or "pgvector" or "postgis" => Resource.Postgres,
            "redis" or "valkey" => Resource.Redis,
            "rabbitmq" => Resource.RabbitMq,
            _ => null,
        };
        bool hasFiles = container["bindMounts"]
            .Items.Any(mount =>
                !DataFolder().IsMatch(mount["target"].Text ?? "")
                && !(kind == Resource.Postgres && IsInit(mount))
            );
        return container["image"].Text is not { } image ? (null, "a container built from a Dockerfile")
            : kind is null ? (null, $"image {image}")
            : hasFiles ? (null, "a server with mounted scripts or settings")
            : (kind, null);
    }

    /// <summary>Finds the init scripts of PostgreSQL. A server whose scripts cannot run is not simulated.</summary>
    /// <param name="folder">The manifest's folder.</param>
    public static void FindInitFiles(Resource server, string folder, AppHostModel model)
    {
        if (server.Kind != Resource.Postgres)
        {
            return;
        }

        if (model.GeneratedFolders.Exists(one => one.Container == server.Label && IsInInitFolder(one.Folder)))
        {
            (server.Kind, server.Unsupported) = (null, "its init scripts are generated; use WithInitFiles");
            return;
        }

        // The image runs the files directly in its folder, in the order of their names.
        (string Name, string Path)[] files =
        [
            .. from mount in server.Json["bindMounts"].Items.Where(IsInit)
            let source = Path.GetFullPath(
                (mount["source"].Text ?? "?").Replace('\\', '/').Replace('\0', '?'),
                folder
            )
            let name = mount["target"].Text![InitFolder.Length..].Trim('/')
            from file in name.Length == 0 && Directory.Exists(source) ? Directory.GetFiles(source) : [source]
            select (name.Length == 0 ? Path.GetFileName(file) : name, file),
        ];
        server.InitFiles =
        [
            .. files
                .Where(one =>
                    SqlFile().IsMatch(one.Name) && new FileInfo(one.Path) is { Exists: true, Length: > 0 }
                )
                .OrderBy(one => one.Name, StringComparer.OrdinalIgnoreCase)
                .Select(one => one.Path),
        ];
        if (
            Array.Find(files, one =>
                !Path.Exists(one.Path) || Path.GetExtension(one.Name) is ".sh" or ".xz" or ".zst"
            ) is
            ({ } script, var path)
        )
        {
            (server.Kind, server.Unsupported) = (
                null,
                $"its init script {script} {(Path.Exists(path) ? "is not plain SQL" : "is missing")}"
            );
        }
    }

    /// <summary>
    /// Returns whether a PostgreSQL container sorts text by the LANG of its Dockerfile, which is en_US.utf8. Alpine's C
    /// library has no collations.
    /// </summary>
    public static bool SortsAsEnglish(Resource server) =>
        server.Kind == Resource.Postgres
        && server.Json["image"].Text?.Contains("alpine", StringComparison.Ordinal) == false
        && !DroppedSettingsOf(server)
            .Any(name => name is "LANG" or "LC_ALL" or "LC_COLLATE" or "POSTGRES_INITDB_ARGS");

    /// <summary>Returns the PostgreSQL extension that an image adds, or null.</summary>
    public static string? ExtensionOf(Resource server) =>
        NameOf(server.Json) switch
        {
            "pgvector" => "vector",
            "postgis" => "postgis",
            _ => null,
        };

    /// <summary>Returns the settings on a server's command line, and whether each can be kept.</summary>
    public static IEnumerable<(string Name, string Value, bool IsKept)> SettingsOf(Resource server) =>
        from match in Setting()
            .Matches(string.Concat(server.Json["args"].Items.Select(one => " " + one.Text)))
        group match.Groups["value"].Value.Trim(' ', '"', '\'') by match.Groups["name"].Value into setting
        where setting.Key != "requirepass"
        let value = setting.Key == "save" ? string.Join(' ', setting) : setting.Last()
        select (
            setting.Key,
            value,
            server.Kind != Resource.RabbitMq
                && KeptSetting().IsMatch(setting.Key)
                && !value.ContainsAny('{', '$')
        );

    /// <summary>Returns the names of the settings and variables that are not imported, except for logins.</summary>
    public static IEnumerable<string> DroppedSettingsOf(Resource server) =>
        [
            .. SettingsOf(server).Where(one => !one.IsKept).Select(one => one.Name),
            .. from variable in server.Json["env"].Entries
            let name = variable.Key.Text!
            where CredentialFor(name) is null && !LoginVariable().IsMatch($"{name}={variable.Value.Text}")
            select name,
        ];

    /// <summary>Returns the text that replaces a server's credential, or null for any other variable.</summary>
    public static string? CredentialFor(string variable) =>
        variable switch
        {
            "POSTGRES_USER" => "app",
            "POSTGRES_PASSWORD" or "RABBITMQ_DEFAULT_USER" or "RABBITMQ_DEFAULT_PASS" => Guest,
            "REDIS_PASSWORD" or "VALKEY_PASSWORD" => "",
            _ => null,
        };

    private static bool IsInit(YamlValue mount) => IsInInitFolder(mount["target"].Text);

    private static bool IsInInitFolder(string? path) =>
        $"{path}/".StartsWith(InitFolder + "/", StringComparison.Ordinal);

    private static string? NameOf(YamlValue container) =>
        container["image"].Text?.Split('/')[^1].Split(':', '@')[0];

    [GeneratedRegex(@"^[^/]+\.sql(?:\.gz)?$")]
    private static partial Regex SqlFile();

    [GeneratedRegex("^/(?:data|var/lib|bitnami)(?:/|$)")]
    private static partial Regex DataFolder();

    [GeneratedRegex(@"^POSTGRES_(?:DB=|HOST_AUTH_METHOD=|INITDB_ARGS=(?:--auth\S*(?: |$))*$)")]
    private static partial Regex LoginVariable();

    [GeneratedRegex(@" (?:--(?<name>[\w.-]+)=?|-c (?<name>[\w.]+)=)(?<value>.*?)(?= --| -c |$)")]
    private static partial Regex Setting();

    [GeneratedRegex(
        "^(?:save$|append|max|notify-|databases$|default_|wal_level$|synchronous_commit$)|timeout$"
    )]
    private static partial Regex KeptSetting();
}
