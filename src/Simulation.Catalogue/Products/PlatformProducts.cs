using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of monitoring, delivery and data processing products.</summary>
internal static class PlatformProducts
{
    public static Product Prometheus { get; } =
        new(
            "Prometheus",
            ["prometheus", "promql", "alertmanager"],
            """
            components:
              api: {kind: service, replicas: 2}
              metrics:
                kind: monitoring
                targets: [api]
                scrape_interval: 15s
                evaluation_interval: 15s
                alerts:
                  - {alert: instance-down, expr: up == 0, for: 1m}
            workload:
              - {name: users, target: api, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "monitoring",
                    [
                        Equivalent("global/scrape_interval", "scrape"),
                        Equivalent("global/scrape_timeout", "timeout"),
                        Equivalent("global/evaluation_interval", "evaluate"),
                        Equivalent("sample_limit", "sample-limit").WithSpecialValue("0", "off"),
                        Equivalent("query.lookback-delta", "lookback"),
                        Equivalent("storage.tsdb.retention.time", "retention"),
                        Equivalent("alert", "alerts[].name"),
                        Equivalent("for", "alerts[].for"),
                        Equivalent("keep_firing_for", "alerts[].keep"),
                        Equivalent("route/group_by", "notify.group-by"),
                        Equivalent("route/group_wait", "notify.wait"),
                        Equivalent("route/group_interval", "notify.interval"),
                        Equivalent("route/repeat_interval", "notify.repeat"),
                        Approximate(
                            "scrape_configs",
                            "targets",
                            "all targets share one scrape interval, and there is no relabelling; "
                                + "write 'targets: [SERVICE, ...]'"
                        ),
                        .. NotModelled(
                            "rules.alert.for-outage-tolerance",
                            "rules.alert.for-grace-period",
                            "query_offset",
                            "mute_time_intervals",
                            "relabel_configs",
                            "metric_relabel_configs",
                            "inhibit_rules",
                            "remote_write"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "3",
            Gaps =
            [
                Unreachable(
                    "Targets expose only the series that 'simlab explain monitoring -v' lists. There is no ALERTS "
                        + "series."
                ),
                Unreachable(
                    "PromQL has no '@' modifier, negative offsets, selectors without a name, native histograms, or "
                        + "calendar and trigonometric functions. Using one is an error."
                ),
                Approximation(
                    "All rules form one group, with recording rules first, and take no time to evaluate."
                ),
                Unreachable("Templates in annotations are not expanded."),
                Approximation(
                    "Alertmanager runs inside the server and loses its groups in a crash. It has one route, and no "
                        + "silences or inhibition."
                ),
                Approximation(
                    "A series uses memory until the server restarts, and a restart replays the log in no time."
                ),
                Approximation(
                    "Pods are discovered without delay, even while the API servers are unreachable from the server."
                ),
            ],
        };

    public static Product Argo { get; } =
        new(
            "Argo",
            ["argo", "argocd", "argo-cd", "argo-rollouts"],
            """
            components:
              shop: {kind: cluster, deployments: {web: {replicas: 4}}}
              delivery:
                kind: gitops
                cluster: shop
                syncPolicy: {automated: {selfHeal: true, prune: true}}
                commits: [{at: 1s, set: {web.version: v2}}]
                canary: {web: {steps: [{setWeight: 25}, {pause: 1m}]}}
            workload:
              - {name: users, target: shop.web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "gitops",
                    [
                        Equivalent("timeout.reconciliation", "poll").WithSpecialValue("0", MaxDuration),
                        Equivalent("timeout.reconciliation.jitter", "jitter"),
                        Equivalent("syncPolicy/automated/selfHeal", "self-heal"),
                        Equivalent("syncPolicy/automated/prune", "prune"),
                        Equivalent("syncPolicy/automated/allowEmpty", "allow-empty"),
                        Equivalent("syncPolicy/retry/limit", "retry.max"),
                        Equivalent("syncPolicy/retry/backoff/duration", "retry.backoff", "s"),
                        Equivalent("syncPolicy/retry/backoff/factor", "retry.factor"),
                        Equivalent("syncPolicy/retry/backoff/maxDuration", "retry.max-backoff", "s"),
                        Equivalent("ARGOCD_SYNC_WAVE_DELAY", "wave-delay", "s"),
                        Approximate(
                            "argocd.argoproj.io/sync-wave",
                            "waves",
                            "write 'waves: {DEPLOYMENT: VALUE}'"
                        ),
                        Equivalent("setWeight", "canary.NAME.steps[].weight", "%"),
                        Approximate(
                            "trafficRouting",
                            "canary.NAME.routing",
                            "the weight applies without a choice of traffic provider; "
                                + "write 'routing: true'"
                        ),
                        Equivalent("autoPromotionSeconds", "blue-green.NAME.promote-after", "s"),
                        Equivalent("scaleDownDelaySeconds", "blue-green.NAME.keep-old", "s"),
                        Approximate(
                            "postPromotionAnalysis",
                            "blue-green.NAME.analysis",
                            "write 'analysis: NAME' with a name from 'analyses'"
                        ),
                        Equivalent("interval", "analyses.NAME.every"),
                        Equivalent("failureLimit", "analyses.NAME.failures"),
                        Equivalent("consecutiveErrorLimit", "analyses.NAME.errors"),
                        Approximate(
                            "successCondition",
                            "analyses.NAME.success",
                            "the condition is one comparison that every series must satisfy, not an expression; "
                                + "write a comparison such as 'success: < 1%'"
                        ),
                        .. NotModelled(
                            "prePromotionAnalysis",
                            "autoPromotionEnabled",
                            "inconclusiveLimit",
                            "setCanaryScale",
                            "ignoreDifferences",
                            "progressDeadlineAbort",
                            "abortScaleDownDelaySeconds",
                            "dynamicStableScale",
                            "failureCondition"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "Argo CD 3.3 and Argo Rollouts 1.9",
            Gaps =
            [
                Unreachable("A manifest has only a version and a replica count."),
                Unreachable(
                    "There are no sync hooks, sync windows, webhooks, manual syncs or manual promotions."
                ),
                Unreachable("Argo CD and Argo Rollouts run in one process, so they fail together."),
                Approximation(
                    "An analysis waits one interval before its first measurement, as if 'initialDelay' were "
                        + "set, and starts again if the server restarts."
                ),
                Approximation(
                    "An analysis without data waits, unless 'errors' is set. Argo Rollouts aborts after more than 4 "
                        + "consecutive errors."
                ),
                Unreachable("There are no background analyses, experiments or inconclusive results."),
                Approximation(
                    "A routed or blue-green rollout counts as promoted only when its old pods are due for removal."
                ),
                Approximation(
                    "Traffic weights do not apply to gRPC calls outside a mesh, which are split by pod count."
                ),
            ],
        };

    public static Product Flink { get; } =
        new(
            "Flink",
            ["flink"],
            """
            components:
              snapshots: {kind: kv-store, protocol: raft}
              clicks:
                kind: pipeline
                parallelism.default: 4
                execution.checkpointing.interval: 10s
                checkpoint: {into: snapshots}
                window: {tumbling: 5s}
            workload: []
            """,
            [
                .. WithOptionPrefix(
                    "pipeline",
                    [
                        Equivalent("parallelism.default", "parallel"),
                        Equivalent("parallelism", "parallel"),
                        Equivalent("execution.checkpointing.interval", "checkpoint.every", "ms"),
                        Equivalent("execution.checkpointing.timeout", "checkpoint.timeout", "ms"),
                        Equivalent("execution.checkpointing.min-pause", "checkpoint.min-pause", "ms"),
                        Equivalent(
                            "execution.checkpointing.tolerable-failed-checkpoints",
                            "checkpoint.tolerable-failures"
                        ),
                        Equivalent("transaction.timeout.ms", "transaction-timeout", "ms"),
                        Equivalent("properties.transaction.timeout.ms", "transaction-timeout", "ms"),
                        Choice(
                            "execution.checkpointing.mode",
                            "checkpoint.mode",
                            ("EXACTLY_ONCE", "exactly-once"),
                            ("AT_LEAST_ONCE", "at-least-once")
                        ),
                        Equivalent("pipeline.auto-watermark-interval", "watermark.every", "ms")
                            .WithUnsupportedValue(
                                "0",
                                "it disables periodic watermarks; set an interval, or write 'watermark: {every: 0s}' "
                                    + "for a watermark after each record"
                            ),
                        Equivalent("forBoundedOutOfOrderness", "watermark.bound"),
                        Equivalent("withIdleness", "idle-after"),
                        Equivalent("table.exec.source.idle-timeout", "idle-after", "ms")
                            .WithSpecialValue("0", "off"),
                        Equivalent("allowedLateness", "allowed-lateness"),
                        Equivalent("taskmanager.network.memory.buffers-per-channel", "buffers.per-channel"),
                        Equivalent(
                            "taskmanager.network.memory.floating-buffers-per-gate",
                            "buffers.floating"
                        ),
                        Approximate(
                            "execution.checkpointing.dir",
                            "checkpoint.into",
                            "write 'checkpoint: {into: STORE}' with the name of a kv-store"
                        ),
                        Approximate(
                            "restart-strategy.type",
                            "restart",
                            "a job restarts without a limit on attempts or on the failure rate; "
                                + "write the delay, such as 'restart: constant(10s)' or 'restart: "
                                + "exponential(1s, max=1m)'"
                        ),
                        Approximate(
                            "sink.delivery-guarantee",
                            "sink",
                            "write 'sink: transactional' for exactly-once, or 'sink: plain' for at-least-once"
                        ),
                        .. NotModelled(
                            "restart-strategy.exponential-delay.backoff-multiplier",
                            "restart-strategy.fixed-delay.attempts",
                            "heartbeat.timeout",
                            "execution.checkpointing.unaligned.enabled",
                            "execution.checkpointing.max-concurrent-checkpoints",
                            "execution.checkpointing.incremental",
                            "state.backend.type",
                            "taskmanager.numberOfTaskSlots"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "1.20",
            Gaps =
            [
                Approximation(
                    "The job is one source, one keyed tumbling window and one sink. A failure restarts all of it,"
                        + " on the same nodes."
                ),
                Approximation(
                    "The restart delay doubles and has 20% jitter. Flink multiplies it by 1.5 and has 10% jitter."
                ),
                Approximation(
                    "Checkpoints are full and run one at a time. There are no unaligned checkpoints, savepoints "
                        + "or rescaling."
                ),
                Approximation(
                    "A checkpoint fails only by timing out while it waits for the workers. Writes to its store "
                        + "are retried."
                ),
                Approximation(
                    "A sink transaction that times out before its checkpoint fails the job at that checkpoint, "
                        + "not at its next write."
                ),
            ],
        };
}
