using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Targets;

/// <summary>Starts a Redis server with the defaults of its version.</summary>
internal sealed class RedisProgram : ServerProgram
{
    /// <summary>The configuration file, which the server rewrites when Sentinel changes its role.</summary>
    private const string ConfigFileName = "redis.conf";

    /// <inheritdoc/>
    public override string PackageName => "redis-server";

    /// <inheritdoc/>
    public override IReadOnlyList<(string Name, string Text)> Files(ServerLayout layout)
    {
        if (layout.Options.Route != RealRoute.Sentinel)
        {
            return [];
        }

        string[] lines =
        [
            $"bind-source-addr {layout.SourceAddress}",
            $"replica-announce-ip {layout.Addresses.Host}",
            $"replica-announce-port {layout.Addresses.AnnouncedPort}",
            .. layout.Upstream is { } primary
                ? [$"replicaof {primary.Host} {primary.AnnouncedPort}"]
                : Array.Empty<string>(),
        ];
        return [(ConfigFileName, string.Join('\n', lines) + "\n")];
    }

    /// <inheritdoc/>
    public override IReadOnlyList<string> Command(string program, ServerLayout layout) =>
        [
            program,
            .. layout.Options.Route != RealRoute.Sentinel
                ? Array.Empty<string>()
                : [Path.Combine(layout.Folder, ConfigFileName)],
            "--port",
            $"{layout.Port}",
            "--bind",
            $"{layout.Addresses.Host}",
            .. layout.Addresses.Network is null ? Array.Empty<string>() : ["--protected-mode", "no"],
            "--dir",
            layout.Folder,
            .. layout.Options.ServerSettings.SelectMany(setting =>
                new[] { "--" + setting.Name, setting.Value }
            ),
            .. layout.Arguments.Skip(1),
        ];
}

/// <summary>Starts a Sentinel next to a Redis server. The first server is the initial primary.</summary>
/// <remarks>Source: Redis documentation, "High availability with Redis Sentinel".</remarks>
internal sealed class SentinelProgram : ServerProgram
{
    private const string ConfigFileName = "sentinel.conf";

    /// <inheritdoc/>
    public override string PackageName => "redis-server";

    /// <inheritdoc/>
    public override IReadOnlyList<(string Name, string Text)> Files(ServerLayout layout)
    {
        NodeAddresses primary = layout.Members[0];
        int majority = layout.Members.Count / 2 + 1;
        string[] lines =
        [
            $"port {layout.Port}",
            $"bind {layout.Addresses.Host}",
            $"bind-source-addr {layout.SourceAddress}",
            $"sentinel announce-ip {layout.Addresses.Host}",
            $"sentinel announce-port {layout.Addresses.Proxy?.SentinelPort ?? layout.Port}",
            $"sentinel monitor {SentinelPrimaryFinder.MasterName} {primary.Host} {primary.AnnouncedPort} {majority}",
            .. layout.Options.SentinelSettings.Select(setting =>
                $"sentinel {setting.Name} {SentinelPrimaryFinder.MasterName} {setting.Value}"
            ),
        ];
        return [(ConfigFileName, string.Join('\n', lines) + "\n")];
    }

    /// <inheritdoc/>
    public override IReadOnlyList<string> Command(string program, ServerLayout layout) =>
        [program, Path.Combine(layout.Folder, ConfigFileName), "--sentinel"];
}
