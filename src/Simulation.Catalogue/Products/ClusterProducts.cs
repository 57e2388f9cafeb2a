using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of Kubernetes and its autoscalers.</summary>
internal static class ClusterProducts
{
    public static Product Kubernetes { get; } =
        new(
            "Kubernetes",
            ["kubernetes", "k8s", "deployment", "eks", "gke", "aks"],
            """
            components:
              shop:
                kind: cluster
                deployments:
                  web:
                    replicas: 4
                    strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
                    resources: {requests: {cpu: 250m, memory: 256Mi}}
                    readinessProbe: {periodSeconds: 5, failureThreshold: 3}
                    terminationGracePeriodSeconds: 30
                    hpa: {minReplicas: 4, maxReplicas: 10, averageUtilization: 60}
                    budget: {minAvailable: 3}
                    service: {workers: 4, service-time: 20ms}
            workload:
              - {name: users, target: shop.web, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "cluster deployments.NAME",
                    [
                        Equivalent("spec/replicas", "replicas"),
                        Equivalent("spec/strategy/rollingUpdate/maxSurge", "rollout.surge"),
                        Equivalent("spec/strategy/rollingUpdate/maxUnavailable", "rollout.unavailable"),
                        Approximate(
                            "spec/strategy/type",
                            "rollout",
                            "remove it; every rollout is a RollingUpdate"
                        ) with
                        {
                            ImpliedValue = "RollingUpdate",
                        },
                        Equivalent("spec/minReadySeconds", "rollout.ready-for", "s"),
                        Equivalent("spec/progressDeadlineSeconds", "rollout.deadline", "s"),
                        Approximate(
                            "spec/template",
                            "service",
                            "write the settings of the pod and its container directly under the deployment"
                        ),
                        Equivalent("terminationGracePeriodSeconds", "stop-grace", "s"),
                        Equivalent("lifecycle/preStop/sleep/seconds", "pre-stop", "s"),
                        Equivalent("resources/requests/cpu", "requests.cpu"),
                        Equivalent("resources/requests/memory", "requests.memory", "B"),
                        Approximate(
                            "resources/limits/memory",
                            "service.memory.limit",
                            "write 'service: {memory: {limit: VALUE, request: 1MiB}}', and replace 1MiB with the "
                                + "memory that one call uses while it is served (this is not Kubernetes' "
                                + "resources.requests.memory)"
                        ),
                        Equivalent("resources/limits/cpu", "cpu-limit"),
                        .. ProbeSettings("readinessProbe", "probe"),
                        .. ProbeSettings("livenessProbe", "liveness"),
                        .. ProbeSettings("startupProbe", "startup"),
                        Approximate(
                            "topologySpreadConstraints",
                            "placement",
                            "maxSkew and label selectors cannot be set; "
                                + "pods are spread across zones by default; write 'placement: {across: zone}' to "
                                + "require a zone for each"
                        ),
                        Approximate(
                            "affinity/podAntiAffinity",
                            "placement",
                            "only required anti-affinity among the pods of one version is modelled; "
                                + "write 'placement: {across: node}' or 'placement: {across: zone}'"
                        ),
                        Equivalent("HorizontalPodAutoscaler/minReplicas", "hpa.min"),
                        Equivalent("HorizontalPodAutoscaler/maxReplicas", "hpa.max"),
                        Equivalent("HorizontalPodAutoscaler/targetCPUUtilizationPercentage", "hpa.cpu", "%"),
                        Equivalent("HorizontalPodAutoscaler/averageUtilization", "hpa.cpu", "%"),
                        Approximate(
                            "HorizontalPodAutoscaler/metrics",
                            "hpa.cpu",
                            "Object and External metrics are not modelled; "
                                + "write one key for each metric, as in 'hpa: {cpu: 60%, memory: 80%, "
                                + "request-rate: 100/s, "
                                + "in-flight: 10}'"
                        ),
                        Approximate(
                            "HorizontalPodAutoscaler/averageValue",
                            "hpa.request-rate",
                            "name the metric, as in 'hpa: {request-rate: VALUE/s}' or 'hpa: {in-flight: VALUE}'"
                        ),
                        Equivalent("behavior/scaleUp/stabilizationWindowSeconds", "hpa.up.window", "s"),
                        Equivalent("behavior/scaleDown/stabilizationWindowSeconds", "hpa.down.window", "s"),
                        Choice(
                            "behavior/scaleUp/selectPolicy",
                            "hpa.up.allow",
                            ("Max", "most"),
                            ("Min", "least"),
                            ("Disabled", "nothing")
                        ),
                        Choice(
                            "behavior/scaleDown/selectPolicy",
                            "hpa.down.allow",
                            ("Max", "most"),
                            ("Min", "least"),
                            ("Disabled", "nothing")
                        ),
                        Approximate(
                            "behavior/scaleUp/policies",
                            "hpa.up.policies",
                            "write 'hpa: {up: {policies: [{replicas: 4, within: 15s}, {share: 100%, within: 15s}]}}'"
                        ),
                        Approximate(
                            "behavior/scaleDown/policies",
                            "hpa.down.policies",
                            "write 'hpa: {down: {policies: [{share: 10%, within: 60s}]}}'"
                        ),
                        Equivalent("horizontal-pod-autoscaler-sync-period", "hpa.every"),
                        Equivalent("horizontal-pod-autoscaler-tolerance", "hpa.tolerance", Fraction),
                        Approximate(
                            "horizontal-pod-autoscaler-downscale-stabilization",
                            "hpa.down.window",
                            "write 'hpa: {down: {window: VALUE}}', which also gives the HPA a 'behavior'"
                        ),
                        Equivalent("metric-resolution", "hpa.metrics-every"),
                        Equivalent("PodDisruptionBudget/minAvailable", "budget.min-available"),
                        Equivalent("PodDisruptionBudget/maxUnavailable", "budget.max-unavailable"),
                        Choice(
                            "PodDisruptionBudget/unhealthyPodEvictionPolicy",
                            "budget.evict-unready",
                            ("AlwaysAllow", "true"),
                            ("IfHealthyBudget", "false")
                        ),
                        Choice(
                            "VerticalPodAutoscaler/updatePolicy/updateMode",
                            "vpa.mode",
                            ("Recreate", "recreate"),
                            ("Auto", "recreate"),
                            ("Initial", "initial"),
                            ("Off", "off")
                        ),
                        Equivalent("recommender-interval", "vpa.every"),
                        Equivalent("target-cpu-percentile", "vpa.percentile", Fraction),
                        Equivalent("recommendation-margin-fraction", "vpa.margin", Fraction),
                        Equivalent("cpu-histogram-decay-half-life", "vpa.half-life"),
                        Approximate("nodeSelector", "runs-on", "list the nodes or zones under 'runs-on'"),
                        Approximate(
                            "affinity/nodeAffinity",
                            "runs-on",
                            "list the required nodes or zones under 'runs-on'"
                        ),
                        .. NotModelled(
                            "resources/limits/nvidia.com/gpu",
                            "restartPolicy",
                            "initContainers",
                            "priorityClassName",
                            "revisionHistoryLimit",
                            "imagePullPolicy"
                        ),
                    ]
                ),
                .. WithOptionPrefix(
                    "cluster",
                    [
                        Equivalent("allocatable/cpu", "nodes.cpu"),
                        Equivalent("allocatable/memory", "nodes.memory", "B"),
                        Equivalent("maxPods", "nodes.pods"),
                        Approximate(
                            "nodeStatusUpdateFrequency",
                            "nodes.heartbeat",
                            "failures are detected through the node lease; write 'nodes: {heartbeat: 10s}' for the "
                                + "interval at which it is renewed"
                        ),
                        Approximate(
                            "nodeLeaseDurationSeconds",
                            "nodes.heartbeat",
                            "write 'nodes: {heartbeat: 10s}', and replace 10s with a quarter of VALUE seconds"
                        ),
                        .. LeaderElectionSettings(),
                        Equivalent("leader-elect-lease-duration", "leader-election.lease-duration"),
                        Equivalent("leader-elect-renew-deadline", "leader-election.renew-deadline"),
                        Equivalent("leader-elect-retry-period", "leader-election.retry-period"),
                        Equivalent("node-monitor-grace-period", "nodes.grace"),
                        Equivalent("node-monitor-period", "nodes.checked"),
                        Equivalent("default-unreachable-toleration-seconds", "eviction.after", "s"),
                        Approximate(
                            "tolerations/tolerationSeconds",
                            "eviction.after",
                            "write 'eviction: {after: VALUEs}' on the cluster; it applies to all pods"
                        ),
                        Equivalent("node-eviction-rate", "eviction.rate", "/s"),
                        Equivalent("secondary-node-eviction-rate", "eviction.reduced", "/s"),
                        Equivalent("unhealthy-zone-threshold", "eviction.unhealthy-zone", Fraction),
                        Equivalent("large-cluster-size-threshold", "eviction.large"),
                        Equivalent("podInitialBackoffSeconds", "scheduler.backoff", "s"),
                        Equivalent("podMaxBackoffSeconds", "scheduler.max-backoff", "s"),
                        Equivalent("etcd-compaction-interval", "api.compaction")
                            .WithSpecialValue("0", MaxDuration),
                        Equivalent("max-requests-inflight", "api.reads").WithSpecialValue("0", "1000000"),
                        Equivalent("max-mutating-requests-inflight", "api.writes")
                            .WithSpecialValue("0", "1000000"),
                        Equivalent("max-nodes-total", "node-autoscaler.max"),
                        Equivalent("scan-interval", "node-autoscaler.every"),
                        Equivalent("scale-down-unneeded-time", "node-autoscaler.unneeded-for"),
                        Equivalent("scale-down-utilization-threshold", "node-autoscaler.below", Fraction),
                        Equivalent("scale-down-delay-after-add", "node-autoscaler.after-add"),
                    ]
                ),
                .. WithOptionPrefix(
                    "service autoscale",
                    [
                        Equivalent("HorizontalPodAutoscaler/minReplicas", "min"),
                        Equivalent("HorizontalPodAutoscaler/maxReplicas", "max"),
                        Equivalent(
                            "HorizontalPodAutoscaler/targetCPUUtilizationPercentage",
                            "target.cpu",
                            "%"
                        ),
                        Equivalent("behavior/scaleDown/stabilizationWindowSeconds", "scale-in-after", "s"),
                    ]
                ),
                .. WithOptionPrefix(
                    "operator",
                    [
                        Equivalent("MaxConcurrentReconciles", "workers"),
                        Equivalent("SyncPeriod", "resync"),
                        .. LeaderElectionSettings(),
                    ]
                ),
            ]
        )
        {
            Version = "1.34",
            Gaps =
            [
                Unreachable(
                    "A pod has one container. Init containers, GPUs, priorities, preemption, node selectors, taints "
                        + "and the Recreate strategy are not modelled."
                ),
                Approximation(
                    "Pods on a busy node share its CPU equally per running request, not in proportion to their CPU "
                        + "requests."
                ),
                Approximation(
                    "The kubelet does not evict pods under memory or disk pressure, and has no graceful node "
                        + "shutdown."
                ),
                Unreachable(
                    "The HPA scales on CPU, memory, request rate and in-flight requests. Object and External "
                        + "metrics, such as a PromQL query or consumer lag, and scaling to zero are not modelled."
                ),
                Approximation("The VPA recreates pods to resize them, and does not scale their limits."),
                Approximation(
                    "The cluster autoscaler has one node group, and does not give up on a drain that takes too long."
                ),
                Approximation(
                    "API Priority and Fairness is approximated: writes and watch events wait for the list in "
                        + "progress but not for queued lists."
                ),
                Approximation(
                    "The controller manager, the scheduler and the autoscalers share one leader lease."
                ),
            ],
        };

    private static ProductSetting[] ProbeSettings(string probe, string option) =>
        [
            Equivalent($"{probe}/periodSeconds", $"{option}.every", "s"),
            Equivalent($"{probe}/timeoutSeconds", $"{option}.timeout", "s"),
            Equivalent($"{probe}/failureThreshold", $"{option}.failures"),
            Equivalent($"{probe}/successThreshold", $"{option}.successes"),
            Equivalent($"{probe}/initialDelaySeconds", $"{option}.initial-delay", "s"),
            .. NotModelled($"{probe}/httpGet", $"{probe}/tcpSocket", $"{probe}/exec", $"{probe}/grpc"),
        ];

    private static ProductSetting[] LeaderElectionSettings() =>
        [
            Equivalent("leaderElection/leaseDuration", "leader-election.lease-duration"),
            Equivalent("leaderElection/renewDeadline", "leader-election.renew-deadline"),
            Equivalent("leaderElection/retryPeriod", "leader-election.retry-period"),
        ];
}
