using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Language.Options;

/// <summary>The syntax of one type of quantity in scenario files.</summary>
/// <param name="Type">The .NET type that the quantity is parsed into.</param>
/// <param name="Units">A description of the accepted units or forms.</param>
/// <param name="Examples">Valid examples.</param>
internal sealed record QuantityForm(Type Type, string Units, IReadOnlyList<string> Examples)
{
    /// <summary>All quantities that are written as a single scalar.</summary>
    public static IReadOnlyList<QuantityForm> All { get; } =
    [
        new(
            typeof(SimDuration),
            "ns us ms s m (or min) h d w, alone or combined",
            ["250us", "1.5s", "2min", "1h30m"]
        ),
        new(
            typeof(ByteSize),
            "B KiB MiB GiB TiB, KB MB GB TB; Ki Mi Gi Ti and k M G T as in Kubernetes",
            ["512B", "64MiB", "8KB", "256Mi"]
        ),
        new(typeof(TransferPrice), "dollars per GB", ["$0.09/GB"]),
        new(typeof(HourlyPrice), "dollars per hour", ["$0.20/h"]),
        new(
            typeof(Bandwidth),
            "bit/s Kbit/s Mbit/s Gbit/s, or bps Kbps Mbps Gbps, or bytes per second",
            ["10Gbit/s", "100Mbps", "20MiB/s"]
        ),
        new(
            typeof(Rate),
            "events per unit of time or per duration; k and M multiply the events",
            ["200/s", "10k/s", "0.5/s", "30/m", "1/10s"]
        ),
        new(
            typeof(YearlyRate),
            "failures per year, quarter, month, week, day or hour, under 'availability'",
            ["2/year", "0.5/yr", "1/month", "1/5years", "3%/year"]
        ),
        new(typeof(Ratio), "%, with a resolution of 0.0001%", ["0.1%", "33%"]),
        new(typeof(Portion), "an integer or a percentage", ["3", "25%"]),
        new(typeof(Cores), "cores, or millicores with m", ["2", "500m"]),
        new(
            typeof(Distribution),
            "a duration, or a distribution with its parameters",
            [
                "40ms",
                "uniform(1ms, 2ms)",
                "exponential(5ms)",
                "normal(5ms, 1ms)",
                "pareto(1ms, 1.5)",
                "lognormal(15, 0.5)",
            ]
        ),
        new(
            typeof(Backoff),
            "a fixed delay, or a backoff strategy with its parameters",
            ["50ms", "constant(20ms)", "exponential(50ms, max=1s)"]
        ),
    ];
}
