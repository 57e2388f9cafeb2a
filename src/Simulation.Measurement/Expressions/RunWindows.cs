using Simulation.Kernel.Time;

namespace Simulation.Measurement.Expressions;

/// <summary>The times of a run that determine the windows of its expectations.</summary>
/// <param name="WarmupEnd">The time at which measurement starts.</param>
/// <param name="RunEnd">When the run ended, early or not.</param>
/// <param name="Faults">The faults that were injected, in any order.</param>
internal sealed record RunWindows(SimTime WarmupEnd, SimTime RunEnd, IReadOnlyList<FaultSpan> Faults)
{
    /// <summary>Returns the window that an expectation covers.</summary>
    /// <param name="during">The value of <c>during:</c>, or null for everything after the warm-up.</param>
    /// <param name="afterFaultId">The fault whose end starts the window, or null.</param>
    /// <param name="isFromStart">Whether the window starts at that fault's start instead of its end.</param>
    /// <returns>
    /// The window, or null if it is empty or the fault never started or healed. Null makes the verdict unknown.
    /// </returns>
    public Window? Of(During? during, string? afterFaultId, bool isFromStart = false)
    {
        Window? part = during switch
        {
            null => new Window(WarmupEnd, RunEnd),
            During.Steady => new Window(WarmupEnd, FirstFaultStart()),
            During.Recovery => LastHealTime() is { } heal ? new Window(heal, RunEnd) : null,
            During.WhileFault fault => FindFaultSpan(fault.FaultId) is { } span
                ? new Window(span.Start, span.End ?? RunEnd)
                : null,
            During.Between between => new Window(between.Start, between.End),
        };
        SimTime? begin =
            afterFaultId is null ? WarmupEnd
            : isFromStart ? FindFaultSpan(afterFaultId)?.Start
            : FindFaultSpan(afterFaultId)?.OverAt;
        if (part is not { } window || begin is not { } first)
        {
            return null;
        }
        // Always exclude the warm-up, even if the fault healed during it.
        first = first < WarmupEnd ? WarmupEnd : first;
        SimTime start = window.Start < first ? first : window.Start;
        SimTime end = window.End > RunEnd ? RunEnd : window.End;
        return start < end ? new Window(start, end) : null;
    }

    private FaultSpan? FindFaultSpan(string id) => Faults.FirstOrDefault(fault => fault.Id == id);

    private SimTime FirstFaultStart() => Faults.Count == 0 ? RunEnd : Faults.Min(fault => fault.Start);

    // There is no recovery window if a fault lasts until the end of the run.
    private SimTime? LastHealTime() =>
        Faults.Any(fault => fault is { HasStarted: true, OverAt: null })
            ? null
            : Faults.Max(fault => fault.OverAt);
}

/// <summary>The period in which a fault was active.</summary>
/// <param name="Id">Its id in the scenario.</param>
/// <param name="Start">When it was injected.</param>
/// <param name="End">When it healed; null when it lasted to the end of the run.</param>
internal sealed record FaultSpan(string Id, SimTime Start, SimTime? End)
{
    /// <summary>Whether the fault was injected at all.</summary>
    internal bool HasStarted { get; init; } = true;

    /// <summary>When the fault healed or its action finished, or null if neither happened.</summary>
    internal SimTime? OverAt
    {
        get => field ?? End;
        init;
    }
}
