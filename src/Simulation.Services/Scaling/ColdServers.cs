using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>Options for <c>cold:</c>.</summary>
internal sealed record ColdOptions
{
    [Option(
        "The number of servers in each region or zone, in addition to the service's own 'servers'. "
            + "They are not billed.",
        Min = "0"
    )]
    public IReadOnlyList<KeyValuePair<string, int>> Servers { get; init; } = [];

    [Option(
        "The places among the service's 'runs-on' that are cold. An alternative to 'servers'.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The time until they serve. A control plane outage extends it.")]
    [Decision]
    public required Distribution Takes { get; init; }
}

/// <summary>Starts a service's cold replicas when a router first finds a site of the others unhealthy.</summary>
internal sealed class ColdServers(ColdOptions options, ReplicaSet set) : Process, IFailsOver
{
    public const string StartedEvent = "cold-servers-started";

    private ProcessTimer _timer = null!;
    private bool _isOrdered;

    /// <inheritdoc/>
    public bool IsFailingOver => _timer.IsSet && !World.ControlPlane.IsOut;

    /// <summary>Starts the cold servers of each service that runs in a site that has become unhealthy.</summary>
    public static void OnUnhealthy(World world, string site)
    {
        foreach (
            ColdServers servers in world
                .Processes.Select(one => one.CurrentProcess)
                .OfType<ColdServers>()
                .ToArray()
        )
        {
            servers.Order(site);
        }
    }

    /// <inheritdoc/>
    public override string Describe() =>
        _timer.IsSet ? "starting"
        : _isOrdered ? "ordered"
        : "off";

    /// <inheritdoc/>
    protected override void OnStart() => _timer = CreateTimer("start", () => World.ControlPlane.Do(Serve));

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation($"cold servers received an unexpected message: {message}");

    private void Order(string site)
    {
        if (
            !_isOrdered
            && set.Replicas.Where((_, number) => set.IsDesired(number)).Any(one => one.Node.IsIn(site))
        )
        {
            _isOrdered = true;
            World.ControlPlane.Do(() => _timer.Set(new SimDuration(options.Takes.Draw(Random))));
        }
    }

    private void Serve()
    {
        int[] cold = [.. Enumerable.Range(0, set.Replicas.Count).Where(number => !set.IsDesired(number))];
        foreach (int number in cold)
        {
            set.SetDesired(number, isDesired: true);
            set.SetReady(number, isReady: true);
        }

        Announce(StartedEvent, string.Join(" ", cold.Select(number => set.Replicas[number].Node.Name)));
    }
}
