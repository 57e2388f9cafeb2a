using System.Net;
using System.Net.Sockets;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Targets;

/// <summary>
/// The three safeguards against loading a production system. First, the scenario must name the system.
/// Second, both the scenario and the command line must allow any host other than loopback. Third, the system
/// must have a marker that allows test load. No DNS lookup happens before the first two checks pass.
/// </summary>
/// <param name="allowedHosts">The hosts that were allowed with <c>--allow-remote</c>.</param>
internal sealed class Consent(IReadOnlyList<string> allowedHosts)
{
    private const string LocalHostName = "localhost";

    /// <summary>Returns the <c>consent</c> entry that a scenario needs for a remote host.</summary>
    public static string ConsentText(string host) => $"{host} may lose its data";

    /// <summary>Returns why an address may not be contacted, or null if it may. Sends nothing.</summary>
    /// <param name="address">The address, as HOST:PORT.</param>
    /// <param name="options">The system's entry in <c>real:</c>.</param>
    public RealSystemException? RefusalOf(string address, RealOptions options)
    {
        string host = HostOf(address);
        if (IsLocal(host))
        {
            return null;
        }

        bool isInScenario = options.Consent.Contains(ConsentText(host), StringComparer.Ordinal);
        bool isOnCommandLine = allowedHosts.Contains(host, StringComparer.Ordinal);
        return isInScenario && isOnCommandLine
            ? null
            : new RealSystemException(
                "at",
                $"'{host}' may be a remote host, and a run sends it writes and load",
                (isInScenario ? "" : $"to allow that, add consent: \"{ConsentText(host)}\" to the scenario")
                    + (isInScenario || isOnCommandLine ? "" : ", and ")
                    + (isOnCommandLine ? "" : $"pass --allow-remote {host}")
            );
    }

    /// <summary>Resolves an address once for the whole run.</summary>
    /// <exception cref="RealSystemException">The host cannot be resolved or is not allowed.</exception>
    public async Task<IPEndPoint> Resolve(string address, RealOptions options)
    {
        if (RefusalOf(address, options) is { } refusal)
        {
            throw refusal;
        }

        string host = HostOf(address);
        int port = int.Parse(
            address[(address.LastIndexOf(':') + 1)..],
            System.Globalization.CultureInfo.InvariantCulture
        );
        IPAddress[] found;
        try
        {
            found = IPAddress.TryParse(host, out IPAddress? literal)
                ? [literal]
                : await Dns.GetHostAddressesAsync(host);
        }
        catch (SocketException failure)
        {
            throw new RealSystemException("at", $"cannot resolve '{host}': {failure.Message}");
        }

        // 'localhost' needs no consent, so it must not resolve to another machine.
        IPAddress? chosen = found
            .Where(one => !IsLocal(host) || IPAddress.IsLoopback(one))
            .OrderBy(one => one.AddressFamily == AddressFamily.InterNetwork ? 0 : 1)
            .FirstOrDefault();
        return chosen is null
            ? throw new RealSystemException("at", $"'{host}' does not resolve to a loopback address")
            : new IPEndPoint(chosen, port);
    }

    /// <summary>
    /// Checks that a system that simlab did not start has the marker that allows test load.
    /// </summary>
    /// <exception cref="RealSystemException">The marker is missing.</exception>
    public static async Task CheckMarker(AdapterSettings setting)
    {
        AdapterKind kind = AdapterCatalog.KindOf(setting.Options.Speaks);
        await using Adapter adapter = kind.Create(setting);
        if (!await adapter.IsAllowed())
        {
            throw new RealSystemException(
                "at",
                $"the system at {setting.Address} is not marked as safe for test load and data loss",
                "if it is safe, its owner can mark it: " + kind.MarkerCommand(setting)
            );
        }
    }

    private static string HostOf(string address) => address[..address.LastIndexOf(':')].Trim('[', ']');

    /// <summary>Returns whether a host is loopback, without a DNS lookup.</summary>
    private static bool IsLocal(string host) =>
        host.Equals(LocalHostName, StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out IPAddress? literal) && IPAddress.IsLoopback(literal));
}
