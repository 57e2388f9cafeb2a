using System.Collections.Frozen;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>
/// The requests of a workload's users, by which outages are measured. A request is one operation, or one run of a
/// scripted workload's function.
/// </summary>
/// <param name="Calls">The workload's operations.</param>
internal sealed record RequestLog(History Calls)
{
    // A worker process sends no tables with its result, because they can be built again.
    [NonSerialized]
    private RequestTable? _callTable;

    [NonSerialized]
    private RequestTable? _runTable;

    /// <summary>The region of each process of <see cref="Calls"/>.</summary>
    public IReadOnlyList<string> RegionOfProcess { get; init; } = [];

    /// <summary>The calls that metrics count, which are all but the abandoned ones.</summary>
    public RequestTable CallTable => _callTable ?? ReadCalls(_ => { });

    /// <summary>The requests whose outcome is evidence, as in <see cref="Decided"/>.</summary>
    public RequestTable Table =>
        _runTable ?? (AreCalls ? CallTable : _runTable = new(Decided().Lend(), RegionOfClient));

    /// <summary>Whether each call is a request.</summary>
    public bool AreCalls => !IsOfJob && !CountsRuns;

    /// <summary>
    /// One operation for each run of the function, or null without a script. It completes with the run's last call,
    /// and its result is the number of nanoseconds for which the function went on after that.
    /// </summary>
    public History? Runs { get; init; }

    /// <summary>The region of each client. The process of a run is its client's number.</summary>
    public IReadOnlyList<string> RegionOfClient { get; init; } = [];

    /// <summary>When each failed call began that a run repeated for longer than the timeout until it worked.</summary>
    public IReadOnlyList<SimTime> Stalls { get; init; } = [];

    /// <summary>The time at which <see cref="Runs"/> was read.</summary>
    public SimTime ReadAt { get; init; }

    /// <summary>Whether the workload is a one-off job, which has no requests.</summary>
    public bool IsOfJob { get; init; }

    /// <summary>The indexes of the calls that no metric counts, because their own client crashed.</summary>
    public IReadOnlySet<int> AbandonedCalls { get; init; } = FrozenSet<int>.Empty;

    /// <summary>The indexes of the runs that no metric counts, because their own client crashed.</summary>
    public IReadOnlySet<int> AbandonedRuns { get; init; } = FrozenSet<int>.Empty;

    /// <summary>Whether the requests are runs. If the function never ends, its calls count instead.</summary>
    public bool CountsRuns => !IsOfJob && Runs?.Lend().Any(run => run.Completed is not null) == true;

    /// <summary>What reports call one of <see cref="Calls"/>.</summary>
    public string Noun => Runs is null ? "request" : "call";

    /// <summary>Builds the <see cref="CallTable"/>, and lends every call to an observer in the same pass.</summary>
    public RequestTable ReadCalls(Action<Operation> observe)
    {
        IEnumerable<Operation> Counted()
        {
            foreach (Operation call in Calls.Lend())
            {
                observe(call);
                if (call.Completed is not null || !AbandonedCalls.Contains(call.Index))
                {
                    yield return call;
                }
            }
        }

        return _callTable = new(Counted(), RegionOfProcess);
    }

    /// <summary>Returns the requests whose outcome is evidence.</summary>
    /// <param name="repairs">The times, in order, at which an experiment cut a longer failure short.</param>
    public History Decided(params SimTime[] repairs) =>
        IsOfJob ? new History(Calls.Name, [])
        : CountsRuns ? repairs.Append(ReadAt).Aggregate(Without(Runs!, AbandonedRuns), Interrupt)
        : Without(Calls, AbandonedCalls);

    /// <summary>
    /// Returns the decided requests, and a failed one for each of the <see cref="Stalls"/>. A user who waits for the
    /// end of an outage sees no error, but the system has not recovered.
    /// </summary>
    public RequestTable ForRecovery()
    {
        if (Stalls.Count == 0 || !CountsRuns)
        {
            return Table;
        }

        Operation failed = Runs!.Operations[0] with { Outcome = Outcome.Lost, Error = null };
        IEnumerable<Operation> stalls = Stalls.Select(time =>
            failed with
            {
                Invoked = time,
                Completed = time,
            }
        );
        return new(Decided().Operations.Concat(stalls).OrderBy(one => one.Invoked), RegionOfClient);
    }

    /// <summary>Counts the decided requests that started from a time on.</summary>
    public RequestCounts CountFrom(SimTime start) => Count(Table.In(start, SimTime.MaxValue));

    /// <summary>Counts some of the decided requests by their outcome.</summary>
    public RequestCounts Count(RequestSelection requests)
    {
        RequestTally all = requests.Count();
        int refused = CountsRuns ? requests.Where(kind => kind.Has(RequestTraits.Declined)).Count().Sent : 0;
        return new(all.Sent, all.Failed - refused, refused);
    }

    /// <summary>Returns the start of a fault, or of the first run that was then in progress and failed.</summary>
    public SimTime OnsetOf(SimTime fault) =>
        Runs?.Lend()
            .TakeWhile(run => run.Invoked < fault)
            .FirstOrDefault(run => !run.IsAnswered && run.Completed > fault)
            ?.Invoked
        ?? fault;

    /// <summary>Returns when the function of a run ended, or null if it did not.</summary>
    public static SimTime? EndOfRun(Operation run) =>
        run.Completed is { } completed ? completed + new SimDuration(run.Result.AsNumber) : null;

    private static History Without(History all, IReadOnlySet<int> indexes) =>
        indexes.Count == 0
            ? all
            : new History(all.Name, [.. all.Operations.Where(one => !indexes.Contains(one.Index))]);

    private static History Interrupt(History runs, SimTime time) =>
        runs.Lend().Any(run => IsUndecidedAt(run, time))
            ? runs with
            {
                Operations = [.. WithCutOff(runs, time)],
            }
            : runs;

    /// <summary>
    /// A run has no timeout. If it is in progress at the cut-off, it has failed once it has taken twice as long as any
    /// earlier success, as a loop of retries does. A younger run may only be sleeping, so it is left out.
    /// </summary>
    private static IEnumerable<Operation> WithCutOff(History runs, SimTime time)
    {
        SimDuration? Longest(bool isSuccess) =>
            runs.Lend()
                .Where(run => run.IsAnswered == isSuccess && run.Completed < time)
                .Max(run => EndOfRun(run) - run.Invoked);
        SimDuration? limit = (Longest(isSuccess: true) ?? Longest(isSuccess: false)) * 2;
        return from run in runs.Operations
            where !IsUndecidedAt(run, time) || time - run.Invoked > limit
            select IsUndecidedAt(run, time) ? run with { Outcome = Outcome.Lost } : run;
    }

    private static bool IsUndecidedAt(Operation run, SimTime time) =>
        run.Invoked < time && (run.Completed is null || (run.IsAnswered && run.Completed >= time));
}
