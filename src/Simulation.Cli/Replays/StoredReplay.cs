using System.Globalization;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;

namespace Simulation.Cli.Replays;

/// <summary>The events, node states and application logs that a replay reads from a run's folder.</summary>
internal sealed class StoredReplay
{
    private readonly string _folder;
    private readonly StoredEvents? _events;
    private readonly FailureStates? _states;

    /// <summary>Opens a run's folder and verifies its events.</summary>
    /// <exception cref="CommandFailure">An event log is damaged.</exception>
    public StoredReplay(string folder)
    {
        _folder = folder;
        _events = StoredEvents.In(folder, followsLinks: true);
        _states = FailureStates.Read(folder);
        StoredFiles.ReadEvents(folder, () => Gaps = _events?.Verify());
    }

    public bool HasEvents => _events is not null;

    /// <summary>The gaps in the events, or null if all or none are stored.</summary>
    public EventGaps? Gaps { get; private set; }

    /// <summary>The only time at which node states are stored, or null.</summary>
    public SimTime? StatesTime => _states?.At;

    /// <summary>Reads events until the window is full.</summary>
    /// <exception cref="CommandFailure">An event is damaged.</exception>
    public void FillWindow(TraceWindow window) => StoredFiles.ReadEvents(_folder, () => _events?.Read(line =>
            {
                window.Write(line.Time, line.Kind, line.Source, line.Target, line.Detail);
                return !window.IsFull;
            }));

    /// <summary>Returns the node states at a time, or null if they are not stored.</summary>
    public List<NodeSnapshot>? StatesAt(SimTime? time) =>
        _states is not null && _states.At == time
            ? [.. _states.States.Select(one => new NodeSnapshot(one.Process, one.State) { Node = one.Node })]
            : null;

    /// <summary>Returns the applications' log up to a time, to the millisecond, or null if there is none.</summary>
    public IEnumerable<string>? LogUntil(SimTime? time)
    {
        string path = Path.Combine(_folder, ApplicationLogs.FileName);
        decimal end = Math.Round(
            (time ?? SimTime.MaxValue).Nanoseconds / 1e9m,
            3,
            MidpointRounding.AwayFromZero
        );
        return File.Exists(path)
            ? CommandFailure
                .Read(path)
                .Split('\n')
                .Where(line =>
                    decimal.TryParse(line.Split('s', 2)[0], CultureInfo.InvariantCulture, out decimal seconds)
                    && seconds <= end
                )
            : null;
    }
}
