using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of service meshes and proxies.</summary>
internal static class MeshProducts
{
    private const string Unlimited = "2147483647";
    private const string ConnectTimeouts =
        "A connect timeout occurs only at a dead or partitioned machine. On an open connection to one, or at a "
        + "process that crashes after it accepted a request, a try waits for its per-try timeout or the caller's.";
    private const string ConnectionsOpenAtOnce =
        "Connections open instantly, so a request is pending only at the connection limit. The proxy has one worker "
        + "thread, and so one pool for each replica.";

    public static Product Istio { get; } =
        new(
            "Istio",
            ["istio"],
            """
            components:
              web: {kind: service, replicas: 2, calls: [api]}
              api: {kind: service, replicas: 3}
              sidecars:
                kind: mesh
                of: [web, api]
                like: istio
                retries: {attempts: 2, perTryTimeout: 300ms, retryOn: "gateway-error,connect-failure"}
                outlierDetection: {consecutive5xxErrors: 5, baseEjectionTime: 30s}
            workload:
              - {name: users, target: web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "mesh",
                    [
                        Equivalent("retries/attempts", "retries.max"),
                        Equivalent("retries/retryOn", "retries.retry-on"),
                        Equivalent("retries/perTryTimeout", "retries.per-try-timeout"),
                        Equivalent("retries/retryIgnorePreviousHosts", "retries.avoid-tried"),
                        Equivalent("trafficPolicy/connectionPool/tcp/connectTimeout", "connect-timeout"),
                        Equivalent("trafficPolicy/retryBudget/percent", "retries.budget", "%"),
                        Equivalent("trafficPolicy/retryBudget/minRetryConcurrency", "retries.min-at-once")
                            .WithSpecialValue("0", "3"),
                        Equivalent("trafficPolicy/outlierDetection/consecutive5xxErrors", "outliers.failures")
                            .WithUnsupportedValue(
                                "0",
                                "it disables ejection; remove the outlier detection instead"
                            ),
                        Equivalent("trafficPolicy/outlierDetection/baseEjectionTime", "outliers.for"),
                        Equivalent("trafficPolicy/outlierDetection/interval", "outliers.forget-after"),
                        Equivalent("trafficPolicy/outlierDetection/maxEjectionPercent", "outliers.max", "%")
                            .WithSpecialValue("0", "10%"),
                        Equivalent("trafficPolicy/outlierDetection/minHealthPercent", "panic", "%"),
                        Equivalent("trafficPolicy/connectionPool/http/http2MaxRequests", "requests"),
                        Equivalent("trafficPolicy/connectionPool/tcp/maxConnections", "connections")
                            .WithSpecialValue("0", Unlimited),
                        Equivalent("trafficPolicy/connectionPool/http/http1MaxPendingRequests", "pending")
                            .WithSpecialValue("0", Unlimited),
                        Equivalent("trafficPolicy/connectionPool/http/maxRetries", "retries.at-once"),
                        Equivalent("trafficPolicy/loadBalancer/localityLbSetting/enabled", "locality"),
                        Approximate(
                            "trafficPolicy/loadBalancer/simple",
                            "like",
                            "the product decides the algorithm, so RANDOM and PASSTHROUGH are not available; "
                                + "write 'like: istio' for LEAST_REQUEST, or 'like: envoy' for ROUND_ROBIN with Envoy's"
                                + " other defaults"
                        ),
                        Equivalent("PILOT_DEBOUNCE_AFTER", "push.settle"),
                        Equivalent("PILOT_DEBOUNCE_MAX", "push.at-most"),
                        Equivalent("SECRET_TTL", "certificates.life"),
                        .. NotModelled(
                            "retries/retryRemoteLocalities",
                            "trafficPolicy/loadBalancer/warmupDurationSecs",
                            "trafficPolicy/loadBalancer/consistentHash",
                            "trafficPolicy/loadBalancer/localityLbSetting/failoverPriority",
                            "trafficPolicy/outlierDetection/splitExternalLocalOriginErrors",
                            "trafficPolicy/outlierDetection/consecutiveLocalOriginFailures",
                            "trafficPolicy/outlierDetection/consecutiveGatewayErrors",
                            "trafficPolicy/connectionPool/http/maxRequestsPerConnection"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "1.24",
            Gaps =
            [
                Unreachable(
                    "One policy applies to all members. There is no slow start, and no per-route rule or subset "
                        + "apart from the weights of a canary rollout."
                ),
                Approximation(
                    "A replica that is starting, stopping or has crashed counts as a connect-failure. A real "
                        + "sidecar that outlives its application responds with 503, which the default policy retries "
                        + "only for gRPC."
                ),
                Approximation(ConnectTimeouts),
                Approximation(
                    "An ejected replica returns as soon as its time is over, not at the next 'interval'."
                ),
                Approximation(
                    "Locality load balancing prefers the caller's zone, then its region, then its cloud. There "
                        + "are no weights or failover lists."
                ),
                ReportedByComponent(
                    "The connection pool limits apply at the caller only. Istio also applies them at the "
                        + "receiving sidecar."
                ),
                Approximation(ConnectionsOpenAtOnce),
            ],
        };

    public static Product Envoy { get; } =
        new(
            "Envoy",
            ["envoy"],
            """
            components:
              web: {kind: service, replicas: 2, calls: [api]}
              api: {kind: service, replicas: 3}
              sidecars:
                kind: mesh
                of: [web, api]
                like: envoy
                retry_policy: {retry_on: 5xx, num_retries: 1}
                outlier_detection: {consecutive_5xx: 5, max_ejection_percent: 50}
            workload:
              - {name: users, target: web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "mesh",
                    [
                        Equivalent("retry_policy/num_retries", "retries.max"),
                        Equivalent("retry_policy/retry_on", "retries.retry-on"),
                        Equivalent("retry_policy/per_try_timeout", "retries.per-try-timeout")
                            .WithSpecialValue("0", "off"),
                        Equivalent("connect_timeout", "connect-timeout"),
                        Approximate(
                            "retry_policy/retriable_status_codes",
                            "retries.retry-on",
                            "list the status codes among the conditions, such as 'retries: {retry-on: [reset, 503]}'"
                        ),
                        Approximate(
                            "retry_policy/retry_host_predicate",
                            "retries.avoid-tried",
                            "only previous_hosts is modelled, with five reselections; "
                                + "write 'retries: {avoid-tried: true}'"
                        ),
                        Equivalent("circuit_breakers/thresholds/max_retries", "retries.at-once"),
                        Equivalent("circuit_breakers/thresholds/max_requests", "requests"),
                        Equivalent("circuit_breakers/thresholds/max_connections", "connections"),
                        Equivalent("circuit_breakers/thresholds/max_pending_requests", "pending"),
                        Equivalent(
                            "circuit_breakers/thresholds/retry_budget/budget_percent",
                            "retries.budget",
                            "%"
                        ),
                        Equivalent(
                            "circuit_breakers/thresholds/retry_budget/min_retry_concurrency",
                            "retries.min-at-once"
                        ),
                        Equivalent("outlier_detection/consecutive_5xx", "outliers.failures"),
                        Equivalent("outlier_detection/base_ejection_time", "outliers.for"),
                        Equivalent("outlier_detection/max_ejection_time", "outliers.max-for"),
                        Equivalent("outlier_detection/interval", "outliers.forget-after"),
                        Equivalent("outlier_detection/max_ejection_percent", "outliers.max", "%"),
                        Equivalent("outlier_detection/always_eject_one_host", "outliers.always-one"),
                        Equivalent("healthy_panic_threshold", "panic", "%"),
                        .. NotModelled(
                            "retry_policy/retry_back_off",
                            "hedge_policy/hedge_on_per_try_timeout",
                            "outlier_detection/success_rate_stdev_factor"
                        ),
                    ]
                ),
                .. WithOptionPrefix(
                    "service balance",
                    [
                        Choice(
                            "lb_policy",
                            "by",
                            ("ROUND_ROBIN", "round-robin"),
                            ("LEAST_REQUEST", "choices"),
                            ("RANDOM", "random"),
                            ("RING_HASH", "consistent-hash")
                        ),
                        Equivalent("least_request_lb_config/choice_count", "choices"),
                        Equivalent("outlier_detection/consecutive_5xx", "outliers.failures"),
                        Equivalent("outlier_detection/base_ejection_time", "outliers.for"),
                        Equivalent("outlier_detection/max_ejection_time", "outliers.max-for"),
                        Equivalent("outlier_detection/interval", "outliers.forget-after"),
                        Equivalent("outlier_detection/max_ejection_percent", "outliers.max", "%"),
                        Equivalent("outlier_detection/always_eject_one_host", "outliers.always-one"),
                        Equivalent("health_checks/interval", "check.inter"),
                        Equivalent("health_checks/timeout", "check.timeout"),
                        Equivalent("health_checks/unhealthy_threshold", "check.fall"),
                        Equivalent("health_checks/healthy_threshold", "check.rise"),
                    ]
                ),
                .. WithOptionPrefix(
                    "gateway",
                    [
                        Equivalent("admission_control/sr_threshold", "shed.below", "%"),
                        Equivalent("admission_control/max_rejection_probability", "shed.most", "%"),
                        Equivalent("admission_control/sampling_window", "shed.window"),
                        Equivalent("remote_jwks/cache_duration", "auth.cached"),
                        Equivalent("clock_skew_seconds", "auth.skew", "s"),
                        Equivalent("token_bucket/max_tokens", "limit.burst"),
                        Approximate(
                            "token_bucket/tokens_per_fill",
                            "limit.rate",
                            "tokens are added continuously, not once per fill interval; "
                                + "write 'limit: {rate: VALUE/1s}' with the fill interval after the slash"
                        ),
                        Choice("failure_mode_deny", "limit.without", ("true", "refuse"), ("false", "allow")),
                        .. NotModelled(
                            "admission_control/aggression",
                            "admission_control/rps_threshold",
                            "remote_jwks/async_fetch"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "1.32",
            Gaps =
            [
                ReportedByComponent(
                    "Outlier detection counts only consecutive failures. Envoy also ejects by success rate by "
                        + "default."
                ),
                Approximation(
                    "An ejected replica returns as soon as its time is over, not at the next 'interval'."
                ),
                Approximation(ConnectTimeouts),
                Approximation(ConnectionsOpenAtOnce),
                Approximation(
                    "A service's 'balance' has no panic threshold. It ignores health only if no replica is "
                        + "healthy."
                ),
                Approximation(
                    "A gateway's admission control has an aggression of 1 and no minimum request rate, and is "
                        + "separate for each route."
                ),
                Approximation(
                    "Admission control counts a backend's 4xx response as a failure, which Envoy does not."
                ),
                Approximation(
                    "A gateway fetches expired signing keys on demand, and rejects requests if that fails. There "
                        + "is no background refresh."
                ),
                Unreachable("There is no overload manager, adaptive concurrency limit or hot restart."),
            ],
        };

    public static Product Linkerd { get; } =
        new(
            "Linkerd",
            ["linkerd"],
            """
            components:
              web: {kind: service, replicas: 2, calls: [api]}
              api: {kind: service, replicas: 3}
              sidecars:
                kind: mesh
                of: [web, api]
                like: linkerd
                breaker: {failures: 7}
            workload:
              - {name: users, target: web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "mesh",
                    [
                        Equivalent(
                            "balancer.linkerd.io/failure-accrual-consecutive-max-failures",
                            "breaker.failures"
                        ),
                        Equivalent(
                            "balancer.linkerd.io/failure-accrual-consecutive-min-penalty",
                            "breaker.from"
                        ),
                        Equivalent(
                            "balancer.linkerd.io/failure-accrual-consecutive-max-penalty",
                            "breaker.to"
                        ),
                        Equivalent("retry.linkerd.io/limit", "retries.max"),
                        Equivalent("retry.linkerd.io/http", "retries.retry-on"),
                        Equivalent("retry.linkerd.io/grpc", "retries.retry-on"),
                        Equivalent("retry.linkerd.io/timeout", "retries.per-try-timeout"),
                        Equivalent("retryBudget/retryRatio", "retries.budget", Fraction),
                        Equivalent("retryBudget/minRetriesPerSecond", "retries.more", "/s"),
                        .. NotModelled(
                            "balancer.linkerd.io/failure-accrual-consecutive-jitter-ratio",
                            "timeout.linkerd.io/idle"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "2.16",
            Gaps =
            [
                Approximation(
                    "Retries have no backoff. 'budget' is the retry budget of a ServiceProfile, which Linkerd "
                        + "does not combine with retry annotations or circuit breaking."
                ),
                Approximation(
                    "A replica on probation takes calls until one of them ends, not a single probe, and penalties"
                        + " have no jitter."
                ),
                ReportedByComponent(
                    "If no replica is available, a call fails immediately. Linkerd first queues it for up to 3 s."
                ),
                Approximation("A replica that refused a connection is probed every second."),
                Approximation(ConnectTimeouts),
            ],
        };

    public static Product HaProxy { get; } =
        new(
            "HAProxy",
            ["haproxy"],
            """
            components:
              api: {kind: service, replicas: 3}
              web:
                kind: service
                calls: [api]
                balance: {by: round-robin, retries: 3, check: {by: connect, inter: 2s, fall: 3, rise: 2}}
            workload:
              - {name: users, target: web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "service balance",
                    [
                        Equivalent("inter", "check.inter"),
                        Equivalent("fall", "check.fall"),
                        Equivalent("rise", "check.rise"),
                        Equivalent("retries", "retries"),
                        Approximate("httpchk", "check.by", "write 'check: {by: http}'"),
                        Approximate(
                            "leastconn",
                            "by",
                            "each caller counts its open requests, not connections; "
                                + "write 'balance: {by: least-requests}'"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "2.6",
            Gaps =
            [
                Approximation(
                    "There is no key for 'option redispatch', which sends a refused connection to another server. "
                        + "Write 'policy: {retry: {retry-on: connect-failure, backoff: 0s}}'."
                ),
            ],
        };
}
