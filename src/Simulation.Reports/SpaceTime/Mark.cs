using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Problems;

namespace Simulation.Reports.SpaceTime;

/// <summary>A diagram column, which represents a node.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Group">The heading with its cloud and region.</param>
/// <param name="IsClient">Whether the node is a workload client.</param>
internal sealed record Column(string Node, string Group, bool IsClient);

/// <summary>A diagram element that the reader can step to.</summary>
/// <param name="Start">The start time.</param>
/// <param name="End">The end time, which equals the start for an instantaneous event.</param>
internal closed record Mark(SimTime Start, SimTime End)
{
    /// <summary>The element's full description.</summary>
    public abstract string Words { get; }
}

/// <summary>An arrow that represents a message.</summary>
/// <param name="Flight">The message.</param>
/// <param name="Source">The index of the sender's column.</param>
/// <param name="Target">The index of the receiver's column.</param>
/// <param name="IsFocal">Whether the message is relevant to the scene.</param>
/// <param name="End">The time of delivery or loss, or the end of the diagram.</param>
internal sealed record Arrow(Flight Flight, int Source, int Target, bool IsFocal, SimTime End)
    : Mark(Flight.Sent, End)
{
    private const int WordsMax = 240;

    /// <summary>The message's text, truncated if it is very long.</summary>
    public string Content => Redaction.Shorten(Flight.Words, WordsMax);

    /// <summary>The message's outcome, as display text.</summary>
    public string Fate =>
        Flight.End switch
        {
            FlightEnd.Delivered => $"delivered at {Flight.Ended}",
            FlightEnd.Dropped => $"dropped at {Flight.Ended}: {Flight.Reason}",
            FlightEnd.UnderWay => "still in flight",
        };

    /// <summary>The network latency, or null if the message was not delivered.</summary>
    public SimDuration? Latency => Flight.End == FlightEnd.Delivered ? Flight.Ended - Flight.Sent : null;

    /// <inheritdoc/>
    public override string Words =>
        $"Message from {Flight.Source} to {Flight.Target}, sent at {Flight.Sent}, {Fate}"
        + (Latency is { } latency ? $", after {Figures.Length(latency)}" : "")
        + $". {Content}";
}

/// <summary>A bar that represents a client operation, from invocation to completion.</summary>
/// <param name="Place">The index of the client's column.</param>
/// <param name="Number">The 1-based number among the scene's operations, or 0 for other operations.</param>
/// <param name="Start">The invocation time, or the start of the diagram.</param>
/// <param name="End">The completion time, or the end of the diagram.</param>
internal sealed record Bar(Operation Operation, int Place, int Number, SimTime Start, SimTime End)
    : Mark(Start, End)
{
    /// <summary>The node of the operation's client, or null if it is unknown.</summary>
    internal string? Client { get; init; }

    /// <summary>The operation and its result, as display text.</summary>
    public string Title => OperationWords.Of(Operation);

    /// <inheritdoc/>
    public override string Words =>
        $"{OperationWords.ClientOf(Operation, Client)}: {Title}, called at {Operation.Invoked}"
        + (Operation.Completed is { } end ? $", returned at {end}." : ", never returned.");
}

/// <summary>An interval in which a node was down or paused.</summary>
/// <param name="Place">The index of the node's column.</param>
/// <param name="Node">The node's name.</param>
/// <param name="IsPaused">Whether the node was paused rather than crashed.</param>
/// <param name="Start">The start time.</param>
/// <param name="End">The end time, or the end of the diagram.</param>
internal sealed record Outage(int Place, string Node, bool IsPaused, SimTime Start, SimTime End)
    : Mark(Start, End)
{
    /// <inheritdoc/>
    public override string Words =>
        $"{Node} is {(IsPaused ? "paused" : "down")} from {Start} to {End} or longer.";
}

/// <summary>A marker for a component event, such as an election.</summary>
/// <param name="Place">The index of the column.</param>
/// <param name="Moment">The event.</param>
internal sealed record Pin(int Place, Moment Moment) : Mark(Moment.Time, Moment.Time)
{
    /// <inheritdoc/>
    public override string Words => $"{Moment.Subject} at {Moment.Time}: {Moment.Words}.";
}

/// <summary>A band that represents an active fault.</summary>
/// <param name="Id">The fault's id in the scenario.</param>
/// <param name="What">Its kind and target.</param>
/// <param name="Start">Its start, or the start of the diagram.</param>
/// <param name="End">Its end, or the end of the diagram.</param>
/// <param name="BeginsHere">Whether the fault starts within the diagram.</param>
/// <param name="EndsHere">Whether the fault ends within the diagram.</param>
internal sealed record Band(
    string Id,
    string What,
    SimTime Start,
    SimTime End,
    bool BeginsHere,
    bool EndsHere
) : Mark(Start, End)
{
    /// <inheritdoc/>
    public override string Words =>
        $"Fault {Id}, {What}: "
        + (BeginsHere ? $"begins at {Start}" : "already active")
        + (EndsHere ? $", ends at {End}." : ", continues.");
}
