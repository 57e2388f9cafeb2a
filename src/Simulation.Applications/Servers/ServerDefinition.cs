using System.Runtime.InteropServices;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Language.Problems;

namespace Simulation.Applications.Servers;

/// <summary>Defines a kind of real server.</summary>
/// <typeparam name="TOptions">The kind's options.</typeparam>
internal abstract class ServerDefinition<TOptions>(ServerEngine engine) : ComponentDefinition<TOptions>
    where TOptions : ServerOptions
{
    public override IReadOnlyList<string> Roles =>
        [ServerComponent.PrimaryRole, ServerComponent.BackupRole, Arbiter.Role];

    public override IReadOnlyList<KeyValuePair<string, string>> DefaultsOnOwnNodes => [new("replicas", "1")];

    public override RecoveryMarks RecoveryEvents => new() { Moved = [ServerComponent.FailedOver] };

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("availability", "availability").Charted(),
            Headline.Total("rolled-back writes", "rolled_back_writes").AsAnomaly(),
            Headline.EventCount("failovers", ServerComponent.FailedOver).Listed(),
        ];

    public override ProgramOptions Programs =>
        new(
            [
                ["program"],
            ],
            ProblemsOf,
            path => [path]
        )
        {
            Server = new InstalledServer(
                engine.Title,
                engine.Find,
                UnsupportedPlatform
                    ?? $"install it with 'apt install {engine.Package} gcc', or set 'program'",
                Model
            ),
            SqlFilesKey = engine is PostgresEngine ? "init" : null,
        };

    /// <summary>The name of the product that models the server.</summary>
    protected abstract string Model { get; }

    private static string? UnsupportedPlatform =>
        OperatingSystem.IsLinux()
        && RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.Arm64
            ? null
            : "a real server runs only on 64-bit Linux, so use a container or WSL";

    public override Component Deploy(ComponentDeployment deployment, TOptions options) =>
        ServerComponent.Deploy(deployment, options);

    internal override IEnumerable<string> AbsentNames(TOptions options) =>
        options.IsReplicated ? [] : [ServerComponent.FailedOver];

    internal override StoreAbilities? Abilities(TOptions options) =>
        options.IsReplicated
            ? StoreAbilities.ForcedPromotion | StoreAbilities.OperatorPromotion
            : StoreAbilities.None;

    public override CallKinds AcceptedCalls(TOptions options) => CallKinds.None;

    public override (IReadOnlyList<string> Places, int? Count) Replicas(TOptions options) =>
        (options.RunsOn, options.Replicas ?? (options.RunsOn.Count == 0 ? 1 : null));

    public override int DefaultNodeCount(WrittenOptions written) =>
        Math.Min(written.Count("replicas") ?? 1, ServerOptions.ReplicasMax);

    public override TopologyProblem? CheckTopology(TOptions options, IReadOnlyList<NodeSite> nodes)
    {
        int available = CandidatesOf(options, nodes).Count();
        int count = options.ReplicasOn(available);
        return count > available
                ? new(
                    ["replicas"],
                    $"{count} replicas need as many nodes, not {available}",
                    "add nodes to 'runs-on'"
                )
            : count > ServerOptions.ReplicasMax
                ? new(
                    ["runs-on"],
                    $"'runs-on' selects {count} nodes, but a server has at most {ServerOptions.ReplicasMax} replicas",
                    "set 'replicas'"
                )
            : null;
    }

    public override IEnumerable<TextMistake> CheckQueries(TOptions options, ScenarioOutline outline)
    {
        string own = outline.Components.First(one => ReferenceEquals(one.Value, options)).Key;
        string[] nodes = NodesOf(options, outline);
        if (nodes is not [var only] || only != own)
        {
            foreach (NodeSite _ in outline.Servers.Where(node => node.Name == own))
            {
                yield return new(
                    0,
                    1,
                    $"'{own}' is the host name of the primary and also a node",
                    "rename the node"
                );
            }
        }

        foreach ((string name, object other) in outline.Components.TakeWhile(one => one.Key != own))
        {
            if (
                other is TOptions same
                && NodesOf(same, outline).Intersect(nodes).FirstOrDefault() is { } shared
            )
            {
                string message = $"'{name}' and '{own}' both need port {engine.Port} of the node {shared}";
                yield return new(0, 1, message, "give them different nodes in 'runs-on'");
            }
        }

        if (nodes.Length == 1 && options is { Replicas: null, RunsOn.Count: > 0, ConfiguresFailover: true })
        {
            yield return new(0, 1, "the failover keys have no effect with one node", "add nodes to 'runs-on'")
            {
                IsWarning = true,
            };
        }

        if (options.Stored?.Workload is { } workload && !outline.Workloads.Contains(workload))
        {
            string? nearest = Suggestion.DidYouMean(workload, outline.Workloads);
            yield return new(
                0,
                workload.Length,
                $"'{workload}' is not a workload",
                nearest ?? "remove 'workload'"
            )
            {
                Path = ["stored", "workload"],
            };
        }
        else if (options.Stored is not null && outline.Workloads.Count == 0)
        {
            yield return new(
                0,
                1,
                "'stored' counts the writes of a workload, but there is none",
                "use 'invariants'"
            )
            {
                Path = ["stored"],
            };
        }
    }

    private static IReadOnlyList<string> ProblemsOf(string program) =>
        UnsupportedPlatform is { } problem ? [problem]
        : File.Exists(program) ? []
        : [$"{program} does not exist"];

    private static IEnumerable<NodeSite> CandidatesOf(TOptions options, IReadOnlyList<NodeSite> nodes) =>
        nodes.Where(node => options.RunsOn.Count == 0 || options.RunsOn.Any(node.IsIn));

    private static string[] NodesOf(TOptions options, ScenarioOutline outline)
    {
        string[] names = [.. CandidatesOf(options, outline.Servers).Select(node => node.Name)];
        return [.. names.Take(options.ReplicasOn(names.Length))];
    }
}

/// <summary>Defines <c>kind: postgres</c>.</summary>
internal sealed class PostgresDefinition() : ServerDefinition<PostgresOptions>(PostgresEngine.Instance)
{
    public override string Name => "postgres";

    public override string Summary =>
        "The installed PostgreSQL server on simulated time, with its own replication, for .NET applications.";

    public override IReadOnlyList<string> Events =>
        [
            ServerComponent.FailedOver,
            ServerComponent.Resumed,
            ServerComponent.SteppedDown,
            ServerComponent.Copied,
        ];

    protected override string Model => "patroni";
}

/// <summary>Defines <c>kind: redis</c>.</summary>
internal sealed class RedisDefinition() : ServerDefinition<RedisOptions>(RedisEngine.Instance)
{
    public override string Name => "redis";

    public override string Summary =>
        "The installed Redis or Valkey server on simulated time, with its own replication, for .NET applications.";

    public override IReadOnlyList<string> Events => [ServerComponent.FailedOver, ServerComponent.SteppedDown];

    protected override string Model => "redis-sentinel";
}
