using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Loads;
using Simulation.Real.Targets;
using Simulation.Scenarios.Loading;

namespace Simulation.Real;

/// <summary>Validates a scenario for a real run, before anything is started or contacted.</summary>
internal sealed class RealValidator
{
    private readonly ScenarioCell _cell;
    private readonly Consent _consent;
    private readonly ProblemList _problems = new();

    private RealValidator(ScenarioCell cell, Consent consent)
    {
        _cell = cell;
        _consent = consent;
    }

    /// <summary>Returns all problems, sorted by their position in the file.</summary>
    public static IReadOnlyList<Problem> Check(ScenarioCell cell, Consent consent)
    {
        var plan = new RealValidator(cell, consent);
        plan.Check();
        return plan._problems.Sorted();
    }

    /// <summary>Converts a failure into a problem at the relevant line of <c>real:</c>.</summary>
    public static Problem ToProblem(
        ScenarioCell cell,
        string component,
        string node,
        RealSystemException failure
    )
    {
        SourceSpan whole = YamlPosition.Of(cell, "real", component);
        SourceSpan own = YamlPosition.Of(cell, "real", component, failure.Key);
        SourceSpan ofNode = YamlPosition.Of(cell, "real", component, "nodes", node, failure.Key);
        return new Problem(
            own == whole ? ofNode : own,
            ProblemCode.RealSystem,
            ProblemSeverity.Error,
            failure.Message,
            failure.Suggestion
        );
    }

    /// <summary>Returns a system's options with the custom adapter's path made absolute.</summary>
    public static RealOptions WithAbsolutePaths(ScenarioCell cell, string component, RealOptions options)
    {
        if (options.Adapter is not { } adapter)
        {
            return options;
        }

        string folder = Path.GetDirectoryName(
            Path.GetFullPath(YamlPosition.Of(cell, "real", component).File)
        )!;
        return options with
        {
            Adapter = adapter with { Assembly = Path.GetFullPath(adapter.Assembly, folder) },
        };
    }

    private void Check()
    {
        if (_cell.UserCode.Refusal is { } refusal)
        {
            // Real systems start the programs that the scenario names.
            _problems.Error(ProblemCode.Extension, YamlPosition.Of(_cell), refusal);
            return;
        }

        if (_cell.Script is { Script.Source: var script })
        {
            Report(
                new SourceSpan(script.File, script.FirstLine, script.Indent + 1, 1),
                "a script runs only in the simulation",
                "use 'simlab run', or replace 'run' with a workload 'kind' and remove 'script'"
            );
            return;
        }

        if (_cell.Options.Real.Count == 0)
        {
            Report(
                YamlPosition.Of(_cell),
                "the scenario has no 'real' section",
                "add: real: {COMPONENT: {speaks: postgres, nodes: {NODE: {start: postgres}}}}"
            );
            return;
        }

        foreach ((string component, RealOptions options) in _cell.Options.Real)
        {
            CheckSystem(component, options);
            CheckNodes(component, options);
        }

        foreach (WorkloadOptions workload in _cell.Workloads)
        {
            CheckWorkload(workload);
        }

        foreach (PlannedFault fault in _cell.Faults)
        {
            CheckFault(fault);
        }
    }

    private void CheckFault(PlannedFault fault)
    {
        SourceSpan place = YamlPosition.Of(_cell, "faults", fault.Id, "inject");
        if (RealFaults.FindUnsupported(fault) is var (name, suggestion))
        {
            Report(place, $"'{name}' is not supported on real systems", suggestion);
        }
        else if (RealFaults.NeedsLinux(fault, _cell) && !OperatingSystem.IsLinux())
        {
            Report(
                place,
                "'pause' of a server that simlab starts works only on Linux",
                "run the server in a container, or use inject: blackhole"
            );
        }
        else if (fault.Kind == Wipe.Kind && FindWipeProblem(fault) is { } reason)
        {
            Report(place, reason, "use inject: crash, or a single node with 'start'");
        }
        else if (
            _cell.Workloads.Any(workload =>
                workload.Name == ClientFaults.WorkloadOf(fault.Options)
                && _cell.Kinds.FindWorkload(workload.Kind)!.Language != ClientLanguage.Keys
            )
        )
        {
            Report(
                place,
                $"'{fault.Kind.Name}' is not supported for transactions or messages on real systems",
                "target a single-key workload"
            );
        }
        else if (fault.Upon is not null)
        {
            Report(place, "real systems emit no events that could trigger a fault", "use 'at' instead");
        }
        else if (fault.EndsUpon is not null)
        {
            Report(place, "real systems emit no events that could end a fault", "remove 'ends-upon'");
        }
        else if (
            RealFaults.NeedsOwnProcess(fault.Kind)
            && (
                _cell.Options.Real.All(system => system.Value.Nodes.All(node => node.Value.At is not null))
                || _cell
                    .Options.Real.SelectMany(system => system.Value.Nodes)
                    .Any(node => node.Value.At is not null && NodesNamedBy(fault).Contains(node.Key))
            )
        )
        {
            Report(
                place,
                $"'{fault.Kind.Name}' needs a container or a server that simlab starts",
                "disconnect the node's clients instead: inject: blackhole, nodes: [...]"
            );
        }
    }

