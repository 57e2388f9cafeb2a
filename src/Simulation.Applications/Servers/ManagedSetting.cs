using Simulation.Kernel.Options;

namespace Simulation.Applications.Servers;

/// <summary>A setting of a server that simlab decides. A scenario may repeat its value.</summary>
/// <param name="Reason">The reason why a scenario cannot change it.</param>
/// <param name="Value">The value that applications see, or null if it varies.</param>
/// <param name="IsIgnored">Whether another value is only a warning, because no guarantee depends on it.</param>
internal sealed record ManagedSetting(string Reason, string? Value = "", bool IsIgnored = false)
{
    public static ManagedSetting Replication { get; } = new("simlab manages replication");

    public static ManagedSetting File { get; } =
        new("the server keeps all its files in a private folder", IsIgnored: true);

    public static ManagedSetting Fixed(string? value) =>
        new("the simulation depends on it", value, IsIgnored: true);

    /// <summary>Returns the problem with a written value, or null if it is the value that applies.</summary>
    public TextMistake? Check(string name, string written) =>
        Normalize(written) == Normalize(Value)
            ? null
            : new(
                0,
                1,
                $"'{name}' {(IsIgnored ? "is ignored" : "cannot be set")}, because {Reason}",
                "remove it"
            )
            {
                IsWarning = IsIgnored,
            };

    private static string? Normalize(string? value) =>
        value?.ToUpperInvariant() switch
        {
            "ON" or "TRUE" or "YES" => "1",
            "OFF" or "FALSE" or "NO" => "0",
            var other => other,
        };
}
