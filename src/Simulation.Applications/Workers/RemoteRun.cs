using Simulation.Components;
using Simulation.Kernel.Tracing;
using Simulation.Results.Running;
using Simulation.Runtime;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Applications.Workers;

/// <summary>Runs a cell with applications in a worker, and checks in a second worker that the run repeats.</summary>
/// <param name="pool">The source of the workers.</param>
/// <param name="cell">The cell, as this process has loaded it.</param>
/// <param name="request">The request that makes a worker run the same cell.</param>
internal sealed class RemoteRun(WorkerPool pool, ScenarioCell cell, RunRequest request)
{
    /// <summary>One of this many passing seeds is repeated, starting with seed 1.</summary>
    private const ulong SampleInterval = 20;

    /// <summary>The number of further comparisons that must agree before a difference is put down to warm-up.</summary>
    private const int Confirmations = 2;

    /// <inheritdoc cref="RunOptions.Progress"/>
    public Action<double>? Progress { get; init; }

    /// <inheritdoc cref="RunOptions.IsCancelled"/>
    public Func<bool>? IsCancelled { get; init; }

    /// <summary>Receives every trace record after the run. May be null.</summary>
    public ITraceSink? Sink { get; init; }

    /// <summary>The maximum number of records that <see cref="Sink"/> receives.</summary>
    public int SinkRecordsMax { get; init; } = int.MaxValue;

    /// <summary>Whether to repeat the run if it fails or its seed is in the sample.</summary>
    public bool ChecksRepeat { get; init; } = true;

    /// <inheritdoc cref="RunOptions.Blame"/>
    public BlameScope Blame { get; init; }

    /// <summary>Returns the runtime on which a cell's applications can run.</summary>
    private static RuntimeNeeds NeedsOf(ScenarioCell cell) =>
        RuntimeNeeds.Of(cell.Programs.Select(program => program.Path));

    /// <summary>Starts the worker that the run will use, and returns its process id.</summary>
    public int StartWorker() => pool.Use(NeedsOf(cell), worker => worker.Id);