    private static IReadOnlyList<string> NodesNamedBy(PlannedFault fault) =>
        fault.Options is NodeTarget target ? target.Nodes : [];

    /// <summary>Returns why a possible target of a fault cannot be wiped, or null if all can.</summary>
    private string? FindWipeProblem(PlannedFault fault) =>
        (
            from system in _cell.Options.Real.Select(named => named.Value)
            let isCluster = system
                is {
                    Nodes.Count: > 1,
                    Speaks: RealLanguage.Etcd or RealLanguage.Postgres or RealLanguage.Rabbitmq
                }
            from node in system.Nodes
            where NodesNamedBy(fault).Count == 0 || NodesNamedBy(fault).Contains(node.Key)
            where isCluster || (node.Value.Container ?? node.Value.Compose) is not null
            select isCluster
                ? $"cannot wipe '{node.Key}': a member cannot rejoin its cluster with an empty disk"
                : $"cannot wipe '{node.Key}': simlab does not delete container volumes"
        ).FirstOrDefault();

    private void CheckSystem(string component, RealOptions options)
    {
        bool usesSentinel = options.Route == RealRoute.Sentinel;
        if (usesSentinel && !OperatingSystem.IsLinux())
        {
            Report(
                YamlPosition.Of(_cell, "real", component, "route"),
                "'route: sentinel' needs Linux, because each node uses its own loopback address",
                "use a single node and remove 'route'"
            );
        }

        if (
            options.Nodes.Count > 1
            && options.Route == RealRoute.Any
            && !AdapterCatalog.KindOf(options.Speaks).AcceptsWritesOnAnyNode
        )
        {
            Report(
                YamlPosition.Of(_cell, "real", component, "nodes"),
                "this system has several nodes, but clients cannot find its primary",
                "list only the primary"
                    + (
                        options.Speaks == RealLanguage.Redis
                            ? ", or set route: sentinel"
                            : ", or set route: primary"
                    )
            );
        }

        if (options.Speaks == RealLanguage.Rabbitmq && QueueDeclaration.Of(_cell, component) is null)
        {
            Report(
                YamlPosition.Of(_cell, "real", component, "speaks"),
                $"RabbitMQ can only replace a queue, and '{component}' is not one",
                "define the component with kind: message-broker, mode: quorum-queue"
            );
        }

        if (options.PasswordFrom is { } variable && Environment.GetEnvironmentVariable(variable) is null)
        {
            Report(
                YamlPosition.Of(_cell, "real", component, "password-from"),
                $"the environment variable {variable} is not set",
                $"export {variable}=..."
            );
        }
    }

    private void CheckNodes(string component, RealOptions options)
    {
        if (options.Network == RealNetwork.Own && OwnNetwork.Unavailability is { } reason)
        {
            _problems.Add(ToProblem(_cell, component, options.Nodes[0].Key, reason));
        }

        if (
            options.Speaks == RealLanguage.Rabbitmq
            && options.Nodes.Count(node => node.Value.Start.Count > 0) > 1
            && !NetworkChoice.IsUsedBy(_cell, options)
        )
        {
            Report(
                YamlPosition.Of(_cell, "real", component, "nodes"),
                "each node of a RabbitMQ cluster needs its own address",
                "add network: own"
            );
        }

        if (FindAdapterProblem(component, options) is var (key, message))
        {
            Report(
                YamlPosition.Of(_cell, "real", component, "adapter", key),
                message,
                "build a public class that implements IRealClient; the path is relative to this file"
            );
        }

        foreach ((string node, RealNodeOptions place) in options.Nodes)
        {
            RealSystemException? failure =
                place.Start.Count > 0 ? CheckProgram(options, place)
                : NetworkChoice.IsRequested(_cell) || NetworkChoice.IsEntered
                    ? new RealSystemException(
                        "at",
                        $"'{node}' is not reachable from the isolated network of 'network: own'",
                        "use 'start' for all nodes, or remove 'network: own'"
                    )
                : place.At is { } address ? _consent.RefusalOf(address, options)
                : ContainerEngine.MissingEngineError(place);
            if (failure is not null)
            {
                _problems.Add(ToProblem(_cell, component, node, failure));
            }
        }
    }

    private (string Key, string Message)? FindAdapterProblem(string component, RealOptions options) =>
        WithAbsolutePaths(_cell, component, options).Adapter is { } adapter
            ? CustomAdapter.Validate(adapter)
            : null;

