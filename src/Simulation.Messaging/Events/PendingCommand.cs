using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>
/// A command in progress, with its loaded state and resulting events. All its steps must target one stream.
/// </summary>
internal sealed class PendingCommand(ProcessRef client, TransactionRequest request)
{
    private readonly Value[] _results = new Value[request.Steps.Count];

    public ProcessRef Client => client;

    public TransactionRequest Request => request;

    /// <summary>The stream that the command targets.</summary>
    public string Stream => request.Steps[0].Key;

    /// <summary>Whether the command reads the stream.</summary>
    public bool HasReads { get; } = LastReadOf(request.Steps) >= 0;

    /// <summary>Whether all steps target the same stream and none is a range read.</summary>
    public bool TargetsOneStream
    {
        get
        {
            for (int place = 0; place < request.Steps.Count; place++)
            {
                TransactionStep step = request.Steps[place];
                if (step.Function == TransactionFunction.ReadRange || step.Key != Stream)
                {
                    return false;
                }
            }

            return true;
        }
    }

    /// <summary>Whether the command is a compare-and-set that found another state.</summary>
    public bool IsMismatch => request.Expected is { } expected && expected != State;

    /// <summary>The loaded state.</summary>
    public Value State { get; private set; }

    /// <summary>The stream version of the loaded state.</summary>
    public int Version { get; private set; }

    /// <summary>The command that wrote the last loaded event.</summary>
    public int LastWrite { get; private set; }

    /// <summary>The time at which loading started.</summary>
    public SimTime LoadStartedAt { get; set; }

    /// <summary>Whether the pending read is for a snapshot rather than events.</summary>
    public bool AwaitsSnapshot { get; set; }

    /// <summary>The number of events replayed by the last load.</summary>
    public int ReplayedCount { get; private set; }

    /// <summary>The number of version conflicts so far.</summary>
    public int ConflictCount { get; set; }

    /// <summary>
    /// The stream index of the command's events if an earlier attempt appended them, and null otherwise.
    /// </summary>
    public int? FoundAt { get; set; }

    /// <summary>The global position of the command's last event, or null before the append.</summary>
    public long? Position { get; set; }

    /// <summary>The events produced by the last decision.</summary>
    public NewEvent[] Events { get; private set; } = [];

    /// <summary>The result of each step in the last decision.</summary>
    public IReadOnlyList<Value> Results => _results;

    /// <summary>Resets the state to the latest snapshot, or to empty if there is none.</summary>
    public void Begin(EventSlice? snapshots)
    {
        bool isKnown = snapshots is { Count: > 0 };
        AwaitsSnapshot = false;
        Events = [];
        Version = isKnown ? (int)snapshots!.Value.LastPayload.Items[0].AsNumber : 0;
        State = isKnown ? snapshots!.Value.LastPayload.Items[1] : Value.Nil;
    }

    /// <summary>Replays the events that follow the current version.</summary>
    public void Replay(EventSlice events)
    {
        Invariant.That(events.From == Version);
        State = events.FoldOnto(State);
        Version = events.End;
        LastWrite = events.LastOperation;
        ReplayedCount = events.Count;
    }

    /// <summary>Runs the command against the loaded state to compute its results and events.</summary>
    public void Decide(bool isOfNewVersion)
    {
        Events = new NewEvent[
            Payload.Sum(request.Steps, step => step.Function == TransactionFunction.Read ? 0 : 1)
        ];
        int count = 0;
        int lastRead = LastReadOf(request.Steps);
        Value state = State;
        for (int place = 0; place < _results.Length; place++)
        {
            TransactionStep step = request.Steps[place];
            if (step.Function == TransactionFunction.Read)
            {
                _results[place] = state;
                continue;
            }

            bool isAdded = step.Function == TransactionFunction.Append;
            if (place < lastRead)
            {
                state = isAdded ? Value.Of([.. state.Items, step.Argument]) : step.Argument;
            }

            Events[count++] = new NewEvent(
                new EventId(request.EventId ?? request.Operation, place),
                isAdded ? EventKind.Added : EventKind.Set,
                step.Argument
            )
            {
                IsOfNewVersion = isOfNewVersion,
            };
        }
    }

    private static int LastReadOf(IReadOnlyList<TransactionStep> steps)
    {
        int place = steps.Count - 1;
        while (place >= 0 && steps[place].Function != TransactionFunction.Read)
        {
            place--;
        }

        return place;
    }
}
