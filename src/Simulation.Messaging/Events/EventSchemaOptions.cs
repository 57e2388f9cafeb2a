using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>The options of a rolling upgrade to a new event schema version.</summary>
/// <remarks>
/// Source: Young, "Versioning in an Event Sourced System", 2017. Upgraded applications upcast older events on
/// read. Other applications cannot read the new version.
/// </remarks>
internal sealed record EventSchemaOptions : IValidatedOptions
{
    [Option(
        "The new schema version. Older events have version 1 and are upcast on read, one version at a "
            + "time. Each step takes as long as 'replay'.",
        Min = "2",
        Max = "1000"
    )]
    public int Version { get; init; } = 2;

    [Option("The time at which the first node's application starts writing the new version.")]
    public required SimDuration From { get; init; }

    [Option("The delay between the upgrades of consecutive nodes.")]
    public SimDuration Every { get; init; }

    [Option(
        "The time from which all applications can read the new version, no later than 'from'. An "
            + "application that cannot read it rejects commands on streams that contain it.",
        Default = "when each application starts writing it"
    )]
    public SimDuration? Readers { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Readers > From)
        {
            yield return (
                "readers",
                "must not be later than 'from', because an application that writes a version can also "
                    + "read it"
            );
        }
    }

    /// <summary>
    /// Returns whether the application with the given index writes the new version at the given true time.
    /// </summary>
    internal bool IsWrittenBy(int index, SimTime now) => now >= SimTime.Zero + From + Every * index;

    /// <summary>
    /// Returns whether the application with the given index can read the new version at the given true time.
    /// </summary>
    internal bool IsReadBy(int index, SimTime now) =>
        Readers is { } all ? now >= SimTime.Zero + all : IsWrittenBy(index, now);
}
