using System.Net;
using Simulation.Components.Placement;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Real;

/// <summary>A real system that replaces a component and is ready for load and faults.</summary>
internal sealed class RealSystem : IAsyncDisposable
{
    /// <summary>The timeouts of primary discovery, for clients and for administrative requests.</summary>
    private static readonly (SimDuration Client, SimDuration Lab) DiscoveryTimeout = (
        300.Milliseconds,
        3.Seconds
    );

    private readonly IReadOnlyList<RealNode> _members;

    /// <summary>Discovers the primary. Null if every node accepts writes.</summary>
    private readonly IPrimaryFinder? _primaryFinder;

    private RealSystem(string component, IReadOnlyList<RealNode> members, IReadOnlyList<WorkloadPlan> plans)
    {
        Plans = plans;
        Component = component;
        _members = members;
        _primaryFinder = CreatePrimaryFinder(
            members.Select(member => member.AdminAdapter),
            members.Select(member => member.Sentinel!),
            DiscoveryTimeout.Lab
        );
    }

    /// <summary>The component that the system replaces.</summary>
    public string Component { get; }

    /// <summary>The system's entry in <c>real:</c>.</summary>
    public RealOptions Options => _members[0].Settings.Options;

    /// <summary>The workloads that target the system.</summary>
    public IReadOnlyList<WorkloadPlan> Plans { get; }

    /// <summary>The nodes, in scenario order.</summary>
    public IReadOnlyList<RealNode> Members => _members;

    /// <summary>
    /// The product and version, such as <c>PostgreSQL 15.18</c>, or an empty string if unknown.
    /// </summary>
    public string Name { get; private set; } = "";

    /// <summary>The adapter for administrative requests, which bypasses network faults.</summary>
    /// <remarks>
    /// It prefers the nodes with the longest uptime, because the others may still be starting.
    /// </remarks>
    public Adapter AdminAdapter =>
        _primaryFinder is not null
            ? new PrimaryAdapter([.. _members.Select(member => member.AdminAdapter)], _primaryFinder)
            : new MultiNodeAdapter(
                [.. _members.OrderBy(member => member.RestartedAt).Select(member => member.AdminAdapter)],
                TimeSpan.MaxValue
            );

    /// <summary>
    /// Starts the system or checks that it allows test load, and creates the run's schema, keys or queues.
    /// </summary>
    /// <param name="entry">The component's name and its entry in <c>real:</c>.</param>
    /// <param name="plans">The workloads that target the system.</param>
    /// <param name="run">The run's name and scenario.</param>
    /// <param name="guard">The guard process that cleans up.</param>
    /// <param name="consent">Decides which hosts may be contacted.</param>
    /// <exception cref="RealSystemException">The system cannot be used.</exception>
    public static async Task<RealSystem> Open(
        KeyValuePair<string, RealOptions> entry,
        IReadOnlyList<WorkloadPlan> plans,
        RunContext run,
        Guard guard,
        Consent consent
    )
    {
        AdapterSettings setting = CreateSettings(entry, plans, run);
        IReadOnlyList<StartedServer?> servers = await ServerGroup.Start(entry, run, guard);
        List<RealNode> members = [];
        RealSystem system;
        try
        {
            foreach (
                ((string node, RealNodeOptions place), StartedServer? server) in entry.Value.Nodes.Zip(
                    servers
                )
            )
            {
                members.Add(
                    server is null
                        ? await OpenExisting(KeyValuePair.Create(node, place), setting, run, consent)
                        : new RealNode(
                            node,
                            run.PlaceOf(node),
                            server,
                            setting with
                            {
                                Address = server.Address,
                                IsStartedBySimlab = true,
                            }
                        )
                );
            }

            // Register cleanup only after every node has passed the consent check, because cleanup deletes
            // data.
            foreach (RealNode member in members.Where(member => !member.IsStartedBySimlab))
            {
                RegisterCleanup(member, guard);
            }

            system = new RealSystem(entry.Key, members, plans);
            await system.AdminAdapter.Prepare();
            system.Name = await system.AdminAdapter.GetProductName();
            foreach (WorkloadPlan plan in plans)
            {
                await system.OpenLinks(plan, plans, setting, run.HasFaults);
            }
        }
        catch (RealSystemException)
        {
            members.ForEach(member => _ = member.DisposeAsync().AsTask());
            throw;
        }

        return system;
    }

    /// <summary>
    /// Returns a client's adapter. It spreads clients over the nodes in their zone, or else in their region.
    /// </summary>
    public Adapter AdapterOf(WorkloadPlan plan, Place from, int client)
    {
        string link = from.FullName();
        RealNode[] ordered =
        [
            .. _members
                .Select((member, place) => (member, turn: (place + client) % _members.Count))
                .OrderBy(one => (one.member.Place.Region != from.Region, one.member.Place != from))
                .ThenBy(one => one.turn)
                .Select(one => one.member),
        ];
        Adapter[] all = [.. _members.Select(member => member.AdapterOf(plan.Name, link))];
        Adapter[] nearest = [.. ordered.Select(member => member.AdapterOf(plan.Name, link))];
        IPrimaryFinder? finder = CreatePrimaryFinder(
            all,
            ordered.Select(member => member.SentinelOf(link)),
            DiscoveryTimeout.Client
        );
        return finder is not null ? new PrimaryAdapter(all, finder)
            : nearest is [var only] ? only
            : nearest[0] is RabbitAdapter ? new RabbitProducer([.. nearest.Cast<RabbitAdapter>()])
            : new MultiNodeAdapter(nearest, plan.Timeout.ToTimeSpan());
    }

