using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Options;

/// <summary>Options for <c>memory:</c>.</summary>
internal sealed record MemoryOptions : IValidatedOptions
{
    [Option("The memory limit of a replica.", Min = "1B")]
    public required ByteSize Limit { get; init; }

    [Option("The memory that an idle replica uses.", Min = "0B")]
    public ByteSize Base { get; init; }

    [Option(
        "The memory that each request uses from its arrival to its response, including while it waits.",
        Min = "1B"
    )]
    public required ByteSize Request { get; init; }

    [Option(
        "What happens when a request exceeds the limit: refuse rejects it, and crash kills the node's "
            + "processes and loses their in-flight requests."
    )]
    public WhenMemoryFull WhenFull { get; init; } = WhenMemoryFull.Crash;

    [Option("How long the processes take to restart after an out-of-memory crash.")]
    public SimDuration RestartAfter { get; init; } = 2.Seconds;

    /// <summary>The memory that each request leaks in a faulty version.</summary>
    internal ByteSize Leak { get; init; }

    /// <summary>Returns whether the given number of requests fit within the limit.</summary>
    /// <param name="requests">The number of in-flight requests.</param>
    /// <param name="modelBytes">The memory used by loaded models.</param>
    public bool Holds(int requests, long modelBytes = 0) =>
        Base.Bytes + modelBytes + requests * Request.Bytes <= Limit.Bytes;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (!Holds(1))
        {
            yield return ("limit", "must be at least 'base' plus one 'request'");
        }
    }
}

/// <summary>The behaviour of a replica that has no memory for a request.</summary>
internal enum WhenMemoryFull
{
    /// <summary>The replica is killed.</summary>
    Crash,

    /// <summary>The replica rejects the request.</summary>
    Refuse,
}
