using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Simulation.Campaigns.Network;
using Simulation.Campaigns.Storage;

namespace Simulation.Campaigns.Nodes;

/// <summary>
/// A coordinator, which is a cluster member that hosts and stores campaigns. It accepts workers and may also
/// run slots itself.
/// </summary>
internal sealed class CampaignNode : IClusterNode
{
    private const string CampaignType = "campaign";
    private const int ShardCount = 20;
    private const int ResultsPageSize = 5_000;
    private static readonly TimeSpan StoreFailureTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan OverloadTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan JoinTimeoutMin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(4);

    private readonly ActorSystem _system;
    private readonly Cluster _cluster;
    private readonly IActorRef _campaigns;
    private readonly IActorRef _directory;
    private readonly CampaignStore _store;
    private readonly Slots _slots;
    private volatile StoreFailure? _failure;

    private CampaignNode(ActorSystem system, CampaignStore store, CoordinatorListener? listener)
    {
        _system = system;
        _store = store;
        _cluster = Cluster.Get(system);
        var sharding = ClusterSharding.Get(system);
        var extractor = HashCodeMessageExtractor.Create(ShardCount, _ => null!, _ => null!);
        Action<StoreFailure> onStoreFailure = failure => _failure = failure;
        system.ActorOf(Props.Create(() => new StoreFailureListener(onStoreFailure)));
        ClusterShardingSettings settings = ClusterShardingSettings
            .Create(system)
            .WithRole(ClusterSettings.CoordinatorRole);
        IActorRef directory = sharding.Start(
            DirectoryActor.EntityType,
            _ => Props.Create(() => new DirectoryActor()),
            settings,
            extractor
        );
        IActorRef campaigns = sharding.Start(
            CampaignType,
            id => CampaignActor.Of(id, directory),
            settings,
            extractor
        );
        (_directory, _campaigns) = (directory, campaigns);
        _slots = new Slots(system, campaigns, directory);
        IActorRef gate = system.ActorOf(
            Props.Create(() => new WorkerRegistryActor(campaigns, directory)),
            "gate"
        );
        Address = listener?.Address;
        listener?.SetWorkerHandler(
            (connection, from) => _ = WorkerRegistryActor.ReceiveAsync(gate, connection)
        );
    }

    /// <summary>The address at which other processes can join, or null.</summary>
    public NodeAddress? Address { get; }

    /// <summary>Whether the node has left its cluster or was downed after a network partition.</summary>
    public bool IsOver => _system.WhenTerminated.IsCompleted;

    /// <summary>
    /// The most recent storage error of a campaign on this node, or null if there was none.
    /// </summary>
    public string? StoreFailure => _failure is { } failure ? _store.Explain(failure.Because) : null;

    /// <summary>Whether the cluster has a coordinator that is up.</summary>
    public bool HasCoordinator =>
        !IsOver
        && _cluster.State.Members.Any(member =>
            member.Status == MemberStatus.Up && member.HasRole(ClusterSettings.CoordinatorRole)
        );

