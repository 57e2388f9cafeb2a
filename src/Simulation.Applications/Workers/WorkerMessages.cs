using Simulation.Components.Scripts;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Workers;

/// <summary>A request to a worker process, or its reply.</summary>
internal closed record WorkerMessage;

/// <summary>
/// Asks a worker to run one cell. It replies with any number of <see cref="ProgressReply"/>, and then with a
/// <see cref="RunReply"/> or an <see cref="ErrorReply"/>.
/// </summary>
/// <param name="CellIndex">The cell's index among those that the scenario loads.</param>
internal sealed record RunRequest(ScenarioSnapshot Scenario, int CellIndex, ulong Seed) : WorkerMessage
{
    /// <inheritdoc cref="RunOptions.NamesObserved"/>
    public bool NamesObserved { get; init; }

    /// <inheritdoc cref="RunOptions.IsStored"/>
    public bool IsStored { get; init; }

    /// <inheritdoc cref="RunOptions.Until"/>
    public SimTime? Until { get; init; }

    /// <summary>The times at which to describe the processes, in ascending order.</summary>
    public IReadOnlyList<SimTime> Looks { get; init; } = [];

    /// <summary>Whether to record the replicas of each component at the end of the run.</summary>
    public bool TakesCensus { get; init; }

    /// <summary>Whether the worker must keep the whole trace, instead of only its beginning.</summary>
    public bool KeepsWholeTrace { get; init; }

    /// <summary>Whether the run need not be repeatable, so that the worker skips its warm-up.</summary>
    public bool SkipsWarmUp { get; init; }
}

/// <summary>Asks for the last run's <see cref="RunReply"/> again, with the blame of its faults tested.</summary>
internal sealed record BlameRequest(BlameScope Scope) : WorkerMessage;

/// <summary>The completed fraction of a request, from 0 to 1.</summary>
internal sealed record ProgressReply(double Fraction) : WorkerMessage;

/// <summary>The result of a run.</summary>
/// <param name="Result">The verdicts and measurements.</param>
/// <param name="States">The states of the processes at the requested times and at the end.</param>
internal sealed record RunReply(RunResult Result, IReadOnlyList<ProcessState> States) : WorkerMessage
{
    /// <summary>The replicas at the end of the run, or null if they were not requested.</summary>
    public CensusSnapshot? Census { get; init; }

    /// <summary>Whether the run ended without a fingerprint, because it blocked or crashed its worker.</summary>
    public bool IsAborted { get; init; }

    /// <summary>Whether the run was the worker's first, apart from the warm-up.</summary>
    public bool IsFirstRun { get; init; }

    /// <summary>Whether the worker has used so much memory that it must be replaced.</summary>
    public bool NeedsRecycling { get; init; }

    /// <summary>The text files that a test body produced, by name. Null if the run has no test body.</summary>
    public IReadOnlyDictionary<string, string>? TestFiles { get; init; }
}

/// <summary>An exception that ended a run. The worker exits after this reply.</summary>
/// <param name="Message">The exception's message.</param>
/// <param name="Details">The exception with its stack trace.</param>
/// <param name="Kind">The cause.</param>
internal sealed record ErrorReply(string Message, string Details, WorkerErrorKind Kind) : WorkerMessage
{
    /// <summary>The position and cause if the exception is a mistake in the scenario's script.</summary>
    public (ScriptText Script, ScriptSite Site, string Problem)? ScriptMistake { get; init; }
}

/// <summary>The cause of an <see cref="ErrorReply"/>.</summary>
internal enum WorkerErrorKind
{
    Bug,
    OutOfMemory,
    InvalidScenario,
}

/// <summary>Asks a worker to run <see cref="SelfTest"/>.</summary>
internal sealed record SelfTestRequest : WorkerMessage;

/// <summary>The problem that <see cref="SelfTest"/> has found, or null if it has found none.</summary>
internal sealed record SelfTestReply(string? Problem) : WorkerMessage;

/// <summary>Asks for the records of the last run's trace, starting at an index.</summary>
internal sealed record TraceRequest(int Start) : WorkerMessage;

/// <summary>Consecutive records of a trace. The list is empty at the end of the trace.</summary>
internal sealed record TraceReply(IReadOnlyList<TraceRecord> Records) : WorkerMessage;

/// <summary>A formatted trace record, with the run's fingerprint up to and including it.</summary>
internal readonly record struct TraceRecord(
    SimTime Time,
    TraceKind Kind,
    string? Source,
    string? Target,
    string Detail,
    ulong Fingerprint,
    int? Operation = null
)
{
    /// <summary>Passes the record to a sink.</summary>
    public void WriteTo(ITraceSink sink)
    {
        if (Operation is { } operation)
        {
            sink.WriteOperation(Time, Source!, operation, Detail);
        }
        else
        {
            sink.Write(Time, Kind, Source, Target, Detail);
        }
    }

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Time} {Kind} {Source}{(Target is null ? "" : " -> " + Target)} {Detail}";
}

/// <summary>The description of a process at a requested time, or at the end of the run if that is null.</summary>
internal readonly record struct ProcessState(SimTime? At, string Node, string Process, string State);
