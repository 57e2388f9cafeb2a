using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Services.Options;

/// <summary>Options for an entry of a service's <c>pools:</c>.</summary>
/// <remarks>The defaults are those of HikariCP.</remarks>
internal sealed record PoolOptions
{
    [Option("The number of connections of each replica, like HikariCP's maximumPoolSize.", Min = "1")]
    [Decision]
    public int Size { get; init; } = 10;

    [Option(
        "How long a request waits for a connection before it fails, like HikariCP's connectionTimeout. The wait "
            + "does not count against 'call-timeout'."
    )]
    [Decision]
    public SimDuration Timeout { get; init; } = 30.Seconds;
}
