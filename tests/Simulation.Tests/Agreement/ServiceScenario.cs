namespace Simulation.Tests.Agreement;

/// <summary>Writes the scenario of a service's recording, whose Redis client queues commands while it reconnects.</summary>
internal static class ServiceScenario
{
    /// <summary>What <c>simlab explain haproxy</c> says to write for <c>option redispatch</c>.</summary>
    private const string Redispatch = "policy: {retry: {retry-on: connect-failure, backoff: 0s}}";

    public static string Of(ServiceRecording recording)
    {
        ServiceDesign design = recording.Design;
        return $$"""
            scenario: v1
            name: recorded
            duration: {{recording.Duration}}s
            warmup: {{recording.Warmup}}s
            components:
              haproxy:
                kind: service
                replicas: 1
                workers: 1000
                calls: [app]
                call-timeout: {{design.ServerTimeoutMs}}ms
                balance: {{BalanceOf(design)}}
                {{(design.Redispatch ? Redispatch : "")}}
              app:
                kind: service
                replicas: {{design.Replicas}}
                workers: {{design.Workers}}
                while-waiting: {{(design.Blocking ? "held" : "free")}}
                {{(design.QueueLimit is int limit ? $"queue: {{limit: {limit}}}" : "")}}
                call-timeout: {{design.QueryTimeoutMs}}ms
                pools: {db: {size: {{design.Pool}}, timeout: {{design.PoolTimeoutMs}}ms} }
                endpoints:
                  item:
                    service-time: {{TimeOf(design, design.ServiceMs)}}
                    steps:
                      - call: cache
                        fail-fast: false
                        await-fill: {{(design.AwaitFill ? "true" : "false")}}
                        policy: {timeout: {{design.CacheTimeoutMs}}ms}
                        on-miss: [{call: db}]
              cache: {kind: cache, of: db, nodes: 1, entries: {{recording.Entries}}, ttl: {{design.TtlSeconds}}s, warm: true}
              db: {kind: database, service-time: {{TimeOf(design, design.QueryMs)}}, workers: off}
            workload:
              - name: users
                target: haproxy
                rate: {{design.Rate}}/s
                fail-fast: true
                roam: 100%
                timeout: {{RequestTimeoutMs(design)}}ms
                {{RetryOf(design)}}
                keys: {count: {{design.Keys}}, pick: {{PickOf(design)}}, preload: true}
                mix: {read: {{100 - design.WritePercent}}%, write: {{design.WritePercent}}%}
            faults: [{{string.Join(", ", recording.Faults.Select(FaultOf))}}]
            """;
    }

    private static string BalanceOf(ServiceDesign design)
    {
        string by = design.Balance == "roundrobin" ? "round-robin" : "least-requests";
        string check =
            $"{{by: {(design.Check == "http" ? "http" : "connect")}, inter: {design.InterMs}ms, fall: {design.Fall}, rise: 2}}";
        return $"{{by: {by}, retries: {(design.Redispatch ? 0 : 3)}{(design.Check is null ? "" : $", check: {check}")}}}";
    }

    private static string TimeOf(ServiceDesign design, int meanMs) =>
        design.Times == "constant" ? $"{meanMs}ms" : $"exponential({meanMs}ms)";

    /// <summary>Returns the time of all attempts and backoffs. The real client has no overall timeout.</summary>
    private static int RequestTimeoutMs(ServiceDesign design) =>
        (design.AttemptTimeoutMs * (design.Retries + 1)) + (design.BackoffMs * ((1 << design.Retries) - 1));

    private static string RetryOf(ServiceDesign design) =>
        design.Retries == 0
            ? ""
            : $"retry: {{max: {design.Retries}, attempt-timeout: {design.AttemptTimeoutMs}ms, "
                + $"backoff: {design.BackoffMs}ms, jitter: {(design.Jitter ? "full" : "none")}}}";

    private static string PickOf(ServiceDesign design) =>
        design.Zipf == 0 ? "uniform" : FormattableString.Invariant($"zipf({design.Zipf})");

    private static string FaultOf(ServiceFault fault)
    {
        string injected = fault.Kind switch
        {
            "cache-flush" => "cache-flush, component: cache",
            "cache-kill" => "crash, service: cache",
            "cache-pause" => "pause, service: cache",
            "replica-kill" => "crash, service: app, replicas: 1",
            "replica-pause" => "pause, service: app, replicas: 1",
            "slow-database" => $"slow-service, service: db, add: {fault.AddMs}ms",
            "burst" => $"load-spike, workload: users, factor: {fault.Factor}",
            _ => throw new InvalidDataException($"unknown fault '{fault.Kind}'"),
        };
        string duration = fault.For > 0 ? $", for: {RecordedFault.Time(fault.For)}" : "";
        return $"{{id: {fault.Kind}, at: {RecordedFault.Time(fault.At)}{duration}, inject: {injected}}}";
    }
}
