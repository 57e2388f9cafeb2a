using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Simulation.Applications.Kinds;
using Simulation.Applications.Storage;
using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Kernel.Determinism;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;

namespace Simulation.Applications.Workers;

/// <summary>The main loop of a worker process, which serves one request at a time on the patched runtime.</summary>
internal sealed class WorkerServer
{
    /// <summary>The number of discarded runs after which the framework has finished its one-time setup.</summary>
    private const int WarmUpRuns = 2;

    /// <summary>The memory use at which a worker is replaced. It leaves room for one more run below 2 GB.</summary>
    private const long MemoryBytesMax = 1_200L << 20;

    private const int ProgressSteps = 50;

    private readonly KindCatalog _kinds;
    private readonly BinaryWriter _replies;
    private readonly HashSet<string> _warmSettings = new(StringComparer.Ordinal);
    private (long Id, LoadResult Loaded)? _scenario;
    private TraceJournal _journal = new(isWhole: false);
    private (CellRun Run, RunReply Reply)? _last;
    private int _runCount;

    private WorkerServer(KindCatalog kinds, BinaryWriter replies) => (_kinds, _replies) = (kinds, replies);

    /// <summary>Serves the requests on standard input. The process ends as soon as that stream is closed.</summary>
    /// <param name="kinds">Returns the catalogue. It is called after the hash seeds have been fixed.</param>
    public static void Serve(Func<KindCatalog> kinds)
    {
        DeterminismLayer.Install();

        // Ctrl+C reaches the whole process group, but the parent decides when a worker ends.
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal =>
            signal.Cancel = true
        );
        using var replies = new BinaryWriter(new BufferedStream(Console.OpenStandardOutput()));
        using BlockingCollection<WorkerMessage> requests = [];
        new Thread(() => ReadRequests(requests)) { IsBackground = true, Name = "requests" }.Start();
        var server = new WorkerServer(kinds(), replies);
        foreach (WorkerMessage request in requests.GetConsumingEnumerable())
        {
            MessageCodec.Write(replies, server.Handle(request));
        }
    }

    /// <summary>Reads on its own thread, so that even a blocked run cannot outlive the parent process.</summary>
    private static void ReadRequests(BlockingCollection<WorkerMessage> requests)
    {
        using var input = new BinaryReader(new BufferedStream(Console.OpenStandardInput()));
        try
        {
            while (true)
            {
                requests.Add(MessageCodec.Read(input));
            }
        }
        catch (IOException)
        {
            NodeFolders.DeleteCurrent();
            Process.GetCurrentProcess().Kill();
        }
    }

    private WorkerMessage Handle(WorkerMessage request)
    {
        try
        {
            return request switch
            {
                TraceRequest trace => _journal.Page(trace.Start),
                BlameRequest blame => TestBlame(blame),
                SelfTestRequest => SelfTest.Execute(),
                _ => Run((RunRequest)request),
            };
        }
        catch (Exception failure)
        {
            bool isOutOfMemory = failure.GetBaseException() is OutOfMemoryException;
            return new ErrorReply(
                failure.Message,
                failure.ToString(),
                isOutOfMemory ? WorkerErrorKind.OutOfMemory : WorkerErrorKind.Bug
            )
            {
                ScriptMistake = failure.GetBaseException() is ScriptException cause
                    ? (cause.Script, cause.Site, cause.Problem)
                    : null,
            };
        }
    }

    private WorkerMessage Run(RunRequest request)
    {
        if (_scenario?.Id != request.Scenario.Id)
        {
            _scenario = (request.Scenario.Id, request.Scenario.Load(_kinds));
        }

        LoadResult loaded = _scenario!.Value.Loaded;
        if (loaded.Problems.FirstOrDefault(one => one.Severity == ProblemSeverity.Error) is { } problem)
        {
            return new ErrorReply($"{problem.Where}: {problem.Message}", "", WorkerErrorKind.InvalidScenario);
        }

        ScenarioCell cell = loaded.Cells[request.CellIndex];
        cell = cell.Seed == request.Seed ? cell : cell.Under(request.Seed)!;
        int warmUps = request.SkipsWarmUp ? 0 : WarmUpsFor(cell);
        var warmUp = new RunRequest(request.Scenario, request.CellIndex, request.Seed);
        for (int index = 0; index < warmUps; index++)
        {
            if (Execute(cell, warmUp, index, warmUps + 1) is { IsAborted: true } aborted)
            {
                return aborted;
            }
        }

        return Execute(cell, request, warmUps, warmUps + 1) with
        {
            IsFirstRun = ++_runCount == 1,
            NeedsRecycling = IsLowOnMemory(),
        };
    }

    private RunReply TestBlame(BlameRequest request)
    {
        (CellRun run, RunReply reply) = _last!.Value;
        reply = run.TestBlame(reply, request.Scope);
        return reply with { NeedsRecycling = reply.NeedsRecycling || IsLowOnMemory() };
    }

    /// <summary>Returns the number of warm-up runs. New settings may reach code that is not yet set up.</summary>
    private int WarmUpsFor(ScenarioCell cell)
    {
        DotnetOptions[] applications =
        [
            .. cell.Components.Select(one => one.Options).OfType<DotnetOptions>(),
        ];
        int newPrograms = cell.Programs.Count(program => _warmSettings.Add(program.Path));
        int newSettings = applications.Count(one =>
            _warmSettings.Add($"{one.App} {string.Join(' ', one.Args)} {string.Join(' ', one.Env)}")
        );
        return newPrograms > 0 ? WarmUpRuns : Math.Min(newSettings, 1);
    }

    private RunReply Execute(ScenarioCell cell, RunRequest request, int runIndex, int runCount)
    {
        var run = new CellRun(cell, request);
        (_journal, _last) = (run.Journal, null);
        int reported = 0;
        RunReply reply = run.Execute(fraction =>
        {
            if ((int)(fraction * ProgressSteps) > reported)
            {
                reported = (int)(fraction * ProgressSteps);
                MessageCodec.Write(_replies, new ProgressReply((runIndex + fraction) / runCount));
            }
        });
        _last = (run, reply);
        return reply;
    }

    private static bool IsLowOnMemory() =>
        Environment.WorkingSet
        > Math.Min(MemoryBytesMax, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes * 2 / 3);
}