    /// <summary>Returns the failure to report if a program or one of its tools is not installed, or null.</summary>
    private static RealSystemException? CheckProgram(RealOptions options, RealNodeOptions place)
    {
        var program = ServerProgram.Of(options.Speaks);
        string? suggestion = Suggestion.Nearest(
            place.Start[0],
            ["postgres", "redis-server", "etcd", "rabbitmq-server"]
        );
        return program.Find(place.Start[0]) is not null
            ? program.FindMissingTool(options.Nodes.Count)
            : new RealSystemException(
                "start",
                $"program '{place.Start[0]}' not found",
                suggestion is not null && program.Find(suggestion) is not null
                        ? $"did you mean '{suggestion}'?"
                    : program.PackageName is { } package ? $"on Debian and Ubuntu: apt-get install {package}"
                    : "specify the path of the program"
            );
    }

    private void CheckWorkload(WorkloadOptions workload)
    {
        SourceSpan Place(string key) => YamlPosition.Of(_cell, "workload", workload.Name, key);
        if (_cell.Options.Real.FirstOrDefault(one => one.Key == workload.Target).Value is not { } options)
        {
            Report(
                Place("target"),
                $"workload '{workload.Name}' targets '{workload.Target}', which has no entry in 'real'",
                $"add to real: {workload.Target}: {{speaks: postgres, nodes: {{NODE: {{start: postgres}}}}}}"
            );
            return;
        }

        if (FindAdapterProblem(workload.Target, options) is not null)
        {
            return;
        }

        WorkloadKind kind = _cell.Kinds.FindWorkload(workload.Kind)!;
        AdapterKind adapter = AdapterCatalog.KindOf(options.Speaks);
        IReadOnlyList<KvFunction> supported = adapter.FunctionsOf(
            WithAbsolutePaths(_cell, workload.Target, options)
        );
        bool isSupported = kind.Language switch
        {
            ClientLanguage.Transactions => adapter.HasTransactions,
            ClientLanguage.Messages => adapter.HasMessages,
            _ => Supports(supported, kind, workload),
        };
        if (!isSupported)
        {
            Report(
                Place("kind"),
                $"'speaks: {adapter.Name}' does not support workloads of kind '{kind.Name}'",
                "supported kinds: "
                    + string.Join(
                        ", ",
                        _cell
                            .Kinds.Workloads.Where(one =>
                                one.Language == ClientLanguage.Transactions
                                    ? adapter.HasTransactions
                                    : Supports(supported, one, null)
                            )
                            .Select(one => one.Name)
                    )
            );
        }

        CheckWorkloadOptions(workload, kind, options);
    }

    /// <summary>Checks the workload options that only some real systems support.</summary>
    private void CheckWorkloadOptions(WorkloadOptions workload, WorkloadKind kind, RealOptions options)
    {
        SourceSpan Place(string key) => YamlPosition.Of(_cell, "workload", workload.Name, key);
        if (workload.Keys.Space is { Stem: not KeySpace.DefaultStem } or { Count: > KeySpace.ListedMax })
        {
            Report(
                Place("keys"),
                $"a real run supports at most {KeySpace.ListedMax} keys, and no 'prefix'",
                "remove 'prefix' or lower 'count'"
            );
        }

        if (workload.Retry is not null && kind.Language != ClientLanguage.Keys)
        {
            Report(
                Place("retry"),
                kind.Language == ClientLanguage.Transactions
                    ? "'retry' is not supported for real transactions, which end with their connection"
                    : "'retry' does not apply to real producers, which already republish until they time out",
                "remove 'retry'"
            );
        }

        if (
            workload.Value is not null
            && options.Speaks is (RealLanguage.Http or RealLanguage.Rabbitmq or RealLanguage.Custom)
        )
        {
            bool isHttp = options.Speaks == RealLanguage.Http;
            Report(
                Place("value"),
                isHttp ? "'value' does not apply to HTTP requests" : "this adapter does not support 'value'",
                "remove 'value'" + (isHttp ? ", and put a string of that size in the request's 'json'" : "")
            );
        }
    }

    private static bool Supports(
        IReadOnlyList<KvFunction> supported,
        WorkloadKind kind,
        WorkloadOptions? workload
    ) =>
        kind is { Language: ClientLanguage.Keys, AsksQueries: false }
        && FunctionsOf(kind, workload is null ? kind.Mix : WorkloadPlanner.MixOf(workload, kind))
            .All(supported.Contains);

    /// <summary>Returns a workload's single-key operations. Enqueue implies dequeue, for the final drain.</summary>
    public static IReadOnlyList<KvFunction> FunctionsOf(WorkloadPlan plan) =>
        plan.Kind.Language == ClientLanguage.Keys ? FunctionsOf(plan.Kind, plan.Mix) : [];

    private static IReadOnlyList<KvFunction> FunctionsOf(WorkloadKind kind, OperationMix mix)
    {
        IReadOnlyList<KvFunction> functions = kind.FunctionsOf(mix);
        return functions.Contains(KvFunction.Enqueue)
            ? [.. functions.Append(KvFunction.Dequeue).Distinct()]
            : functions;
    }

    private void Report(SourceSpan place, string message, string suggestion) =>
        _problems.Error(ProblemCode.RealSystem, place, message, suggestion);
}
