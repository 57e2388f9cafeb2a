using Simulation.Kernel.Options;

namespace Simulation.Language.Format;

/// <summary>A node of a real system.</summary>
public sealed record RealNodeOptions : IValidatedOptions
{
    [Option(
        "The program that simlab starts and stops on this machine, with its own folder and port. "
            + "Either a name or a list of arguments, which may contain {port}, {address}, {peer}, "
            + "{peer NODE}, {folder} (the node's folder) and {here} (the scenario's folder)."
    )]
    public IReadOnlyList<string> Start { get; init; } = [];

    [Option("The address of a node that is already running, as HOST:PORT. An alternative to 'start'.")]
    public string? At { get; init; }

    [Option(
        "A running Docker or Podman container with the label simlab_allowed=yes. An alternative to "
            + "'start'."
    )]
    public string? Container { get; init; }

    [Option("A service of the Compose project in the scenario's folder. An alternative to 'container'.")]
    public string? Compose { get; init; }

    [Option(
        "The server's port inside the container. Requires 'container' or 'compose'.",
        Default = "the only published port",
        Min = "1",
        Max = "65535"
    )]
    public int? Port { get; init; }

    [Option("The path that returns status 200 once the service is ready. Requires 'speaks: http'.")]
    public string? Ready { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        string?[] places = [Start.Count > 0 ? Start[0] : null, At, Container, Compose];
        if (places.Count(place => place is not null) != 1)
        {
            yield return (
                "start",
                "a real node needs exactly one of 'start' (a program), 'at' (an address), "
                    + "'container' and 'compose'"
            );
        }

        if (Port is not null && (Container ?? Compose) is null)
        {
            yield return ("port", "'port' requires 'container' or 'compose'");
        }

        if ((Container ?? Compose) is { } name && !char.IsAsciiLetterOrDigit(name.FirstOrDefault()))
        {
            yield return (
                Container is null ? "compose" : "container",
                $"the name '{name}' must start with a letter or a digit"
            );
        }

        if (At is { } address && address.Contains('@'))
        {
            yield return (
                "at",
                "an address must not contain a user or password: use 'user' and 'password-from'"
            );
        }
        else if (At is { } place && !IsAddress(place))
        {
            yield return ("at", $"the address must be HOST:PORT, not '{place}'");
        }
    }

    private static bool IsAddress(string text)
    {
        int colon = text.LastIndexOf(':');
        return colon > 0
            && !text.Contains('/')
            && ushort.TryParse(
                text.AsSpan(colon + 1),
                System.Globalization.CultureInfo.InvariantCulture,
                out ushort port
            )
            && port > 0;
    }
}
