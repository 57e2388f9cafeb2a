using System.Globalization;
using Simulation.Kernel.Time;

namespace Simulation.Reports.Surveys;

/// <summary>How much the runs of a fault show of a period, from the best outcome to the worst.</summary>
internal enum Settlement
{
    /// <summary>The whole period was seen.</summary>
    Ended,

    /// <summary>The period reaches an edge of the longest run, which is shorter than the horizon.</summary>
    Unknown,

    /// <summary>The period reaches the horizon.</summary>
    Lasting,

    /// <summary>Nothing is left that could end the period.</summary>
    Permanent,
}

/// <summary>The length of an outage, of a backlog, or of the period whose writes were lost.</summary>
/// <param name="Time">The length, or the part that was seen if the period has not ended.</param>
internal sealed record SettledTime(SimDuration Time, Settlement State = Settlement.Ended)
{
    public static SettledTime Zero { get; } = new(SimDuration.Zero);

    public bool HasEnded => State == Settlement.Ended;

    public bool IsLasting => State >= Settlement.Lasting;

    /// <summary>The state of an outage in JSON.</summary>
    public string OutageState =>
        HasEnded ? "ended"
        : IsLasting ? "lasting"
        : "unknown";

    /// <summary>The state of an RPO in JSON.</summary>
    public string LossState =>
        HasEnded ? "measured"
        : State == Settlement.Permanent ? "all"
        : "unknown";

    /// <summary>The period as an outage, such as <c>24 s</c> or <c>over 10 min</c>.</summary>
    public string OutageText =>
        State switch
        {
            Settlement.Ended => Time == SimDuration.Zero ? "none" : Format(Time),
            Settlement.Unknown => Time == SimDuration.Zero ? "unknown" : $"over {Format(Time)}?",
            Settlement.Lasting => $"over {Format(Time)}",
            Settlement.Permanent => "until repair",
        };

    /// <summary>The period as a loss of writes, such as <c>last 15 min</c>.</summary>
    public string LossText =>
        State == Settlement.Permanent ? "all data"
        : HasEnded && Time > SimDuration.Zero ? $"last {Format(Time)}"
        : OutageText;

    /// <summary>Returns the worst of some periods, or null if none is known.</summary>
    public static SettledTime? Worst(IEnumerable<SettledTime?> all) =>
        all.OfType<SettledTime>().MaxBy(one => (one.State, one.Time));

    /// <summary>Formats a duration, in minutes or hours if it is long.</summary>
    public static string Format(SimDuration time)
    {
        static string Number(double value) =>
            value.ToString(value < 9.95 ? "0.#" : "0", CultureInfo.InvariantCulture);
        return time.TotalSeconds switch
        {
            < 120 => Figures.Length(time),
            < 7200 and var seconds => $"{Number(seconds / 60)} min",
            var seconds => $"{Number(seconds / 3600)} h",
        };
    }
}
