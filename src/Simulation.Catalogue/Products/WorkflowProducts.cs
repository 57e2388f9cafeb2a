using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of workflow engines.</summary>
internal static class WorkflowProducts
{
    public static Product Kubeflow { get; } =
        new(
            "Kubeflow Pipelines",
            ["kubeflow", "kfp"],
            """
            components:
              training:
                kind: pipeline
                mode: dag
                steps:
                  prepare: {takes: 1s}
                  train: {after: [prepare], takes: 1s, set_retry: {num_retries: 3}}
            workload: []
            """,
            [
                .. WithOptionPrefix(
                    "pipeline steps.NAME",
                    [
                        Equivalent("set_retry/num_retries", "retry.max"),
                        Approximate(
                            "set_retry/backoff_duration",
                            "retry.backoff",
                            "write 'retry: {backoff: exponential(VALUE)}', which doubles the delay"
                        ),
                        Equivalent("set_cpu_request", "requests.cpu"),
                        .. NotModelled(
                            "set_retry/backoff_factor",
                            "set_retry/backoff_max_duration",
                            "set_caching_options"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "2",
            Gaps =
            [
                Unreachable(
                    "A step fails only if it loses a worker. There are no application errors, step timeouts, "
                        + "conditions or loops."
                ),
                Approximation("After a step has failed, the steps that do not depend on it still start."),
                Approximation("The retry delay has 20% jitter, and retries have no total time limit."),
                Approximation(
                    "Results are not cached between runs, and passing artifacts between steps takes no time."
                ),
            ],
        };
}
