using System.CommandLine;
using System.CommandLine.Parsing;
using Simulation.Campaigns;
using Simulation.Campaigns.Network;
using Simulation.Campaigns.Storage;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Sweeps;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Reports;

namespace Simulation.Cli.Sweeps;

/// <summary>Creates the options of sweeps, workers and coordinators.</summary>
internal static class ClusterCommandOptions
{
    public static Option<NodeAddress?> ListenOption() =>
        new("--listen")
        {
            Description =
                "Accept workers that have the secret at this address. Default: none, or a free port with --join.",
            HelpName = "HOST:PORT",
            CustomParser = result => ResolveAddress(result, result.Tokens[0].Value),
        };

    public static Option<NodeAddress[]> JoinOption(string summary, bool isRequired) =>
        new("--join")
        {
            Description = summary + " Can be repeated.",
            HelpName = "HOST:PORT",
            Required = isRequired,
            DefaultValueFactory = isRequired ? null : _ => [],
            CustomParser = result =>
                [.. result.Tokens.Select(token => ResolveAddress(result, token.Value)).OfType<NodeAddress>()],
        };

    public static Option<ClusterSecret?> TlsOption() =>
        new("--tls")
        {
            Description =
                "The file that all processes of a cluster share: a secret, or a certificate with its private key "
                + "(PEM or PKCS #12). Default: a secret that simlab creates for your account.",
            HelpName = "FILE",
            CustomParser = result =>
            {
                string path = result.Tokens[0].Value;
                try
                {
                    return new(path, ClusterKey.Read(path));
                }
                catch (Exception wrong)
                    when (wrong is IOException or UnauthorizedAccessException or FormatException)
                {
                    result.AddError(
                        $"--tls takes a file with a secret or a certificate; {path}: {wrong.Message}"
                    );
                    return null;
                }
            },
        };

    public static ClusterSecret SecretOf(this Option<ClusterSecret?> tls, ParseResult parsed) =>
        parsed.GetValue(tls) ?? ClusterSecret.OfUser();

    public static Option<string?> StoreOption(string summary, bool isRequired = false) =>
        new("--store")
        {
            Description = summary,
            HelpName = "PLACE",
            Required = isRequired,
            CustomParser = result =>
            {
                string location = result.Tokens[0].Value;
                if (CampaignStore.ProblemOf(location) is { } problem)
                {
                    result.AddError(
                        $"--store takes a file or postgres://user:password@host:port/database: {problem}"
                    );
                }

                return location;
            },
        };

    /// <summary>Creates the <c>--trial-limit</c> option.</summary>
    public static Option<SimDuration?> TrialTimeOption() =>
        CommonOptions.DurationOption(
            "--trial-limit",
            "The wall-clock time limit per trial. A trial that exceeds it is unknown. Default: 5m.",
            "D"
        );

    /// <summary>Creates the <c>--trial-memory</c> option.</summary>
    public static Option<long?> TrialMemoryOption() =>
        new("--trial-memory")
        {
            Description = "The memory limit per trial. A trial that exceeds it is unknown. Default: 4GiB.",
            HelpName = "SIZE",
            CustomParser = result =>
            {
                string text = result.Tokens[0].Value;
                if (!QuantityText.TrySize(text, out ByteSize size, out string problem))
                {
                    result.AddError($"--trial-memory takes a size, not '{text}': {problem}");
                    return null;
                }

                long mebibytes = size.Bytes >> 20;
                if (mebibytes < TrialLimits.MebibytesMin)
                {
                    result.AddError(
                        $"--trial-memory must be at least {TrialLimits.MebibytesMin}MiB, which simlab itself needs"
                    );
                }

                return mebibytes;
            },
        };

    public static Option<SimDuration?> JoinLimitOption() =>
        CommonOptions.DurationOption(
            "--join-limit",
            "How long to wait for other processes or the store to respond. Default: 30s.",
            "D"
        );

    /// <summary>
    /// Returns how long to wait for other nodes or a failing store. The default is 30 seconds.
    /// </summary>
    public static TimeSpan JoinTimeout(this Option<SimDuration?> limit, ParseResult parsed) =>
        parsed.GetValue(limit)?.ToTimeSpan() ?? TimeSpan.FromSeconds(30);

    public static Option<int> MembersMinOption()
    {
        Option<int> members = new("--min-members")
        {
            Description = "Wait until the cluster has this many processes, including this one.",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        members.RequirePositive();
        return members;
    }

    public static Option<bool> IsolateOption() =>
        CommonOptions.Flag("--isolate", "Run all trials in child processes instead of on threads.");

    /// <summary>Opens a campaign store, or throws a <see cref="CommandFailure"/> with the reason.</summary>
    public static CampaignStore OpenStore(string location)
    {
        string name = CampaignStore.NameOf(location);
        try
        {
            return FileOutput.WriteTo(name, () => CampaignStore.Open(location));
        }
        catch (InvalidDataException damaged)
        {
            throw new CommandFailure(ExitCode.CannotWrite, $"cannot use {name}: {damaged.Message}");
        }
    }

    /// <summary>Returns the <c>--listen</c> address, and warns if other machines cannot reach it.</summary>
    public static NodeAddress? ResolveAddress(
        this Option<NodeAddress?> listen,
        ParseResult parsed,
        Shell shell
    )
    {
        NodeAddress? own = parsed.GetValue(listen);
        string word = parsed.GetResult(listen) is { Tokens: [Token first, ..] } ? first.Value : "";
        if (own is not null && LoopbackWarning(word, own, NodeAddress.OfThisMachine(own.Port)) is { } warning)
        {
            shell.Say(warning);
        }

        return own;
    }

    /// <summary>
    /// Returns a warning if a host name resolves to a loopback address, as a machine's own name often does.
    /// Returns null otherwise, or if the user wrote <c>localhost</c> or a loopback address.
    /// </summary>
    /// <param name="word">The address as the user wrote it.</param>
    /// <param name="own">The resolved address.</param>
    /// <param name="others">This machine's external addresses.</param>
    public static string? LoopbackWarning(string word, NodeAddress own, IReadOnlyList<NodeAddress> others)
    {
        string host = word[..Math.Max(0, word.LastIndexOf(':'))];
        if (!own.IsLoopback || host == "localhost" || host == own.Host)
        {
            return null;
        }

        string warning = $"'{host}' resolves to {own.Host}, so only workers on this machine can join";
        return others.Count == 0 ? warning : $"{warning}; for others, --listen {string.Join(" or ", others)}";
    }

    private static NodeAddress? ResolveAddress(ArgumentResult result, string text)
    {
        NodeAddress? address = NodeAddress.Parse(text);
        if (address is null)
        {
            result.AddError(
                $"invalid address or unknown host '{text}'; use HOST:PORT, such as 10.0.0.5:5101"
            );
        }

        return address;
    }
}
