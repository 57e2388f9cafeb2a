using Simulation.Kernel.Time;

namespace Simulation.Reports.SpaceTime;

/// <summary>The outcome of a message.</summary>
internal enum FlightEnd
{
    /// <summary>The message was still in flight at the end of the observed interval.</summary>
    UnderWay,

    /// <summary>The message was delivered.</summary>
    Delivered,

    /// <summary>The message was dropped.</summary>
    Dropped,
}

/// <summary>A message, from sending to delivery or loss.</summary>
/// <param name="Source">The sending process.</param>
/// <param name="Target">The destination process.</param>
/// <param name="Words">The message's text in the trace.</param>
/// <param name="Sent">The send time.</param>
internal sealed record Flight(string Source, string Target, string Words, SimTime Sent)
{
    /// <summary>The time of delivery or loss, or null if the message is in flight.</summary>
    public SimTime? Ended { get; init; }

    /// <summary>The message's outcome.</summary>
    public FlightEnd End { get; init; }

    /// <summary>The reason for a drop, or an empty string.</summary>
    public string Reason { get; init; } = "";

    /// <summary>The first word of the message's text, which for most messages names their type.</summary>
    public string Kind => Words.Split(' ', 2)[0];
}
