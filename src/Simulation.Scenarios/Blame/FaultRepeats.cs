using Simulation.Components.Scripts;
using Simulation.Kernel.Events;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Blame;

/// <summary>A finished run, with the choices of its faults in file order.</summary>
internal sealed record RecordedRun(RunResult Result, IReadOnlyList<FaultChoices> Choices);

/// <summary>Repeats a run with some of its faults. Each repeat is executed once.</summary>
/// <param name="cell">The cell that was run.</param>
/// <param name="original">Its run.</param>
/// <param name="scope">The faults to test.</param>
/// <param name="execute">Runs a cell, or returns null if it exceeds a number of events.</param>
internal sealed class FaultRepeats(
    ScenarioCell cell,
    RecordedRun original,
    BlameScope scope,
    Func<ScenarioCell, long, RecordedRun?> execute
)
{
    /// <summary>The events that a default repeat may always take, which cost less than starting simlab.</summary>
    private const long FreeEvents = 500_000;

    private readonly Dictionary<(string Faults, int? SeedOffset), RepeatOutcome> _outcomes = [];

    public ScenarioCell Cell => cell;

    public RunResult Run => original.Result;

    public BlameScope Scope => scope;

    /// <summary>The IDs of the faults that started, in file order. A script's actions follow the script.</summary>
    public string[] Faults { get; } =
    [
        .. original
            .Result.Faults.Where(fault => fault is { Activations.Count: > 0, IsAutomation: false })
            .Select(fault => fault.Id),
    ];

    /// <summary>A run without a crash can be far busier. A repeat saves the work of recording and reporting.</summary>
    private long EventsMax => scope == BlameScope.All ? long.MaxValue : FreeEvents + (Run.EventCount * 3 / 2);

    /// <summary>Returns the run with only some faults, which keep their times, random draws and targets.</summary>
    public RepeatOutcome With(string[] faults) => Get(faults, seedOffset: null);

    /// <summary>Returns the run in which all other faults keep their times, random draws and targets.</summary>
    public RepeatOutcome Without(params string[] faults) =>
        With([.. Faults.Except(faults, StringComparer.Ordinal)]);

    /// <summary>Returns a run with only some faults, which follow their triggers and selectors.</summary>
    public RepeatOutcome AsWritten(string[] faults, int seedOffset) => Get(faults, seedOffset);

    private RepeatOutcome Get(string[] faults, int? seedOffset)
    {
        (string, int?) key = (string.Join('\n', faults), seedOffset);
        if (!_outcomes.TryGetValue(key, out RepeatOutcome? outcome))
        {
            bool isOriginal = faults.Length == Faults.Length && seedOffset is null;
            _outcomes.Add(key, outcome = isOriginal ? RepeatOutcome.Of(Run) : Execute(faults, seedOffset));
        }

        return outcome;
    }

    private RepeatOutcome Execute(string[] faults, int? seedOffset)
    {
        ScenarioCell changed = cell with
        {
            IsBlameRepeat = true,
            Seed = unchecked(cell.Seed + (ulong)(seedOffset ?? 0)),
            Options = cell.Options with { Duration = Run.Duration },
            Faults = [.. cell.Faults.Zip(original.Choices, (fault, choices) => fault.IsAutomation
                        ? fault with
                        {
                            IsOptional = true,
                        }
                    : faults.Contains(fault.Id, StringComparer.Ordinal)
                        ? fault with
                        {
                            Repeats = seedOffset is null ? choices : null,
                        }
                    : fault with { Repeats = choices, IsDisabled = true, IsOptional = true })],
        };
        try
        {
            return execute(changed, EventsMax) is { } repeat
                ? RepeatOutcome.Of(repeat.Result) with
                {
                    Displaced = FindDisplaced(faults, repeat),
                }
                : new([], []) { Problem = "was stopped, because it took much longer than this run" };
        }
        catch (Exception failure) when (failure is SimulationFailure or ScriptException)
        {
            return new([], []) { Problem = $"ended with an error ({failure.GetBaseException().Message})" };
        }
    }

    private string? FindDisplaced(string[] faults, RecordedRun repeat)
    {
        ILookup<bool, FaultOutcome> isKept = Run
            .Faults.Where(one => !one.IsAutomation)
            .ToLookup(one => faults.Contains(one.Id, StringComparer.Ordinal));
        SimTime? changedAt = isKept[false].Min(fault => (SimTime?)fault.Start);
        return isKept[true]
            .FirstOrDefault(fault =>
                (fault.SetOffBy is not null && fault.Activations[^1].Start >= changedAt)
                || (
                    cell.Faults.Any(one => one.Id == fault.Id && one.EndsUpon is not null)
                    && (fault.End ?? SimTime.MaxValue) >= changedAt
                )
                || repeat.Result.Faults.Any(one => one.Id == fault.Id && one.Target != fault.Target)
                || cell.Faults.Zip(repeat.Choices)
                    .Any(one => one.First.Id == fault.Id && one.Second.HasDiverged)
            )
            ?.Id;
    }
}
