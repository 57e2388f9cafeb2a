using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <summary>The clock uncertainty that a database's nodes assume.</summary>
internal sealed record DatabaseClockOptions : IValidatedOptions
{
    [Option(
        "The assumed maximum clock error, with 'protocol: spanner'. Commits wait for it to pass.",
        Min = "0ms"
    )]
    public SimDuration Uncertainty { get; init; } = 7.Milliseconds;

    [Option(
        "The clock uncertainty just after a time server poll. It grows to 'uncertainty' by the next "
            + "poll, as Spanner's grows from 1ms to 7ms.",
        Min = "0ms",
        Default = "the value of 'uncertainty'"
    )]
    public SimDuration? Floor { get; init; }

    [Option("How often a clock polls a time server. Applies only with 'floor'.", Min = "1ms")]
    public SimDuration Poll { get; init; } = 30.Seconds;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Floor > Uncertainty)
        {
            yield return ("floor", "'floor' must not exceed 'uncertainty'");
        }
    }
}
