using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Services.Options;

/// <summary>Options for <c>batch:</c>, which configures dynamic batching in a model server.</summary>
/// <remarks>The rules are those of the dynamic batcher of NVIDIA's Triton Inference Server.</remarks>
internal sealed record BatchOptions : IValidatedOptions
{
    [Option("The maximum number of requests in a batch.", Min = "1")]
    [Decision]
    public int Max { get; init; } = 8;

    [Option(
        "How long an idle instance delays the oldest request while waiting for a full batch.",
        Min = "0s"
    )]
    [Decision]
    public SimDuration Delay { get; init; }

    [Option(
        "The preferred batch sizes. An instance takes the largest one that the queue can fill. Once the "
            + "oldest request has waited for a 'delay' above 0s, it takes up to 'max' requests instead.",
        Min = "1"
    )]
    public IReadOnlyList<int> Preferred { get; init; } = [];

    [Option("The number of model instances per replica. Each processes one batch at a time.", Min = "1")]
    [Decision]
    public int Instances { get; init; } = 1;

    [Option("The processing time of a batch on a healthy node.")]
    public BatchTime Time { get; init; } = new();

    [Option(
        "How long a replica warms up its model after 'cold-start' before it accepts requests.",
        Min = "0s"
    )]
    public SimDuration WarmUp { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Preferred.Any(size => size > Max))
        {
            yield return ("preferred", $"a preferred size must not exceed 'max', which is {Max}");
        }

        if (Time.Of(1) <= SimDuration.Zero)
        {
            yield return ("time", "a batch must take some time: set 'base' or 'each' above 0");
        }
    }
}

/// <summary>Options for the <c>time:</c> of a batch.</summary>
internal sealed record BatchTime
{
    [Option("The fixed processing time per batch.", Min = "0s")]
    public SimDuration Base { get; init; } = 5.Milliseconds;

    [Option("The additional processing time per request in the batch.", Min = "0s")]
    public SimDuration Each { get; init; } = 1.Milliseconds;

    /// <summary>Returns the processing time of a batch of the given size.</summary>
    public SimDuration Of(int size) => Base + Each * size;
}
