using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Services.Options;
using Simulation.Services.Rpc;

namespace Simulation.Services;

/// <summary>Describes a service for the setup of reports.</summary>
internal static class ServiceFacts
{
    private const string Workers = "workers";

    /// <summary>Returns the number of replicas, and the limits of each.</summary>
    public static IEnumerable<SetupFact> Of(ServiceOptions options)
    {
        yield return SetupFact.Instances("replica", "replicas") with
        {
            SetBy = ["autoscale.min", "cold"],
        };
        if (options.Autoscale is { } scale)
        {
            yield return SetupFact.Number(FactTopic.Size, "autoscale.max", scale.Max, "autoscaled up to ");
        }

        if (options.Cold is { } cold)
        {
            yield return SetupFact.Count(FactTopic.Size, "cold", cold.RunsOn.Count, "cold server");
        }

        foreach (SetupFact fact in OfReplica(options))
        {
            yield return fact;
        }
    }

    /// <summary>Returns what a request can wait for at one replica.</summary>
    public static IEnumerable<SetupFact> OfReplica(ServiceOptions options) =>
        [
            .. options.Batch is { } batch ? OfBatches(batch) : OfWorkers(options),
            SetupFact.Queue("queue.limit", options.Queue.Limit),
            .. options.Pools.Select(pool =>
                SetupFact.Number(
                    FactTopic.Limit,
                    $"pools.{pool.Key}.size",
                    pool.Value.Size,
                    "pool of ",
                    $" to {pool.Key} per replica"
                )
            ),
            .. OfCalls(options),
            .. OfBalancing(options),
        ];

    /// <summary>Returns how calls are spread. A store's own driver chooses among its replicas.</summary>
    private static IEnumerable<SetupFact> OfBalancing(ServiceOptions options)
    {
        if (options.Dependencies.Count == 0)
        {
            yield break;
        }

        bool IsRpc(object callee) => options.Rpc is not null && callee is ServiceOptions { Rpc: not null };
        if (options.Rpc is { } rpc)
        {
            string pick = KebabCase.Of(rpc.Pick.ToString());
            yield return SetupFact.Text(FactTopic.Route, "rpc.pick", pick) with
            {
                Phrase = new(
                    "gRPC calls to ",
                    rpc.Pick == RpcPick.First ? "one replica" : "all replicas in turn",
                    ""
                ),
                ChoosesAmong = IsRpc,
            };
        }

        // Writing the default strategy would also spread the calls over regions.
        string strategy = KebabCase.Of(options.Balance.By.ToString());
        yield return SetupFact.Text(FactTopic.Route, "balance.by", strategy, after: " balancing") with
        {
            Value = options.Balance.WrittenBy is null ? null : strategy,
            ChoosesAmong = callee => callee is ServiceOptions && !IsRpc(callee),
        };
    }

    /// <summary>Returns how long a request waits for a dependency, unless a policy has its own timeout.</summary>
    private static IEnumerable<SetupFact> OfCalls(ServiceOptions options) =>
        options.Dependencies.Count > 0
        && options.Policy?.Timeout is null
        && ServiceEndpoints.CallsOf(options).All(step => step.Policy?.Timeout is null)
            ? [SetupFact.Time("call-timeout", options.CallTimeout, " call timeout")]
            : [];

    private static IEnumerable<SetupFact> OfBatches(BatchOptions batch) =>
        [
            SetupFact.Count(FactTopic.Limit, "batch.instances", batch.Instances, "model instance"),
            SetupFact.Number(FactTopic.Limit, "batch.max", batch.Max, "batches of up to "),
        ];

    private static IEnumerable<SetupFact> OfWorkers(ServiceOptions options)
    {
        yield return SetupFact.Count(FactTopic.Limit, Workers, options.Workers, "worker");
        if (options.Capacity is { } rate)
        {
            yield return SetupFact.Text(
                FactTopic.Limit,
                "capacity",
                rate.ToString(),
                "at most ",
                " per replica"
            );
        }
        else if (options.Endpoints.Count == 0 || options.Endpoints.Any(one => one.Value.ServiceTime is null))
        {
            yield return SetupFact.Time("service-time", options.ServiceTime, " a request") with
            {
                Follows = Workers,
            };
        }

        if (options.Dependencies.Count > 0)
        {
            bool isHeld = options.WhileWaiting == WaitingWorkers.Held;
            yield return new(
                FactTopic.Limit,
                "while-waiting",
                isHeld ? "held" : "free",
                new("", isHeld ? "blocking" : "non-blocking", " workers")
            )
            {
                Precedes = Workers,
            };
        }
    }
}
