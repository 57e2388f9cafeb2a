using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Calibration;

/// <summary>A timeout of a real system, expressed as options of the simulated component.</summary>
/// <param name="Source">The server's setting and its value.</param>
/// <param name="Section">The key that contains the options, or null for the component's top level.</param>
/// <param name="Options">The options, as YAML.</param>
internal sealed record ServerTimer(string Source, string? Section, string Options);

/// <summary>Reads the server settings that determine failover and deadlock detection times.</summary>
internal static class ServerTimers
{
    /// <summary>
    /// Queries PostgreSQL for its setting. For etcd and Sentinel, uses the settings that simlab passed.
    /// </summary>
    public static async Task<ServerTimer?> Of(RealSystem system)
    {
        const string Deadlock = "select setting from pg_settings where name = 'deadlock_timeout'";
        return system.Members[0].AdminAdapter is PostgresAdapter postgres
            && await postgres.Query(Deadlock, 10.Seconds) is { } timeout
                ? new ServerTimer(
                    $"deadlock_timeout {timeout}ms",
                    null,
                    $"deadlock: detect, deadlock-timeout: {timeout}ms"
                )
            : system.Members[0].IsStartedBySimlab ? FromOptions(system.Options)
            : null;
    }

    /// <summary>
    /// Returns the timeouts from the scenario's <c>settings</c>, or else the product's defaults.
    /// </summary>
    public static ServerTimer? FromOptions(RealOptions options)
    {
        if (options.Route == RealRoute.Sentinel)
        {
            long down = ParseSetting(options.SentinelSettings, "down-after-milliseconds", 30_000);
            return new ServerTimer($"down-after {down}ms", "primary-backup", $"election-timeout: {down}ms");
        }

        long heartbeat = ParseSetting(options.ServerSettings, "heartbeat-interval", 100);
        long election = ParseSetting(options.ServerSettings, "election-timeout", 1_000);
        return options.Speaks != RealLanguage.Etcd
            ? null
            : new ServerTimer(
                $"heartbeat-interval {heartbeat}ms, election-timeout {election}ms",
                "raft",
                $"heartbeat-interval: {heartbeat}ms, election-timeout-min: {election}ms, "
                    + $"election-timeout-max: {2 * election}ms"
            );
    }

    private static long ParseSetting(
        IEnumerable<(string Name, string Value)> settings,
        string name,
        long defaultValue
    ) =>
        long.TryParse(
            settings.LastOrDefault(setting => setting.Name == name).Value,
            CultureInfo.InvariantCulture,
            out long number
        )
            ? number
            : defaultValue;
}
