using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services.Balancing;

/// <summary>The active health check options under <c>check:</c>.</summary>
/// <remarks>
/// The names and defaults are from the HAProxy 2.6 Configuration Manual, sections 5.2 (check, inter, fall, rise)
/// and 4.2 (timeout check).
/// </remarks>
internal sealed record CheckOptions
{
    [Option(
        "What a check does. 'http' sends a request, like HAProxy's 'option httpchk', which waits for a worker "
            + "of a replica with 'while-waiting: held'. 'connect' only opens a connection, as HAProxy does by default."
    )]
    public CheckMethod By { get; init; }

    [Option("The interval between the end of one health check and the start of the next.", Min = "1ms")]
    [AlsoWritten("every")]
    [Decision("1s")]
    public SimDuration Inter { get; init; } = 2.Seconds;

    [Option("The number of consecutive failed checks that mark a replica as unhealthy.", Min = "1")]
    [AlsoWritten("unhealthy-after", "failures")]
    [Decision(ProlongsWait = true)]
    public int Fall { get; init; } = 3;

    [Option("The number of consecutive successful checks that mark a replica as healthy again.", Min = "1")]
    [AlsoWritten("healthy-after", "successes")]
    public int Rise { get; init; } = 2;

    [Option("The timeout of one health check.", Min = "1ms", Default = "the value of 'inter'")]
    public SimDuration? Timeout { get; init; }
}

/// <summary>How a health check tests a replica.</summary>
internal enum CheckMethod
{
    /// <summary>It sends a request.</summary>
    Http,

    /// <summary>It opens a connection.</summary>
    Connect,
}
