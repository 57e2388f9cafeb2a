using System.Net;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Real;

/// <summary>A node of a real system, which can be asked and hurt by itself.</summary>
/// <param name="node">The node of the scenario.</param>
/// <param name="region">Where the scenario has it.</param>
/// <param name="server">The server, where the lab started it.</param>
/// <param name="setting">Where it is, and what is asked of it.</param>
internal sealed class Member(string node, string region, StartedServer? server, AdapterSetting setting)
    : IStruck,
        IAsyncDisposable
{
    private readonly SortedDictionary<string, LinkProxy> _ways = new(
        server?.Gate?.Ways ?? [],
        StringComparer.Ordinal
    );
    private readonly Dictionary<string, IPEndPoint> _sentinels = new(StringComparer.Ordinal);
    private readonly SortedDictionary<(string Region, string Workload), Adapter> _adapters = [];

    /// <summary>Faults and the rebuilding of a replaced primary take turns.</summary>
    private readonly SemaphoreSlim _changing = new(1);
    private volatile bool _isRunning = true;

    /// <summary>Its container, where it has one.</summary>
    public Container? Container { get; init; }

    /// <summary>Its addresses, where the lab started it.</summary>
    public MemberPorts? Ports => server?.Place.Own;

    /// <inheritdoc/>
    public RouterPort? Port => Ports?.Network?.Port;

    /// <summary>When it was last started again, in ticks of the machine; 0 for never.</summary>
    public long RestartedAt { get; private set; }

    /// <summary>Whether no fault has killed or paused it.</summary>
    public bool IsRunning => _isRunning;

    /// <summary>The node of the scenario.</summary>
    public string Node => node;

    /// <summary>Where it is, and what is asked of it.</summary>
    public AdapterSetting Setting => setting;

    /// <summary>Where the scenario has it.</summary>
    public string Region => region;

    /// <summary>Whether the lab started it, and may kill it.</summary>
    public bool IsOwn => server is not null;

    /// <summary>The port by which Sentinels call it.</summary>
    public int GatePort => server?.Gate?.Port ?? setting.Address.Port;

    /// <summary>Where the lab itself finds the Sentinel beside it; null where there is none.</summary>
    public IPEndPoint? Sentinel => server?.Companion?.Address;

    /// <summary>Through which the lab itself asks, whatever becomes of the clients' ways.</summary>
    public Adapter Direct { get; } = AdapterCatalog.Create(setting);

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, LinkProxy> Ways => _ways;

    /// <summary>Lets the clients of a workload ask from a region.</summary>
    /// <param name="workload">The workload.</param>
    /// <param name="home">The region.</param>
    /// <param name="own">How they ask.</param>
    /// <param name="hasFaults">Whether faults may befall their way.</param>
    public async Task Open(string workload, string home, AdapterSetting own, bool hasFaults)
    {
        AdapterSetting there = own with
        {
            Address = setting.Address,
            IsOwn = IsOwn,
            IsContainer = setting.IsContainer,
        };
        if (hasFaults)
        {
            if (!_ways.TryGetValue(home, out LinkProxy? way))
            {
                _ways.Add(home, way = new LinkProxy(setting.Address));
                if (Sentinel is { } sentinel)
                {
                    _sentinels.Add(home, way.Open(sentinel));
                }
            }

            there = there with { Address = way.Address };
        }

        Adapter adapter = AdapterCatalog.Create(there);
        _adapters.Add((home, workload), adapter);
        await adapter.Warm();
    }

    /// <summary>Through which the clients of a workload ask from a region.</summary>
    public Adapter AdapterOf(string workload, string home) => _adapters[(home, workload)];

    /// <summary>Where clients of a region find the Sentinel beside it.</summary>
    public IPEndPoint SentinelOf(string home) => _sentinels.GetValueOrDefault(home) ?? Sentinel!;

    /// <summary>Where consumers find it: behind a proxy that falls silent with its machine.</summary>
    public IPEndPoint OpenToConsumers()
    {
        const string Consumers = "all consumers";
        if (!_ways.TryGetValue(Consumers, out LinkProxy? way))
        {
            _ways.Add(Consumers, way = new LinkProxy(setting.Address));
        }

        return way.Address;
    }

    /// <summary>Whether it leads the others.</summary>
    public async Task<bool> Leads() =>
        (server is null ? null : await server.Leads(setting.Space)) ?? await Direct.Leads();

    /// <inheritdoc/>
    public Task Kill() =>
        Change(() =>
        {
            _isRunning = false;
            return server?.Kill() ?? Container?.Do("kill") ?? Task.CompletedTask;
        });

    /// <inheritdoc/>
    public Task Pause() => Signal(started => started.Pause(), "pause", isRunning: false);

    /// <inheritdoc/>
    public Task Resume() => Signal(started => started.Resume(), "unpause", isRunning: true);

    /// <inheritdoc/>
    public Task Start(bool isEmpty = false) =>
        Change(async () =>
        {
            if (isEmpty && server is not null)
            {
                await server.Wipe();
            }

            await (server?.Start() ?? Container?.Restore() ?? Task.CompletedTask);
            _isRunning = true;
            RestartedAt = Environment.TickCount64;
            if (isEmpty && server?.Place.Members.Count == 1)
            {
                // Others would give it what they have; alone it has nothing to write to.
                await Direct.Renew();
            }
        });

    /// <summary>Makes it a fresh standby of a primary.</summary>
    /// <exception cref="RealFailure">Either of them is down.</exception>
    public Task Rebuild(Member primary) =>
        Change(() =>
            IsRunning ? server!.Rebuild(primary.Ports!) : throw new RealFailure("nodes", "it is down")
        );

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (Adapter adapter in _adapters.Values)
        {
            await adapter.DisposeAsync();
        }

        await Direct.DisposeAsync();
        server?.Gate?.Dispose();
        Port?.Dispose();
        _changing.Dispose();
        foreach (LinkProxy way in _ways.Values)
        {
            way.Dispose();
        }
    }

    private Task Signal(Action<StartedServer> signal, string containerVerb, bool isRunning) =>
        Change(() =>
        {
            _isRunning = isRunning;
            if (server is not null)
            {
                signal(server);
            }

            return Container?.Do(containerVerb) ?? Task.CompletedTask;
        });

    private async Task Change(Func<Task> change)
    {
        await _changing.WaitAsync();
        try
        {
            await change();
        }
        finally
        {
            _changing.Release();
        }
    }
}
