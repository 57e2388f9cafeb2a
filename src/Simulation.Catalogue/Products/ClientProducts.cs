using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of RPC and resilience libraries.</summary>
internal static class ClientProducts
{
    public static Product Grpc { get; } =
        new(
            "gRPC",
            ["grpc"],
            """
            components:
              api: {kind: service, replicas: 3, rpc: {}}
              web:
                kind: service
                calls: [api]
                rpc: {loadBalancingPolicy: round_robin, grpc.keepalive_time_ms: 300000}
            workload:
              - {name: users, target: web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "service",
                    [
                        Choice(
                            "loadBalancingPolicy",
                            "rpc.pick",
                            ("pick_first", "first"),
                            ("round_robin", "round-robin")
                        ),
                        Choice(
                            "grpc.lb_policy_name",
                            "rpc.pick",
                            ("pick_first", "first"),
                            ("round_robin", "round-robin")
                        ),
                        Equivalent("grpc.keepalive_time_ms", "rpc.keep-alive", "ms"),
                        Equivalent("grpc.keepalive_timeout_ms", "rpc.keep-alive-timeout", "ms"),
                        Equivalent("grpc.http2.min_ping_interval_without_data_ms", "rpc.ping-min", "ms"),
                        Equivalent("grpc.http2.max_ping_strikes", "rpc.strikes"),
                        Equivalent("grpc.max_connection_age_ms", "rpc.age", "ms"),
                        Equivalent("grpc.max_concurrent_streams", "rpc.streams"),
                        Equivalent("KEEPALIVE_TIME", "rpc.keep-alive"),
                        Equivalent("KEEPALIVE_TIMEOUT", "rpc.keep-alive-timeout"),
                        Equivalent("PERMIT_KEEPALIVE_TIME", "rpc.ping-min"),
                        Equivalent("MAX_CONNECTION_AGE", "rpc.age"),
                        Equivalent("MAX_CONCURRENT_STREAMS", "rpc.streams"),
                        Approximate(
                            "grpc.initial_reconnect_backoff_ms",
                            "rpc.reconnect",
                            "write 'rpc: {reconnect: exponential(VALUEms, max=120s)}'"
                        ),
                        Approximate(
                            "grpc.max_reconnect_backoff_ms",
                            "rpc.reconnect",
                            "write 'rpc: {reconnect: exponential(1s, max=VALUEms)}'"
                        ),
                        Approximate(
                            "retryPolicy/maxAttempts",
                            "policy.retry.max",
                            "retries ignore status codes and server pushback; "
                                + "write 'policy: {retry: {max: COUNT}}', where COUNT is VALUE minus the first attempt"
                        ),
                        Approximate(
                            "retryPolicy/initialBackoff",
                            "policy.retry.backoff",
                            "the delay doubles, whatever backoffMultiplier is; "
                                + "write 'policy: {retry: {backoff: exponential(VALUE)}}'"
                        ),
                        Equivalent("hedgingPolicy/hedgingDelay", "policy.hedge.after"),
                        .. NotModelled(
                            "waitForReady",
                            "retryPolicy/retryableStatusCodes",
                            "retryThrottling",
                            "grpc.keepalive_permit_without_calls",
                            "grpc.max_connection_idle_ms",
                            "grpc.max_connection_age_grace_ms"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "1.x (C core)",
            Gaps =
            [
                Approximation(
                    "A server allows 100 concurrent streams per connection by default. gRPC core sets no limit."
                ),
                Approximation(
                    "Calls fail immediately while no replica is reachable. There is no wait-for-ready."
                ),
                Approximation(
                    "Retries and hedging come from 'policy', which ignores status codes and server pushback."
                ),
                Approximation(
                    "Keepalive pings are sent only by clients, and only while a call is open. Idle connections "
                        + "stay open."
                ),
                Approximation(
                    "A stopping server exits as soon as its open calls end, without waiting for calls that are "
                        + "still in transit."
                ),
                Unreachable("There is no flow control, client streaming or health checking."),
            ],
        };

    public static Product Polly { get; } =
        new(
            "Polly",
            ["polly"],
            """
            components:
              api: {kind: service, replicas: 3}
              web:
                kind: service
                calls: [api]
                policy: {timeout: 200ms, MaxRetryAttempts: 2, BreakDuration: 5s}
            workload:
              - {name: users, target: web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "service policy",
                    [
                        Equivalent("MaxRetryAttempts", "retry.max"),
                        Choice("UseJitter", "retry.jitter", ("true", "full"), ("false", "none")),
                        Approximate(
                            "BackoffType",
                            "retry.backoff",
                            "write the delay as 'backoff: constant(50ms)', 'linear(50ms)' or 'exponential(50ms)'"
                        ),
                        Equivalent("FailureRatio", "circuit-breaker.failure-ratio", Fraction),
                        Equivalent("SamplingDuration", "circuit-breaker.window"),
                        Equivalent("MinimumThroughput", "circuit-breaker.min-calls"),
                        Equivalent("BreakDuration", "circuit-breaker.open-for"),
                        Equivalent("MaxHedgedAttempts", "hedge.max"),
                        Equivalent("PermitLimit", "bulkhead.limit"),
                        Equivalent("QueueLimit", "bulkhead.queue"),
                        Equivalent("TokenLimit", "rate-limit.burst"),
                    ]
                ),
            ]
        )
        {
            Version = "8 (the library itself runs in simulated time)",
        };
}
