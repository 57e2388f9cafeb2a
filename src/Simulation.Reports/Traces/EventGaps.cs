using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Reports.Traces;

/// <summary>The periods in which a result lacks events, derived from the events that it has.</summary>
internal sealed class EventGaps
{
    /// <summary>The longest time between two events that are reported as one selection.</summary>
    private static readonly SimDuration PauseMax = 1.Seconds;

    private readonly List<(SimTime From, SimTime To)> _selections = [];
    private SimTime _start = SimTime.Zero;

    /// <summary>Notes that every event before a time is stored.</summary>
    public void StartAt(SimTime time) => _start = time;

    /// <summary>Notes the next event of a space-time diagram.</summary>
    public void AddSelected(TraceLine line)
    {
        // A diagram also keeps these from before its scene.
        if (line.Kind is TraceKind.NodeChanged or TraceKind.FaultChanged)
        {
            return;
        }

        if (_selections is [.., var last] && line.Time - last.To <= PauseMax)
        {
            _selections[^1] = (last.From, line.Time);
        }
        else
        {
            _selections.Add((line.Time, line.Time));
        }
    }

    /// <summary>Returns a sentence that describes the stored events.</summary>
    public string Describe()
    {
        List<string> parts = _start > SimTime.Zero ? [$"all events before {Format(_start)}"] : [];
        parts.AddRange(_selections.Select(one => $"some events from {Format(one.From)} to {Format(one.To)}"));
        return $"The result has gaps. It stores {string.Join(", ", parts.DefaultIfEmpty("node and fault changes"))}, "
            + "and lacks the rest.";
    }

    /// <summary>Adds the gaps to a JSON document. The last gap has no end.</summary>
    public JsonMap AddTo(JsonMap document)
    {
        List<JsonMap> gaps = [];
        SimTime start = _start;
        foreach ((SimTime from, SimTime to) in _selections)
        {
            if (start < from)
            {
                gaps.Add(Gap(start, from, "none"));
            }

            gaps.Add(Gap(from, to, "some"));
            start = to;
        }

        return document.With("gaps", gaps.Append(Gap(start, null, "none"))).With("gaps_note", Describe());
    }

    private static JsonMap Gap(SimTime from, SimTime? to, string stored) =>
        new JsonMap().With("from_ns", from.Nanoseconds).With("stored", stored).With("to_ns", to?.Nanoseconds);

    private static string Format(SimTime time) => Prose.WithShortTimes(time.ToString());
}
