using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Options;

namespace Simulation.Platform.Delivery;

/// <summary>
/// The options of an entry in <c>versions</c>, which define how it differs from the initial version.
/// </summary>
internal sealed record VersionOptions : IValidatedOptions
{
    [Option(
        "The fraction of requests that fail because of a bug in this version.",
        Default = "that of the initial version",
        Max = "100%"
    )]
    public Ratio? Errors { get; init; }

    [Option("The processing time per request.", Default = "that of the initial version")]
    public Distribution? ServiceTime { get; init; }

    [Option(
        "The processing time as a multiple of the initial version's, such as 3x. Use it instead of "
            + "'service-time'."
    )]
    public string? Slower { get; init; }

    [Option("The memory that each request leaks. The service must set a limit with 'memory'.", Min = "0B")]
    public ByteSize Leak { get; init; }

    [Option(
        "The time after each start at which the process crashes. If off, it does not crash.",
        Min = "1ms"
    )]
    public SimDuration? CrashAfter { get; init; }

    private decimal? SlowdownFactor =>
        Slower is [.. string number, 'x']
        && QuantityText.TryNumber(number, out decimal factor)
        && factor is > 0 and <= 1_000
            ? factor
            : null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Slower is not null && SlowdownFactor is null)
        {
            yield return (
                "slower",
                $"'{Slower}' is not a factor above 0 and up to 1000: write it as 3x or 1.5x"
            );
        }

        if (Slower is not null && ServiceTime is not null)
        {
            yield return ("slower", "'slower' and 'service-time' both set the processing time: remove one");
        }
    }

    /// <summary>Returns the service options of this version, given those of the initial version.</summary>
    internal ServiceOptions ApplyTo(ServiceOptions first)
    {
        Distribution? work = SlowdownFactor is { } factor
            ? new ScaledDistribution(first.EffectiveServiceTime, factor)
            : ServiceTime;
        return first with
        {
            Errors = Errors ?? first.Errors,
            ServiceTime = work ?? first.ServiceTime,
            Capacity = work is null ? first.Capacity : null,
            Memory = first.Memory is { } memory ? memory with { Leak = Leak } : null,
            CrashAfter = CrashAfter,
            Endpoints =
                first.Endpoints.Count == 0
                    ? first.Endpoints
                    : [.. first.Endpoints.Select(one => KeyValuePair.Create(one.Key, ApplyTo(one.Value)))],
        };
    }

    private EndpointOptions ApplyTo(EndpointOptions first) =>
        first with
        {
            Errors = Errors ?? first.Errors,
            ServiceTime =
                SlowdownFactor is { } factor && first.ServiceTime is { } own
                    ? new ScaledDistribution(own, factor)
                    : ServiceTime ?? first.ServiceTime,
        };

    private sealed class ScaledDistribution(Distribution inner, decimal factor) : Distribution
    {
        public override long Draw(RandomStream random) => (long)(inner.Draw(random) * factor);

        public override string Describe(Func<long, string> quantity) =>
            inner.Describe(value => quantity((long)(value * factor)));
    }
}
