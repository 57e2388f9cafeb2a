using System.Net;
using System.Text.RegularExpressions;
using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Randomness;

namespace Simulation.Applications.Servers;

/// <summary>The replication settings of one server.</summary>
/// <param name="IsPrimary">Whether it accepts writes.</param>
/// <param name="Upstream">The address of the server that it follows, or null.</param>
/// <param name="SynchronousStandby">The standby that commits wait for, <c>*</c> for any, or empty for none.</param>
internal sealed record ServerRole(bool IsPrimary, IPAddress? Upstream = null, string SynchronousStandby = "")
{
    public static ServerRole Primary { get; } = new(IsPrimary: true);

    /// <summary>A standby that follows no server.</summary>
    public static ServerRole Detached { get; } = new(IsPrimary: false);
}

/// <summary>Describes one server product: how to find it, prepare its files and start it.</summary>
internal abstract partial class ServerEngine
{
    private static readonly Dictionary<string, string> Versions = new(StringComparer.Ordinal);

    /// <summary>The product's name in messages.</summary>
    public abstract string Title { get; }

    /// <summary>The Debian package.</summary>
    public abstract string Package { get; }

    /// <summary>The simulated TCP port.</summary>
    public abstract int Port { get; }

    /// <summary>The product's options with all defaults.</summary>
    public abstract ServerOptions Defaults { get; }

    /// <summary>The oldest major version that works.</summary>
    protected abstract int MajorVersionMin { get; }

    /// <summary>Returns the path of an installed program, or of the usual server if the name is null.</summary>
    public abstract string? Find(string? name);

    /// <summary>Returns the rule for a setting with a lower-case name, or null if a scenario may change it.</summary>
    public abstract ManagedSetting? FindManaged(string setting);

    /// <summary>Returns the single value of a setting that is written as a list.</summary>
    public abstract string Join(IEnumerable<string> values);

    public abstract string ConnectionString(string host, string database);

    /// <summary>Returns the data of a new server.</summary>
    /// <param name="date">The date and time in UTC at which the run starts.</param>
    /// <exception cref="ServerException">The data cannot be created.</exception>
    public abstract FolderImage Template(ServerOptions options, DateTime date);

    /// <summary>Starts a server on the data in its folder.</summary>
    /// <param name="address">The address of its node.</param>
    public abstract RunningServer Start(
        ServerOptions options,
        ServerSite site,
        IPAddress address,
        ServerRole role
    );

    /// <summary>Returns the requests of one client in a workload in which clients wait for each other.</summary>
    public abstract IEnumerable<string> ContendedRequests(RandomStream random);

    /// <summary>Returns the product and version of a program, such as <c>Valkey 9.1.0</c>.</summary>
    /// <exception cref="ServerException">The program cannot run, or is not a supported server.</exception>
    public string VersionOf(string program)
    {
        string? output;
        lock (Versions)
        {
            if (!Versions.TryGetValue(program, out output))
            {
                using var folder = new ServerFolder();
                Versions[program] = output = Keeper.RunTool(folder, "", program, "--version");
            }
        }

        Match found = Version().Match(output);
        string product = found.Groups["product"].Value;
        return
            (product == "Valkey" ? "Redis" : product) == Title
            && int.Parse(found.Groups["major"].Value) >= MajorVersionMin
            ? $"{product} {found.Groups["version"].Value}"
            : throw new ServerException(
                $"{program} is not {Title} {MajorVersionMin} or later. Its version is: {output.Split('\n')[0]}"
            );
    }

    [GeneratedRegex(
        @"(?<product>PostgreSQL|Redis|Valkey)\D*(?<version>(?<major>\d{1,4})[.\w]*)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Version();
}
