using Simulation.Applications.Processes;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Applications.Kinds;

/// <summary>A deployed .NET application, with one instance on each of its nodes.</summary>
internal sealed class DotnetComponent
{
    /// <summary>The event emitted when an instance exits by itself or after SIGTERM.</summary>
    public const string Exited = "application-exited";

    /// <summary>The event emitted when all instances run the new version.</summary>
    public const string RolloutFinished = "rollout-finished";

    /// <summary>The scenario key of the rolling update.</summary>
    public const string RolloutKey = "rollout";

    private const string UrlsVariable = "ASPNETCORE_URLS";

    private int _lastInstance = -1;

    public DotnetComponent(ComponentDeployment deployment, DotnetOptions options)
    {
        (Name, Options, World) = (deployment.Name, options, deployment.World);
        Run = DeployedApplications.Of(World);
        Instances =
        [
            .. World
                .Topology.ServersIn(options.RunsOn)
                .Take(options.Replicas ?? int.MaxValue)
                .Select(node => new Instance(this, node)),
        ];
        Invariants = [.. options.Invariants.Select(named => new InvariantMonitor(named.Key, named.Value))];
    }

    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new DotnetDefinition();

    public string Name { get; }

    public DotnetOptions Options { get; }

    public World World { get; }

    public DeployedApplications Run { get; }

    public IReadOnlyList<Instance> Instances { get; }

    public IReadOnlyList<InvariantMonitor> Invariants { get; }

    /// <summary>The host name by which other applications reach it.</summary>
    public string HostName => Options.Replicas > 1 ? Name : Instances[0].Node.Name;

    /// <summary>The rolling update, or null if there is none.</summary>
    public Rollout? Rollout { get; private set; }

    /// <summary>The exits of its instances, in order. A crash of a node is not an exit.</summary>
    public List<ApplicationExit> Exits { get; } = [];

    /// <summary>The last error of each request that was sent, or null once it has succeeded.</summary>
    public Dictionary<RealRequestOptions, string?> RequestErrors { get; } =
        new(ReferenceEqualityComparer.Instance);

    /// <summary>Returns whether a process is one of the component's gateways or supervisors.</summary>
    public bool IsHelper(ProcessRef process) => process.Name.StartsWith(Name + ".", StringComparison.Ordinal);

    /// <summary>Returns how to start the application on a node.</summary>
    public ApplicationOptions StartOptions(Node node, bool isNewVersion)
    {
        RolloutOptions? rollout = isNewVersion ? Options.Rollout : null;
        string app = rollout?.App ?? Options.App;
        string Expand(string text) => SettingReferences.Expand(text, name => Run.Resolve(name, node, app));

        Dictionary<string, string> variables = Run.CreateEnvironment();
        if (Options.ListenPort is { } port)
        {
            variables[UrlsVariable] = $"http://*:{port}";
        }

        foreach ((string name, string text) in Options.Env.Concat(rollout?.Env ?? []))
        {
            variables[name] = Expand(text);
        }

        return ApplicationOptions.ForAssembly(app, [.. Options.Args.Select(Expand)]) with
        {
            Environment = variables,
            WorkingDirectory = Run.Folders.Install(node, Name, app),
            HomeDirectory = Run.Folders.Of(node),
            ProcessorCount = Options.Processors,
            ThreadSwitches = Options.ThreadSwitches,
            Preemption = Options.Preemption,
            IsolatedAssemblies = Options.IsolatedAssemblies,
        };
    }

    public Component Deploy(ComponentDeployment deployment)
    {
        Run.Add(this);
        Run.Host.LineLogged += OnLineLogged;
        Run.Host.Exited += OnExited;
        if (Options.Replicas > 1)
        {
            Run.Host.Network.Aliases[Name] = NextListeningNode;
        }

        foreach (Instance instance in Options.Localhost == LocalhostScope.Node ? [] : Instances)
        {
            Run.Host.Network.ShareLocalhost(instance.Address);
            if (Options.Localhost == LocalhostScope.Shared)
            {
                Run.Host.Network.SharePorts(instance.Node, ConfiguredPorts.Of(Options));
            }
        }

        ProcessRef[] gateways = Options.IsCalled
            ? [.. Instances.Select(instance => HttpGateway.Deploy(this, instance))]
            : [];
        foreach ((int index, Instance instance) in Instances.Index())
        {
            ObservedLinks.Of(World).Add(instance.Address, gateways.ElementAtOrDefault(index));
        }

        foreach (InvariantMonitor invariant in Invariants)
        {
            invariant.ScheduleProbes(World, gateways, deployment.LoadEnd);
        }

        if (Options.Rollout is { } rollout)
        {
            Rollout = new Rollout(this, rollout);
            World.Loop.After(rollout.At, Rollout);
        }

        string nodes = string.Join(' ', Instances.Select(instance => instance.Node.Name));
        return new Component(
            Name,
            $"{Path.GetFileName(Options.App)} on {nodes}",
            Options.IsCalled ? gateways : [.. Instances.Select(instance => instance.Address)],
            deployment.Truth
        )
        {
            SupportsDeadlines = true,
            ServesHttp = true,
            NeedsClientPerReplica = true,
        };
    }

