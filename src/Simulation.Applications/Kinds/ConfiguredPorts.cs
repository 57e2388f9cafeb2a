using System.Globalization;

namespace Simulation.Applications.Kinds;

/// <summary>Finds the ports that a scenario configures for an application.</summary>
internal static class ConfiguredPorts
{
    private static readonly string[] HostPrefixes = ["", "ASPNETCORE_", "DOTNET_"];
    private static readonly string[] HostSettings = ["URLS", "HTTP_PORTS", "HTTPS_PORTS"];

    /// <summary>Returns <c>port</c>, and the ports of ASP.NET Core's settings in <c>env</c> and <c>args</c>.</summary>
    public static IEnumerable<int> Of(DotnetOptions options)
    {
        string[] words = [.. options.Args.SelectMany(argument => argument.Split('=', 2))];
        return options
            .Env.Concat(options.Rollout?.Env ?? [])
            .Concat(words.Zip(words.Skip(1), (key, value) => KeyValuePair.Create(key.TrimStart('-'), value)))
            .Where(setting => NamesEndpoints(setting.Key.ToUpperInvariant()))
            .SelectMany(setting => setting.Value.Split(';'))
            .Select(PortOf)
            .Append(options.ListenPort)
            .OfType<int>();
    }

    private static bool NamesEndpoints(string key) =>
        HostPrefixes.Any(prefix => HostSettings.Any(setting => key == prefix + setting))
        || (
            key.Contains("KESTREL", StringComparison.Ordinal) && key.EndsWith("URL", StringComparison.Ordinal)
        );

    private static int? PortOf(string endpoint) =>
        int.TryParse(endpoint.Split(':')[^1].TrimEnd('/'), CultureInfo.InvariantCulture, out int port)
            ? port
            : null;
}
