using System.Globalization;
using System.Runtime.ExceptionServices;
using Simulation.Applications.Servers;
using Simulation.Applications.Workers;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Results.Running;

namespace Simlab.Testing.Host;

/// <summary>Runs all seeds of one test, and checks that they repeat.</summary>
internal sealed class TestRun(HostRequest request, TrialRunner runner)
{
    public const string SeedVariable = "SIMLAB_SEED";

    /// <summary>The number of failing trials that are repeated in a second process.</summary>
    private const int FailuresRepeated = 5;

    /// <summary>One of this many passing seeds is repeated, starting with seed 1.</summary>
    private const ulong SampleInterval = 20;

    private readonly Lock _lock = new();
    private readonly SortedDictionary<int, (Trial Trial, RunReply? Failure)> _results = [];
    private readonly TestCoverage _coverage = new(hasBody: request.Text is not null);
    private string? _text = request.Text;
    private int _failureCount;
    private bool _isStopped;
    private ExceptionDispatchInfo? _error;

    /// <summary>Runs the test. Returns the explanation of its failure, or null if it passed.</summary>
    /// <exception cref="InvalidTestException">The test cannot run.</exception>
    public string? Execute()
    {
        ulong? onlySeed = ReadSeedVariable();
        _text = request.Text is null ? null : Discover();
        IEnumerable<ulong?> seeds =
            onlySeed is null && request.Seeds is { } count
                ? Enumerable.Range(1, count).Select(seed => (ulong?)seed)
                : [onlySeed];
        IReadOnlyList<Trial> first = Load(seeds.First());
        if (
            first.Select(trial => ServerChecks.FindProblem(trial.Cell)).OfType<string>().FirstOrDefault() is
            { } problem
        )
        {
            throw new InvalidTestException(problem);
        }

        bool usesWorkers = first.All(trial => trial.Cell.HasPrograms);
        int jobs = usesWorkers && !DebugSession.IsRequested ? TrialRunner.WorkersMax : 1;
        ForEach(seeds.SelectMany(Load).Index(), jobs, Run);

        // Each repeat occupies two of the workers that are already warm.
        _isStopped = false;
        ForEach(TrialsToRepeat(), Math.Max(1, jobs / 2), Repeat);
        List<(Trial, RunReply)> failures =
        [
            .. from result in _results.Values
            where result.Failure is not null
            select (result.Trial, result.Failure),
        ];
        if (failures.Count > 0)
        {
            int planned = seeds.Count() * Load(seeds.First()).Count;
            return new FailureReport(request, runner).Write(failures, _results.Count, planned);
        }

        foreach (string warning in _coverage.Warnings)
        {
            Warn(warning);
        }

        if (onlySeed is not null)
        {
            Warn($"{SeedVariable} is set, so this test ran only seed {onlySeed}. Unset it to run all seeds.");
        }
        else
        {
            foreach (string line in _coverage.Summary)
            {
                Console.Error.WriteLine("simlab: coverage: " + line);
            }
        }

        return _coverage.FindGap(isOneSeed: onlySeed is not null);
    }

    /// <summary>Returns whether a trial passed. <see cref="TestCoverage"/> checks the evidence of all trials.</summary>
    private static bool HasPassed(RunReply reply) =>
        Verdicts.Exit([EvidenceRule.WithEvidenceAssumed(reply.Result)]) == ExitCode.Held;

    private static void Warn(string message) => Console.Error.WriteLine("simlab: warning: " + message);