    private Node NextListeningNode()
    {
        _lastInstance = Enumerable
            .Range(_lastInstance + 1, Instances.Count)
            .Select(index => index % Instances.Count)
            .FirstOrDefault(index =>
                Options.ListenPort is not { } port || Run.Host.IsListening(Instances[index].Node, port)
            );
        return Instances[_lastInstance].Node;
    }

    private bool Owns(ProcessRef process) => process.GroupName == Name;

    private void OnLineLogged(ProcessRef process, LogLine line)
    {
        if (!Owns(process))
        {
            return;
        }

        foreach ((string name, string text) in Options.Events)
        {
            if (line.Text.Contains(text, StringComparison.Ordinal))
            {
                // The line is left out, because events are in the fingerprint and logs are not.
                World.Happenings.Report(name, process, "");
            }
        }

        foreach (InvariantMonitor invariant in Invariants)
        {
            invariant.OnLineLogged(line);
        }
    }

    private void OnExited(ProcessRef process, ApplicationExit exit)
    {
        if (Owns(process))
        {
            Exits.Add(exit);
            World.Happenings.Report(Exited, process, $"exit code {exit.ExitCode}");
        }
    }
}

/// <summary>Defines <c>kind: dotnet</c>.</summary>
internal sealed class DotnetDefinition : ComponentDefinition<DotnetOptions>
{
    public override string Name => "dotnet";

    public override string Summary =>
        "Your own .NET application, unmodified, with simulated time, threads and TCP sockets.";

    public override IReadOnlyList<string> Events => [DotnetComponent.Exited, DotnetComponent.RolloutFinished];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("availability", "availability").Charted(),
            Headline.P99("p99 latency", "latency").Charted(),
            Headline.EventCount("process exits", DotnetComponent.Exited).Listed(),
            Headline.EventCount("finished rollouts", DotnetComponent.RolloutFinished).Listed(),
        ];

    public override ProgramOptions? Programs =>
        ApplicationBuild.NamedBy(["app"], [DotnetComponent.RolloutKey, "app"]);

    public override Component Deploy(ComponentDeployment deployment, DotnetOptions options) =>
        new DotnetComponent(deployment, options).Deploy(deployment);

    public override bool Supports(
        DotnetOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => options.RequestFor(function) is not null;

    public override string? DescribeSupport(IReadOnlyList<KvFunction> functions) =>
        functions.All(function => function != KvFunction.GenerateId && !KvFunctions.IsOfManyKeys(function))
            ? "if 'read', 'write', 'cas' or 'take' defines an HTTP request for each operation in the 'mix'"
            : null;

    internal override IReadOnlyList<EndpointOutline> EndpointOutlines(DotnetOptions options) =>
        [
            .. options.Endpoints.Select(one => new EndpointOutline(
                one.Key,
                $"{one.Value.Line.Method} {one.Value.Line.Path}",
                []
            )),
        ];

    public override IEnumerable<string> CustomEvents(DotnetOptions options) =>
        options.Events.Select(named => named.Key);

    public override (IReadOnlyList<string> Places, int? Count) Replicas(DotnetOptions options) =>
        (options.RunsOn, options.Replicas);

    public override int DefaultNodeCount(WrittenOptions written) =>
        Math.Clamp(written.Count("replicas") ?? 1, 1, 100);

    public override TopologyProblem? CheckTopology(DotnetOptions options, IReadOnlyList<NodeSite> nodes) =>
        nodes.Count(node => options.RunsOn.Count == 0 || options.RunsOn.Any(node.IsIn)) is var count
        && count < options.Replicas
            ? new(
                ["replicas"],
                $"{options.Replicas} replicas need as many nodes, not {count}",
                "add nodes to 'runs-on'"
            )
            : null;

    public override IEnumerable<TextMistake> CheckQueries(DotnetOptions options, ScenarioOutline outline)
    {
        (SimDuration? Time, string Subject, string[] Path)[] starts =
        [
            (options.StartAfter, "the application", ["start-after"]),
            (
                options.StartPeriod > SimDuration.Zero ? options.StartPeriod + options.RestartAfter : null,
                "an instance that crashes late in this period",
                ["start-period"]
            ),
            (options.Rollout?.At, "the rollout", [DotnetComponent.RolloutKey, "at"]),
        ];
        return SettingReferences
            .Check(options, outline)
            .Concat(
                from start in starts
                where start.Time >= outline.Duration
                select new TextMistake(
                    0,
                    1,
                    $"{start.Subject} would start after the run, which lasts {outline.Duration}",
                    "choose an earlier time, or increase 'duration'"
                )
                {
                    Path = start.Path,
                }
            );
    }
}
