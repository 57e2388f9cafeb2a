using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of model registries and inference servers.</summary>
internal static class InferenceProducts
{
    public static Product Mlflow { get; } =
        new(
            "MLflow",
            ["mlflow"],
            """
            components:
              meta: {kind: kv-store, protocol: raft}
              model: {kind: service, batch: {max: 8}}
              ranker:
                kind: model-registry
                store: meta
                serve: model
                versions: {v1: {load: 1s}, v2: {load: 1s}}
                aliases: {champion: v1, challenger: v2}
                canary: 10%
            workload:
              - {name: users, target: model, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "model-registry",
                    [
                        Approximate(
                            "backend-store-uri",
                            "store",
                            "write 'store: NAME' with the name of a kv-store"
                        ),
                        Approximate(
                            "set_registered_model_alias",
                            "moves",
                            "write 'moves: [{at: TIME, alias: ALIAS, to: VERSION}]'"
                        ),
                        .. NotModelled("default-artifact-root"),
                    ]
                ),
            ]
        )
        {
            Version = "3",
            Gaps =
            [
                Unreachable("A registry has one model. It has aliases, but no stages or tags."),
                Approximation(
                    "There is no artifact store. A version loads in a fixed time, however many servers load it."
                ),
                Approximation(
                    "Polling, canaries, shadow traffic and drift detection model the tools around MLflow. Each "
                        + "server holds both versions and splits whole batches between them."
                ),
            ],
        };

    public static Product Triton { get; } =
        new(
            "Triton",
            ["triton"],
            """
            components:
              model:
                kind: service
                max_batch_size: 8
                dynamic_batching: {max_queue_delay_microseconds: 2000}
                batch: {time: {base: 5ms, each: 1ms}}
            workload:
              - {name: users, target: model, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "service",
                    [
                        Equivalent("max_batch_size", "batch.max").WithSpecialValue("0", "1"),
                        Equivalent("dynamic_batching/max_queue_delay_microseconds", "batch.delay", "us"),
                        Equivalent("dynamic_batching/preferred_batch_size", "batch.preferred"),
                        Choice(
                            "dynamic_batching/default_queue_policy/max_queue_size",
                            "queue.limit",
                            ("0", "off")
                        ),
                        Approximate(
                            "instance_group",
                            "batch.instances",
                            "instances are not assigned to GPUs; " + "write 'batch: {instances: COUNT}'"
                        ),
                        Approximate(
                            "model_warmup",
                            "batch.warm-up",
                            "write the time that the warm-up takes, such as 'batch: {warm-up: 5s}'"
                        ),
                        .. NotModelled(
                            "dynamic_batching/priority_levels",
                            "dynamic_batching/preserve_ordering",
                            "dynamic_batching/default_queue_policy/default_timeout_microseconds",
                            "sequence_batching"
                        ),
                    ]
                ),
                .. WithOptionPrefix("model-registry", [Equivalent("repository-poll-secs", "poll", "s")]),
            ]
        )
        {
            Version = "2",
            Gaps =
            [
                Unreachable(
                    "Each request is one item of a batch, and all requests have the same shape and priority."
                ),
                Approximation(
                    "Queued requests have no separate timeout. They leave the queue early only with a "
                        + "propagated deadline."
                ),
                Unreachable("There is no sequence batching, ensemble, response cache or rate limiter."),
            ],
        };
}
