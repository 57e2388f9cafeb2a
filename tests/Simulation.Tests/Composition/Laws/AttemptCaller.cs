namespace Simulation.Tests.Composition.Laws;

/// <summary>A caller of the component <c>to</c>, with a written attempt timeout of 1 s.</summary>
/// <param name="Name">The name in test output.</param>
/// <param name="Options">The options of the component <c>it</c>, or null if clients call directly.</param>
internal sealed record AttemptCaller(string Name, string? Options)
{
    private const string Retry = "timeout: 8s, retry: {max: 3, attempt-timeout: 1s, backoff: 50ms}";
    private const string Service = "kind: service, replicas: 1, workers: 100, call-timeout: 8s";
    private const string Policy = "timeout: 1s, retry: {max: 3, backoff: constant(50ms)}";
    private const string Calls = """
        script: |
          export async function visit({ id }) {
            await to.put(`k${id}`, id);
          }
        """;

    /// <summary>The workload's target, timeout and retries.</summary>
    public string Workload { get; init; } = "target: it, timeout: 10s";

    /// <summary>The workload's operations, or null for reads and writes of keys.</summary>
    public string? Operations { get; init; }

    /// <summary>The options of a component <c>other</c> that the caller needs, or null.</summary>
    public string? Other { get; init; }

    /// <summary>The scenario's <c>script</c> block, or an empty string.</summary>
    public string Script { get; init; } = "";

    /// <summary>The counter of finished requests, or null if the reply to the client waits for the callee.</summary>
    public string? Finished { get; init; }

    /// <summary>Whether a request outlasts two attempts that time out.</summary>
    public bool Retries { get; init; } = true;

    /// <summary>Returns whether the caller can use a callee.</summary>
    public Func<AttemptCallee, bool> CanUse { get; init; } = _ => true;

    /// <summary>All callers.</summary>
    public static IReadOnlyList<AttemptCaller> All { get; } =
    [
        new("client", null)
        {
            Workload = $"target: to, {Retry}",
            CanUse = callee => !callee.IsBroker && callee.Name != "event-store",
        },
        new("sql-client", null)
        {
            Workload = $"target: to, {Retry}",
            Operations = "kind: rw-register, max-txn-length: 2, keys: {count: 100000}",
            CanUse = callee => callee.IsTransactional,
        },
        new("command-client", null)
        {
            Workload = $"target: to, {Retry}",
            Operations = "kind: commands, mix: {write: 100%}, keys: {count: 100000}",
            CanUse = callee => callee.Name == "event-store",
        },
        new("producer", null)
        {
            Workload = "target: to, producer: {attempt-timeout: 1s, timeout: 8s}",
            Operations = "kind: messages",
            CanUse = callee => callee.IsBroker,
        },
        new("script-client", null)
        {
            Workload = $"target: to, {Retry}",
            Operations = "run: visit",
            Script = Calls,
            CanUse = IsPlainStore,
        },
        new("client-through-proxy", $"{Service}, calls: [to]") { Workload = $"target: it, {Retry}" },
        new(
            "client-through-proxies",
            "kind: service, replicas: 3, workers: 100, call-timeout: 8s, calls: [to]"
        )
        {
            Workload = $"target: it, roam: 100%, fail-fast: true, {Retry}",
        },
        // With the default timeout, the workload keeps its attempts open. The proxy closes each attempt after 1 s.
        new(
            "proxy-of-retrying-client",
            "kind: service, replicas: 1, workers: 100, calls: [to], call-timeout: 1s"
        )
        {
            Workload = "target: it, timeout: 8s, retry: {max: 6}",
        },
        new("gateway", "kind: gateway, routes: [{to: to}], timeout: 1s")
        {
            Workload = $"target: it, {Retry}",
        },
        new("polly", $"{Service}, calls: [to], policy: {{{Policy}}}"),
        new("hedge", $"{Service}, calls: [to], policy: {{timeout: 1s, hedge: {{after: 600ms, max: 2}}}}")
        {
            Retries = false,
        },
        new("step", $"{Service}, endpoints: {{main: {{steps: [{{call: to, policy: {{{Policy}}}}}]}}}}"),
        new("script-handler", $"{Service}, policy: {{{Policy}}}, endpoints: {{main: {{run: main}}}}")
        {
            Script = """
                script: |
                  export async function main() {
                    await to.put(`k${Math.floor(Math.random() * 1e9)}`, 1);
                  }
                """,
            CanUse = IsPlainStore,
        },
        new("grpc", $"{Service}, calls: [to], rpc: {{}}, policy: {{{Policy}}}")
        {
            CanUse = callee => callee.Name == "grpc-service",
        },
        new("mesh", $"{Service}, calls: [to]")
        {
            Other =
                "kind: mesh, of: [it, to], like: istio, retries: {attempts: 3, perTryTimeout: 1s, retryOn: 5xx}",
            CanUse = callee => callee.Name == "service",
        },
        new("cache", "kind: cache, of: to, store-timeout: 1s")
        {
            Workload = "target: it, timeout: 8s, retry: {max: 3, attempt-timeout: 1200ms}",
            CanUse = callee => !callee.IsBroker,
        },
        new("consumers", "kind: consumers, of: other, into: to, members: 1, call-timeout: 1s, prefetch: 1")
        {
            Other = "kind: message-broker, mode: classic-queue",
            Workload = "target: other",
            Operations = "kind: messages",
            Finished = "done",
            CanUse = callee => !callee.IsBroker,
        },
        new("saga", "kind: saga, replicas: 1, steps: [{call: to}], audit: off, attempt-timeout: 1s")
        {
            Operations = "mix: {write: 100%}, keys: {count: 100000}",
            CanUse = callee => callee.Name != "derived",
        },
    ];

    private static bool IsPlainStore(AttemptCallee callee) =>
        callee.Origin is null && !callee.IsBroker && callee.Name != "event-store";
}