    /// <summary>Manages failover until a task completes, if the scenario sets <c>promote-after</c>.</summary>
    public Task Supervise(Task until) =>
        Options.PromoteAfter is { } after
            ? new PostgresFailover(_members, after).Watch(until)
            : Task.CompletedTask;

    /// <summary>Returns the current leader, or the first node if no node reports that it leads.</summary>
    public async Task<RealNode> FindLeader()
    {
        if (_primaryFinder is not null)
        {
            return _members[await _primaryFinder.FindPrimary() ?? 0];
        }

        List<RealSystemException> failures = [];
        foreach (RealNode member in _members.Where(member => _members.Count > 1 && member.IsRunning))
        {
            try
            {
                if (await member.IsLeader())
                {
                    return member;
                }
            }
            catch (RealSystemException failure)
            {
                // A node that is still starting is not the leader.
                failures.Add(failure);
            }
        }

        return failures.Count == _members.Count ? throw failures[0] : _members[0];
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (RealNode member in _members)
        {
            await member.DisposeAsync();
        }
    }

    private static AdapterSettings CreateSettings(
        KeyValuePair<string, RealOptions> entry,
        IReadOnlyList<WorkloadPlan> plans,
        RunContext run
    ) =>
        new()
        {
            Options = RealValidator.WithAbsolutePaths(run.Cell, entry.Key, entry.Value),
            Address = new IPEndPoint(IPAddress.Loopback, 0),
            Prefix = run.Name,
            Functions = [.. plans.SelectMany(RealValidator.FunctionsOf).Distinct()],
            KeyCount = plans.Select(plan => plan.KeyCount).DefaultIfEmpty(1).Max(),
            HasLists = plans.Any(plan => plan.Kind.AsksLists),
            Isolation = run.ConsistencyOf(entry.Key),
            Queue = QueueDeclaration.Of(run.Cell, entry.Key),
        };

    /// <summary>Opens a node that simlab did not start, after checking that it allows test load.</summary>
    private static async Task<RealNode> OpenExisting(
        KeyValuePair<string, RealNodeOptions> node,
        AdapterSettings setting,
        RunContext run,
        Consent consent
    )
    {
        try
        {
            (Container? container, IPEndPoint address) = node.Value.At is { } at
                ? ((Container?)null, await consent.Resolve(at, setting.Options))
                : await ContainerEngine.Find(node.Value, setting.Options, run, consent);
            AdapterSettings own = setting with { Address = address, IsContainer = container is not null };
            if (container is null)
            {
                await Consent.CheckMarker(own);
            }

            return new RealNode(node.Key, run.PlaceOf(node.Key), null, own) { Container = container };
        }
        catch (RealSystemException failure)
        {
            throw new RealSystemException(failure.Key, failure.Message, failure.Suggestion)
            {
                Node = node.Key,
            };
        }
    }

    private static void RegisterCleanup(RealNode member, Guard guard)
    {
        guard.Register(RunData.Of(member.Settings));
        if (member.Container is { } container)
        {
            guard.Register(container);
        }
    }

    private IPrimaryFinder? CreatePrimaryFinder(
        IEnumerable<Adapter> nodes,
        IEnumerable<IPEndPoint> sentinels,
        SimDuration timeout
    ) =>
        Options.Route switch
        {
            RealRoute.Sentinel => new SentinelPrimaryFinder(
                [.. sentinels],
                [.. _members.Select(one => one.AnnouncedPort)]
            ),
            RealRoute.Primary => new PostgresPrimaryFinder([.. nodes.Cast<PostgresAdapter>()], timeout),
            _ => null,
        };

    /// <summary>
    /// Opens a separate link for each region or zone with clients, with a proportional part of the connection limit.
    /// </summary>
    private async Task OpenLinks(
        WorkloadPlan plan,
        IReadOnlyList<WorkloadPlan> plans,
        AdapterSettings setting,
        bool hasFaults
    )
    {
        int clients = plans.Sum(one => one.Clients.Sum(group => group.Count));
        foreach (IGrouping<Place, ClientGroup> place in plan.Clients.GroupBy(group => group.Place))
        {
            int count = place.Sum(group => group.Count);
            AdapterSettings own = setting with
            {
                Timeout =
                    plan.Kind.Language == ClientLanguage.Messages ? plan.Producer.Timeout : plan.Timeout,
                PublishTimeout = plan.Producer.AttemptTimeout,
                ValueSize = plan.ValueSize,
                ClientCount = count,
                Connections = Math.Max(1, (int)((long)setting.Options.Connections * count / clients)),
            };
            foreach (RealNode member in _members)
            {
                await member.OpenClientAdapter(plan.Name, place.Key.FullName(), own, hasFaults);
            }
        }
    }
}