    private static ulong? ReadSeedVariable()
    {
        string? text = Environment.GetEnvironmentVariable(SeedVariable);
        if (string.IsNullOrEmpty(text))
        {
            return DebugSession.IsRequested
                ? throw new InvalidTestException(
                    $"{DebugSession.Variable} needs a seed. Set {SeedVariable} too."
                )
                : null;
        }

        return long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long seed)
            ? (ulong)seed
            : throw new InvalidTestException($"{SeedVariable} is '{text}'. Set it to one seed, such as 6.");
    }

    private IReadOnlyList<Trial> Load(ulong? seed) => Trial.Load(request.File, _text, seed, request.Sets);

    /// <summary>Runs the body alone until it first waits, and returns the scenario that it has declared.</summary>
    private string Discover()
    {
        Trial alone = Load(seed: 1)[0];
        SimTime until = SimTime.Zero + BodyProtocol.StartSeconds.Seconds + 1.Milliseconds;
        RunReply reply = runner.Run(
            alone with
            {
                Request = alone.Request with { Until = until, SkipsWarmUp = true },
            }
        );
        CheckUsage(reply);
        return (reply.IsAborted ? null : reply.TestFiles!.GetValueOrDefault(BodyProtocol.Scenario))
            ?? throw new InvalidTestException(
                "The test body could not start, or did not reach its first await. "
                    + (
                        reply.TestFiles?.GetValueOrDefault(BodyProtocol.Threw)
                        ?? reply.Result.Expectations[0].Because
                    )
            );
    }

    private static void CheckUsage(RunReply reply)
    {
        if (reply.TestFiles?.GetValueOrDefault(BodyProtocol.Invalid) is { } mistake)
        {
            throw new InvalidTestException(mistake);
        }
    }

    private void Run((int Index, Trial Trial) item)
    {
        RunReply reply = runner.Run(item.Trial);
        CheckUsage(reply);
        bool hasPassed = HasPassed(reply);
        if (
            !reply.IsAborted
            && reply.TestFiles?.GetValueOrDefault(BodyProtocol.Scenario) is { } text
            && text != _text
        )
        {
            throw new InvalidTestException(
                $"The test body declared other nodes or faults for {item.Trial.Label} than in its first run. "
                    + "Declare them before the first await, and use lab.Faults.Swarm instead of random numbers."
            );
        }

        lock (_lock)
        {
            _coverage.Add(item.Index, item.Trial.Cell, reply);

            // The other seeds would probably also run to a limit, which takes long.
            _isStopped |= FailureReport.IsUnfinished(reply);

            // Only the first failures can be reported, so later ones drop their logs and histories.
            bool isLate = !hasPassed && ++_failureCount > FailuresRepeated + TrialRunner.WorkersMax;
            RunReply kept = isLate
                ? new(reply.Result with { Applications = null, Workloads = [] }, [])
                : reply;
            _results[item.Index] = (item.Trial, hasPassed ? null : kept);
        }
    }

    private int[] TrialsToRepeat() =>
        DebugSession.IsRequested
            ? []
            :
            [
                .. _results
                    .Where(one => one.Value.Failure is not null)
                    .Take(FailuresRepeated)
                    .Where(one => !FailureReport.IsUnfinished(one.Value.Failure!))
                    .Concat(
                        _results.Where(one =>
                            one.Value.Failure is null && one.Value.Trial.Cell.Seed % SampleInterval == 1
                        )
                    )
                    .Where(one => one.Value.Trial.Cell.HasPrograms)
                    .Select(one => one.Key),
            ];

    private void Repeat(int index)
    {
        (Trial trial, RunReply? failure) = Locked(() => _results[index]);
        RunReply reply = runner.Run(
            trial with
            {
                Request = trial.Request with { NamesObserved = true },
            },
            checksRepeat: true
        );
        if (!HasPassed(reply))
        {
            failure = reply;
        }
        else if (failure is not null)
        {
            string difference =
                $"{trial.Label} passed when it ran again. Check whether the test uses files, "
                + "native code or static fields of a package.";
            failure = failure with { Result = failure.Result with { Offences = [difference] } };
        }

        Locked(() => _results[index] = (trial, failure));
    }

    /// <summary>Handles items in order on dedicated threads, because the simulator owns the thread pool.</summary>
    private void ForEach<T>(IEnumerable<T> items, int jobs, Action<T> handle)
    {
        using IEnumerator<T> next = items.GetEnumerator();
        void Work()
        {
            try
            {
                while (
                    Locked(() => !_isStopped && next.MoveNext() ? [next.Current] : Array.Empty<T>())
                        is [var item]
                )
                {
                    handle(item);
                }
            }
            catch (Exception failure)
            {
                Locked(() => (_error, _isStopped) = (_error ?? ExceptionDispatchInfo.Capture(failure), true));
            }
        }

        List<Thread> others = [.. Enumerable.Range(1, jobs - 1).Select(_ => new Thread(Work))];
        others.ForEach(thread => thread.Start());
        Work();
        others.ForEach(thread => thread.Join());
        _error?.Throw();
    }

    private T Locked<T>(Func<T> action)
    {
        lock (_lock)
        {
            return action();
        }
    }
}
