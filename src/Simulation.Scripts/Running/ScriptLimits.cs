using System.Diagnostics;
using System.Text.RegularExpressions;
using Jint;
using Jint.Runtime;
using Simulation.Kernel.Time;

namespace Simulation.Scripts.Running;

/// <summary>Ends a script that would otherwise hang the simulation or exhaust the process.</summary>
internal sealed class ScriptLimits(Func<string, Exception> stop) : Constraint
{
    /// <summary>The maximum length of an array, and of a string that one call builds.</summary>
    public const int LengthMax = 10_000_000;

    public const int RecursionMax = 200;
    public const int BigIntBitsMax = 16_384;

    /// <summary>The number of statements that a call, a sleep or a log line counts as.</summary>
    public const int CallCost = 20;

    public const string TooDeep =
        "calls or values are nested too deeply (the limit is 200 recursive calls): end the recursion, or use a loop";

    private const int StatementsMax = 5_000_000;
    private const int AllocatedMegabytesMax = 512;
    private const int BusySecondsMax = 20;
    private const int StatementsPerSample = 64;
    private const int StatementsBeforeDeadline = 2_000;
    private const string EndTheLoop =
        "while no simulated time passed: end the loop, or add 'await sleep(1)' to it";

    private SimTime _instant;
    private int _statements;
    private int _nextSample = StatementsBeforeDeadline;

    /// <summary>The CPU time at which this instant's code must end, and the thread whose time that is.</summary>
    private (int Thread, TimeSpan CpuTime)? _deadline;

    public static TimeSpan RegexTimeout => TimeSpan.FromSeconds(2);

    /// <summary>Describes an exception that script code caused, or returns null for a bug in simlab.</summary>
    public static string? Explain(Exception failure) =>
        failure switch
        {
            RecursionDepthOverflowException or InsufficientExecutionStackException => TooDeep,
            RegexMatchTimeoutException =>
                "a regular expression took too long: avoid nested repetition such as (a+)+",
            TimeoutException => $"the script used {BusySecondsMax} s of CPU time {EndTheLoop}",
            MemoryLimitExceededException or OutOfMemoryException =>
                $"the script needs too much memory (the limits are {LengthMax:N0} items in an array, and "
                    + $"{AllocatedMegabytesMax} MB of allocations without waiting): use smaller values",
            _ when IsFromEngine(failure) =>
                $"the script engine cannot run this ({failure.Message}): use smaller values or simpler code",
            _ => null,
        };

    public void ApplyTo(Options options)
    {
        options.Constraint(this).LimitRecursion(RecursionMax).LimitMemory(AllocatedMegabytesMax * 1_000_000L);
        options.Constraints.StackOverflowGuard = true;
        options.Constraints.MaxArraySize = LengthMax;
    }

    /// <summary>Renews the budget if simulated time has passed.</summary>
    public void AdvanceTo(SimTime now)
    {
        if (now != _instant)
        {
            (_instant, _statements, _nextSample, _deadline) = (now, 0, StatementsBeforeDeadline, null);
        }
    }

    public void Charge(int statements)
    {
        _statements += statements;
        if (_statements >= _nextSample)
        {
            // A call or await has a more useful position than the statement with which a function resumes.
            Sample(statements == 1 ? StatementsMax + 1_000 : StatementsMax);
        }
    }

    public override void Check() => Charge(1);

    public override void Reset() { }

    private static bool IsFromEngine(Exception failure) =>
        new StackTrace(failure)
            .GetFrames()
            .Select(frame => frame.GetMethod()?.DeclaringType?.Namespace?.Split('.')[0])
            .FirstOrDefault(name => name is not (null or "System"))
            is "Jint"
                or "Acornima";

    private void Sample(int limit)
    {
        _nextSample = Math.Min(_statements + StatementsPerSample, StatementsMax);
        if (_statements > limit)
        {
            throw stop($"the script ran {StatementsMax:N0} statements {EndTheLoop}");
        }

        // One statement can search millions of items, so a long computation also has a limit on its CPU time.
        (int thread, TimeSpan now) = (Environment.CurrentManagedThreadId, ThreadCpuClock.Now);
        if (_deadline is not { } deadline || deadline.Thread != thread)
        {
            _deadline = (thread, now + TimeSpan.FromSeconds(BusySecondsMax));
        }
        else if (now > deadline.CpuTime)
        {
            throw new TimeoutException();
        }
    }
}