    /// <summary>Starts a coordinator.</summary>
    /// <param name="store">The store for its campaigns.</param>
    /// <param name="entrance">Its address and key, or null for a node that stays alone and opens no port.</param>
    /// <param name="join">The coordinators of an existing cluster, or none to start a new cluster.</param>
    /// <param name="patience">The timeout for joining.</param>
    /// <exception cref="IOException">No coordinator responded in time, or one refused this node.</exception>
    public static async Task<CampaignNode> CoordinateAsync(
        CampaignStore store,
        Entrance? entrance,
        IReadOnlyList<NodeAddress> join,
        TimeSpan patience
    )
    {
        long begin = Environment.TickCount64;
        CoordinatorListener? listener = entrance is null ? null : new(entrance);
        try
        {
            if (join.Count > 0)
            {
                // Probe first, because Akka retries forever and does not report why joining fails.
                (_, FramedConnection connection) = await CoordinatorConnector
                    .ConnectToAnyAsync(join, PeerRole.Asking, listener!.Key, patience)
                    .ConfigureAwait(false);
                connection.Close();
            }
        }
        catch (IOException)
        {
            listener?.Dispose();
            throw;
        }

        Config config = ConfigurationFactory
            .ParseString(store.Settings)
            .WithFallback(ConfigurationFactory.ParseString(ClusterSettings.CoordinatorConfig))
            .WithFallback(ClusterSharding.DefaultConfig());
        var system = ActorSystem.Create(
            ClusterSettings.SystemName,
            ActorSystemSetup.Create([
                BootstrapSetup.Create().WithConfig(config),
                new ListenerSetup(listener),
                .. store.Setups,
            ])
        );
        try
        {
            TimeSpan left = patience - TimeSpan.FromMilliseconds(Environment.TickCount64 - begin);
            await JoinAsync(Cluster.Get(system), join, left > JoinTimeoutMin ? left : JoinTimeoutMin)
                .ConfigureAwait(false);
            return new CampaignNode(system, store, listener);
        }
        catch (IOException)
        {
            await system.Terminate().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Returns the number of processes in the cluster, including workers and this node.</summary>
    public async Task<int> CountMembersAsync()
    {
        try
        {
            Staff staff = await _directory
                .Ask<Staff>(DirectoryActor.WrapInEnvelope(new AskStaff()), RetryInterval)
                .ConfigureAwait(false);
            return staff.Workers + _cluster.State.Members.Count(member => member.Status == MemberStatus.Up);
        }
        catch (AskTimeoutException)
        {
            return 0;
        }
    }

    /// <summary>Starts or resumes a campaign.</summary>
    /// <returns>The campaign's progress.</returns>
    /// <exception cref="IOException">The campaign or its store does not respond.</exception>
    public async Task<Progress> PlanAsync(string campaign, Plan plan) =>
        await AskAsync<Progress>(campaign, plan).ConfigureAwait(false);

    /// <summary>Returns the progress of a campaign.</summary>
    public async Task<Progress> ProgressAsync(string campaign) =>
        await AskAsync<Progress>(campaign, new AskProgress()).ConfigureAwait(false);

    /// <summary>Returns all results that a campaign has recorded so far.</summary>
    public async Task<CampaignResults> ResultsAsync(string campaign)
    {
        Progress progress = await ProgressAsync(campaign).ConfigureAwait(false);
        (List<TrialResult> recorded, List<int> contradicted) = ([], []);
        int next = 0;
        while (next < progress.Trials)
        {
            CampaignResults part = await AskAsync<CampaignResults>(
                    campaign,
                    new AskResults(next, ResultsPageSize)
                )
                .ConfigureAwait(false);
            recorded.AddRange(part.Recorded);
            contradicted.AddRange(part.Contradicted);
            next = part.Next;
        }

        return new CampaignResults([.. recorded], [.. contradicted]);
    }

    /// <inheritdoc/>
    public void AddSlot(Func<string, ITrialRunner?> open) => _slots.Add(open);

    /// <inheritdoc/>
    public Task StopSlotsAsync() => _slots.StopAsync();

    /// <summary>Leaves the cluster gracefully, so that other nodes need not wait for a timeout.</summary>
    public async ValueTask DisposeAsync()
    {
        if (!IsOver && _cluster.State.Members.Count > 1)
        {
            using var limit = new CancellationTokenSource(LeaveTimeout);
            try
            {
                await _cluster.LeaveAsync(limit.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException)
            {
                // The other nodes' failure detectors will notice.
            }
        }

        await _system
            .Terminate()
            .WaitAsync(LeaveTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _system.Dispose();
    }

    private static async Task JoinAsync(Cluster cluster, IReadOnlyList<NodeAddress> join, TimeSpan patience)
    {
        Address[] nodes =
        [
            .. join.Select(node => new Address("akka.tcp", ClusterSettings.SystemName, node.Host, node.Port)),
        ];
        using var limit = new CancellationTokenSource(patience);
        try
        {
            await (
                nodes.Length == 0
                    ? cluster.JoinAsync(cluster.SelfAddress, limit.Token)
                    : cluster.JoinSeedNodesAsync(nodes, limit.Token)
            ).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is OperationCanceledException or ClusterJoinFailedException)
        {
            throw new IOException(
                $"the coordinator at {string.Join(" or ", join)} responds, but joining its cluster failed; "
                    + "unlike workers, coordinators must be able to connect to each other in both directions",
                failure
            );
        }
    }

    /// <summary>
    /// Retries a request until it is answered, because requests are lost when a campaign moves or fails to
    /// write. Without a storage error, the likely cause is temporary overload, so the timeout is longer.
    /// </summary>
    private async Task<T> AskAsync<T>(string campaign, ICampaignMessage request)
    {
        long begin = Environment.TickCount64;
        while (true)
        {
            try
            {
                return await _campaigns
                    .Ask<T>(new ShardingEnvelope(campaign, request), RetryInterval)
                    .ConfigureAwait(false);
            }
            catch (AskTimeoutException timedOut)
            {
                TimeSpan patience =
                    _failure is not { } failure ? OverloadTimeout
                    : _store.IsCorrupt(failure.Because) ? TimeSpan.Zero
                    : StoreFailureTimeout;
                if (Environment.TickCount64 - begin > patience.TotalMilliseconds || IsOver)
                {
                    throw new IOException(DescribeTimeout(), timedOut);
                }
            }
        }
    }

    private string DescribeTimeout() =>
        IsOver ? "this process was removed from its cluster; run the same command again to resume"
        : StoreFailure is { } because ? $"cannot store the sweep's progress: {because}"
        : "the sweep's coordinator does not respond; its machine may be overloaded or down";
}