    /// <summary>Executes the run. Returns null if it is cancelled.</summary>
    /// <exception cref="WorkerException">The run threw an exception.</exception>
    public RunReply? Execute()
    {
        RuntimeNeeds needs = NeedsOf(cell);
        try
        {
            return pool.Use(needs, worker =>
            {
                RunReply reply = RunOn(worker, Progress);
                reply = NeedsRepeat(reply) ? pool.Use(needs, other => Repeat(worker, reply, other)) : reply;
                foreach (
                    TraceRecord record in Sink is null || reply.IsAborted
                        ? []
                        : TraceOf(worker).Take(SinkRecordsMax)
                )
                {
                    record.WriteTo(Sink!);
                }

                return NeedsBlame(reply) ? TestBlame(worker, reply) : reply;
            });
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    private bool NeedsBlame(RunReply reply) =>
        Blame != BlameScope.None
        && cell.Isolation != Isolation.Machine
        && reply is { IsAborted: false, Result: { Offences.Count: 0, Faults.Count: > 0 } }
        && (Blame == BlameScope.All || FailureSignature.Of(reply.Result) is not null);

    /// <summary>Tests the blame of the worker's last run. It stays untested if a repeat ends the worker.</summary>
    private RunReply TestBlame(WorkerProcess worker, RunReply reply)
    {
        WorkerMessage? answer = worker.Call(new BlameRequest(Blame), progress: null, IsCancelled);
        worker.IsReusable &= answer is RunReply { NeedsRecycling: false };
        return answer switch
        {
            RunReply tested => reply with { Result = tested.Result },
            ErrorReply { Kind: WorkerErrorKind.Bug } error => throw new WorkerException(error),
            _ => reply,
        };
    }

    private bool NeedsRepeat(RunReply reply) =>
        ChecksRepeat
        && request.Until is null
        && !reply.IsAborted
        && (request.Seed % SampleInterval == 1 || FailureSignature.Of(reply.Result) is not null);

    /// <summary>
    /// Repeats a run in another worker. The framework sets itself up when a code path is first used, which changes
    /// that one run. If the workers have different histories, a difference therefore counts only if it occurs again.
    /// </summary>
    private RunReply Repeat(WorkerProcess worker, RunReply reply, WorkerProcess other)
    {
        RunReply repeated = RunOn(other, progress: null);
        bool isSame = IsSame(reply, repeated);
        if (!isSame && !(reply.IsFirstRun && repeated.IsFirstRun) && !repeated.IsAborted)
        {
            int round = 0;
            do
            {
                (reply, repeated) = (RunOn(worker, progress: null), RunOn(other, progress: null));
                isSame = IsSame(reply, repeated);
            } while (isSame && !reply.IsAborted && ++round < Confirmations);
        }

        if (reply.IsAborted || repeated.IsAborted)
        {
            return reply.IsAborted ? reply : repeated;
        }

        return isSame
            ? reply
            : reply with
            {
                Result = reply.Result with
                {
                    Offences =
                    [
                        .. reply.Result.Offences,
                        $"seed {request.Seed} gave a different run in a second process. "
                            + WithAdvice(FirstDifference(worker, other)),
                    ],
                },
            };
    }

    private static string WithAdvice(string difference) =>
        difference
        + (
            !OperatingSystem.IsLinux() && difference.Contains("bytes of TLS", StringComparison.Ordinal)
                ? " Use RSA certificates, because the length of an ECDSA signature repeats only on Linux."
                : " Check whether an application uses files outside its node's folder, native code or thread ids."
        );

    private static bool IsSame(RunReply one, RunReply other) =>
        one.Result.Fingerprint == other.Result.Fingerprint
        && FailureSignature.Of(one.Result) == FailureSignature.Of(other.Result);

    private static string FirstDifference(WorkerProcess worker, WorkerProcess other)
    {
        using IEnumerator<TraceRecord> first = TraceOf(worker).GetEnumerator();
        using IEnumerator<TraceRecord> second = TraceOf(other).GetEnumerator();
        for (int number = 1; ; number++)
        {
            TraceRecord? one = first.MoveNext() ? first.Current : null;
            TraceRecord? another = second.MoveNext() ? second.Current : null;
            if (number > TraceJournal.RecordsMax || (one ?? another) is null)
            {
                return $"The first {number - 1} trace records are the same.";
            }

            if (one?.Fingerprint != another?.Fingerprint)
            {
                return $"The first difference is trace record {number}: [{one?.ToString() ?? "end of the run"}] "
                    + $"became [{another?.ToString() ?? "end of the run"}].";
            }
        }
    }

    private RunReply RunOn(WorkerProcess worker, Action<double>? progress)
    {
        WorkerMessage? answer = worker.Call(
            request with
            {
                KeepsWholeTrace = Sink is not null && SinkRecordsMax > TraceJournal.RecordsMax,
            },
            progress,
            IsCancelled
        );
        worker.IsReusable &= answer is RunReply { IsAborted: false, NeedsRecycling: false };
        return answer switch
        {
            RunReply reply => reply,
            ErrorReply error => throw new WorkerException(error),
            _ => CellRun.Aborted(cell, worker.DescribeExit()),
        };
    }

    private static IEnumerable<TraceRecord> TraceOf(WorkerProcess worker)
    {
        int start = 0;
        while (true)
        {
            IReadOnlyList<TraceRecord> page = worker.Call(
                new TraceRequest(start),
                progress: null,
                isCancelled: null
            ) switch
            {
                TraceReply reply => reply.Records,
                ErrorReply error => throw new WorkerException(error),
                _ => throw new IOException(worker.DescribeExit()),
            };
            if (page.Count == 0)
            {
                yield break;
            }

            start += page.Count;
            foreach (TraceRecord record in page)
            {
                yield return record;
            }
        }
    }
}
