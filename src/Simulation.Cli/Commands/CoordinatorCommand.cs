using System.CommandLine;
using Simulation.Campaigns;
using Simulation.Campaigns.Network;
using Simulation.Campaigns.Nodes;
using Simulation.Campaigns.Storage;
using Simulation.Cli.Invocation;
using Simulation.Cli.Sweeps;
using Simulation.Kernel.Time;

namespace Simulation.Cli.Commands;

/// <summary>Runs a standby coordinator for a distributed sweep.</summary>
internal sealed class CoordinatorCommand : Command
{
    private const string HelpText = """
        Run a standby coordinator, which continues a sweep if the sweep's process dies. Both need the same store.

        Examples:
          simlab sweep swarm.yaml --seeds 100000 --listen 10.0.0.5:5101 --tls lab.secret --store postgres://lab@db/lab
          simlab coordinator --join 10.0.0.5:5101 --listen 10.0.0.6:5101 --tls lab.secret --store postgres://lab@db/lab
        """;

    private static readonly TimeSpan RejoinTimeout = TimeSpan.FromSeconds(10);

    private readonly Option<NodeAddress[]> _joinAddresses = ClusterCommandOptions.JoinOption(
        "The address of the sweep or of another coordinator.",
        isRequired: true
    );
    private readonly Option<NodeAddress?> _listenAddress = ClusterCommandOptions.ListenOption();
    private readonly Option<string?> _store = ClusterCommandOptions.StoreOption(
        "The sweep's database: postgres://user:password@host:port/database.",
        isRequired: true
    );
    private readonly Option<SimDuration?> _joinLimit = ClusterCommandOptions.JoinLimitOption();
    private readonly Option<ClusterSecret?> _tls = ClusterCommandOptions.TlsOption();

    public CoordinatorCommand(Shell shell)
        : base("coordinator", HelpText)
    {
        Add(_joinAddresses);
        Add(_listenAddress);
        Add(_store);
        Add(_joinLimit);
        Add(_tls);
        SetAction(parsed =>
        {
            CampaignStore store = ClusterCommandOptions.OpenStore(parsed.GetValue(_store)!);
            NodeAddress[] join = parsed.GetValue(_joinAddresses)!;
            NodeAddress own = _listenAddress.ResolveAddress(parsed, shell) ?? join[0].SeenFromHere();
            Entrance entrance = new(own, _tls.SecretOf(parsed).Key, shell.Say);
            return (int)
                new Membership(shell, join, _joinLimit.JoinTimeout(parsed))
                    .RunAsync(
                        async (timeout, isRejoin) =>
                            isRejoin
                                ? await RejoinAsync(store, join, entrance).ConfigureAwait(false)
                                : await CampaignNode
                                    .CoordinateAsync(store, entrance, join, timeout)
                                    .ConfigureAwait(false)
                    )
                    .GetAwaiter()
                    .GetResult();
        });
    }

    /// <summary>
    /// Rejoins the cluster, or starts a new one if no member responds. The store allows only one writer.
    /// </summary>
    private static async Task<CampaignNode> RejoinAsync(
        CampaignStore store,
        NodeAddress[] join,
        Entrance entrance
    )
    {
        try
        {
            return await CampaignNode
                .CoordinateAsync(store, entrance, join, RejoinTimeout)
                .ConfigureAwait(false);
        }
        catch (IOException)
        {
            return await CampaignNode
                .CoordinateAsync(store, entrance, [], RejoinTimeout)
                .ConfigureAwait(false);
        }
    }
}
