using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Services.Options;

namespace Simulation.Platform.Clusters;

/// <summary>The options of an entry in <c>deployments</c>.</summary>
internal sealed record DeploymentOptions : IValidatedOptions, IConditionalOptions
{
    [Option("The service that each pod runs. It takes the options of a service component.")]
    public ServiceOptions Service { get; init; } = new();

    [Option("The number of pods. With 'hpa', this is the initial number.", Min = "0", Max = "10000")]
    public int Replicas { get; init; } = 1;

    [Option(
        "The nodes, zones, regions or clouds whose workers may run the pods, like a nodeSelector.",
        Default = "all workers",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "How to place the pods: spread (like the default topology spread constraints), in-order (across "
            + "nodes only), or {across: zone} (like required pod anti-affinity within one version).",
        Default = "the cluster's rule"
    )]
    public PlacementOptions? Placement { get; init; }

    [Option("The CPU and memory that the scheduler reserves for each pod.")]
    public RequestOptions Requests
    {
        get => CpuLimit is { } limit && !field.HasCpu ? field with { Cpu = limit } : field;
        init;
    } = new();

    [Option(
        "The CPU limit of each pod, such as 1 or 500m. A pod that has used its quota is throttled for the "
            + "rest of the 100 ms period. The CPU request defaults to this limit.",
        Default = "unlimited"
    )]
    public Cores? CpuLimit { get; init; }

    [Option(
        "The CPU time that each new container uses on one background thread, such as for JIT compilation. It counts "
            + "for 'cpu-limit' and the autoscalers, and does not delay readiness: set 'service.cold-start' for that.",
        Min = "0s",
        Max = "24h"
    )]
    public SimDuration StartupCpu { get; init; }

    [Option(
        "The minimum number of pods that are scheduled together or not at all (gang scheduling). Further "
            + "pods are scheduled individually.",
        Min = "1"
    )]
    public int Gang { get; init; } = 1;

    [Option("The rolling update strategy.")]
    public RolloutOptions Rollout { get; init; } = new();

    [Option("The readiness probe. If off, a pod is ready as soon as it starts.")]
    public ProbeOptions? Probe { get; init; } = new();

    [Option("The liveness probe. A container that fails it is stopped and restarted with a backoff.")]
    public ProbeOptions? Liveness { get; init; }

    [Option(
        "The startup probe. The other probes begin once it has succeeded. A container that fails it is "
            + "stopped and restarted with a backoff."
    )]
    public ProbeOptions? Startup { get; init; }

    [Option(
        "The pod disruption budget, which limits evictions such as node drains. If off, evictions are "
            + "not limited."
    )]
    public BudgetOptions? Budget { get; init; }

    [Option(
        "The horizontal pod autoscaler, which scales the number of pods with the load. If off, the number "
            + "is fixed."
    )]
    public HpaOptions? Hpa { get; init; }

    [Option(
        "The vertical pod autoscaler, which adjusts the requests of pods to their usage. If off, "
            + "requests are fixed."
    )]
    public VpaOptions? Vpa { get; init; }

    [Option("The time that a node takes to pull an image that it has not cached.", Min = "0s")]
    public SimDuration Pull { get; init; } = 5.Seconds;

    [Option("How long a terminating pod has to finish its requests before it is killed.", Min = "0s")]
    public SimDuration StopGrace { get; init; } = 30.Seconds;

    [Option(
        "How long a terminating pod keeps serving before it gets the stop signal, which lets clients see "
            + "the endpoint change. It counts against 'stop-grace'.",
        Min = "0s"
    )]
    public SimDuration PreStop { get; init; }

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            new(
                IsMet: false,
                ["service.memory.restart-after"],
                "in a pod, which the kubelet restarts with its own backoff",
                "run the service outside the cluster"
            ),
        ];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Service.RunsOn.Count > 0 || Service.Replicas is not null || Service.Autoscale is not null)
        {
            yield return (
                Simulation.Services.Service.Kind.Name,
                "the cluster places and scales pods: remove 'runs-on', 'replicas' and 'autoscale' from "
                    + "'service'"
            );
        }

        if (Hpa is { } scaled && (Replicas < scaled.Min || Replicas > scaled.Max))
        {
            yield return ("replicas", "'replicas' must be between 'min' and 'max' of 'hpa'");
        }

        if (Budget?.MinAvailable > Replicas)
        {
            yield return ("budget", $"'min-available' must not exceed 'replicas' ({Replicas})");
        }
        else if (Budget is not null && Replicas == 0)
        {
            yield return ("budget", "a budget is relative to 'replicas', which must be at least 1");
        }

        if (Requests.Cpu.Thousandths > CpuLimit?.Thousandths)
        {
            yield return ("cpu-limit", $"'cpu-limit' must be at least the CPU request ({Requests.Cpu})");
        }

        if (Hpa?.Memory is not null && Service.Memory is null)
        {
            yield return (
                "hpa",
                "a 'memory' target needs 'service.memory', which defines a pod's memory use"
            );
        }

        foreach ((string key, ProbeOptions? probe) in new[] { ("liveness", Liveness), ("startup", Startup) })
        {
            if (probe?.Successes > 1)
            {
                yield return (key, "'successes' applies only to the readiness probe");
            }
        }

        if (Replicas > 0 && Gang > Replicas)
        {
            yield return (
                "gang",
                $"'gang' must not exceed 'replicas' ({Replicas}), or no pod could be scheduled"
            );
        }

        if (PreStop > StopGrace)
        {
            yield return ("pre-stop", "'pre-stop' must not exceed 'stop-grace', which includes it");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (Hpa is { DependsOnRequests: true } && Vpa is { Mode: not VpaMode.Off })
        {
            yield return (
                "vpa",
                "'vpa' changes the requests that 'hpa' measures usage against: remove one, or set 'mode: "
                    + "off'"
            );
        }

        if (Budget?.AsBudget.RequiredOf(Replicas) == Replicas)
        {
            yield return (
                "budget",
                "this budget allows no evictions, so nodes that run these pods cannot be drained"
            );
        }
    }
}

/// <summary>The options under a <c>requests</c> key.</summary>
internal sealed record RequestOptions
{
    private readonly Cores? _cpu;

    [Option("The CPU request of each pod. Write cores or millicores, such as 2 or 500m.")]
    public Cores Cpu
    {
        get => _cpu ?? new(500);
        init => _cpu = value;
    }

    [Option("The memory request of each pod.", Min = "1MiB")]
    public ByteSize Memory { get; init; } = new(250L << 20);

    /// <summary>Whether the CPU request was set explicitly.</summary>
    internal bool HasCpu => _cpu is not null;

    internal PodRequests AsPodRequests => new(Cpu.Thousandths, Memory);
}
