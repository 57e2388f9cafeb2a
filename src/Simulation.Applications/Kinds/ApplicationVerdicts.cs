using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Kinds;

/// <summary>Checks that an application of a finished run started, did not crash and met its invariants.</summary>
/// <param name="waitingThreads">A line for each thread that was blocked when the run stopped.</param>
internal sealed class ApplicationVerdicts(
    DotnetComponent component,
    ScenarioCell cell,
    IReadOnlyList<string> waitingThreads
)
{
    private const int LogLinesShown = 3;
    private const int ThreadsShown = 4;

    private ApplicationHost Host => component.Run.Host;

    private DotnetOptions Options => component.Options;

    /// <summary>Returns the failure that a deadlock is.</summary>
    public static ExpectationOutcome Of(Deadlock deadlock) =>
        new(
            $"{deadlock.Process.Split('@')[0]} does not deadlock",
            "",
            0,
            IsWarning: false,
            Judgement.Failed,
            "deadlock",
            $"At {deadlock.Time}, threads of {deadlock.Process} began to wait for each other.\n"
                + string.Join('\n', deadlock.Waits),
            deadlock.Time
        )
        {
            IsOfComponent = true,
        };

    /// <summary>Returns the verdicts, with the most basic failure first.</summary>
    public IEnumerable<ExpectationOutcome> All(RunResult run)
    {
        if (!Options.MayCrash)
        {
            yield return CheckCrashes();
        }

        // A crash that fails the run already explains why nothing listened.
        if (
            Options.ListenPort is { } port
            && (Options.MayCrash || !component.Exits.Exists(FailsRun))
            && !component.Instances.Any(one => Host.HasListened(one.Node, port))
        )
        {
            yield return NeverListened(port);
        }

        if (Options.MustFinish)
        {
            yield return CheckFinished();
        }

        foreach ((string name, RealRequestOptions page) in Options.Endpoints)
        {
            if (component.RequestErrors.GetValueOrDefault(page) is { } error)
            {
                yield return NeverServed(name, page, error);
            }
        }

        foreach (InvariantMonitor invariant in component.Invariants)
        {
            // A request that fails still tests an invariant on the log.
            ExpectationOutcome outcome = Check(invariant);
            yield return outcome.Judgement == Judgement.Held && invariant.Options.Get is not null
                ? StartUpTraffic.Weigh(outcome, run)
                : outcome;
        }

        if (Options.SinglePlaces.FirstOrDefault(place => !Host.ReachedPlaces.Contains(place)) is { } missed)
        {
            yield return Held($"{component.Name} reaches {missed}", "thread-switches") with
            {
                Judgement = Judgement.Unknown,
                Because =
                    $"No thread synchronized at {missed}. If the code has changed, remove 'thread-switches'.",
            };
        }

        if (component.Rollout?.Pending is { } pending)
        {
            yield return WarnOfRollout(pending);
        }

        Instance[] idle = [.. component.Instances.Where(instance => !instance.HasReceivedRequest)];
        if (idle.Length > 0 && idle.Length < component.Instances.Count)
        {
            yield return WarnOfIdle(idle);
        }
    }

    private ExpectationOutcome CheckCrashes()
    {
        ExpectationOutcome held = Held($"{component.Name} does not crash", "app");
        if (component.Exits.Find(FailsRun) is not { } crash)
        {
            return component.Instances.Any(instance => instance.HasStarted)
                ? held
                : held with
                {
                    Judgement = Judgement.Unknown,
                    Because = $"{component.Name} never started.",
                };
        }

        bool isUnsupported = Host.UnsupportedApis.Any(api =>
            crash.UnhandledException?.Contains(api, StringComparison.Ordinal) == true
        );
        return held with
        {
            Judgement = isUnsupported ? Judgement.Unknown : Judgement.Failed,
            Was = crash.UnhandledException is null ? $"exit code {crash.ExitCode}" : "unhandled exception",
            Because = Describe(crash),
            At = crash.Time,
        };
    }

    private string Describe(ApplicationExit crash) =>
        crash.UnhandledException is { } exception
            ? $"At {crash.Time}, {crash.Process} ended with {exception.Split('\n')[0].TrimEnd()}"
            : $"At {crash.Time}, {crash.Process} exited with code {crash.ExitCode}."
                + (Options.MayCrash ? "" : " If that is expected, set 'may-crash'.")
                + LastLines(crash.Process, crash.Time);

    private bool FailsRun(ApplicationExit exit) =>
        IsCrash(exit) && exit.Time >= SimTime.Zero + Options.StartPeriod;

    private static bool IsCrash(ApplicationExit exit) =>
        exit.UnhandledException is not null || (exit.ExitCode != 0 && !exit.WasTerminated);

    private ExpectationOutcome NeverListened(int port)
    {
        // An instance may have had no chance to listen.
        Instance? undisturbed = component.Instances.FirstOrDefault(one =>
            one.HasStarted && one.Node.Outages.Count == 0
        );
        bool isExcused = undisturbed is null || Host.UnsupportedApis.Count > 0;
        return Held($"{component.Name} listens on port {port}", "port") with
        {
            Judgement = isExcused ? Judgement.Unknown : Judgement.Failed,
            Was = "never",
            Because = WhyNotListening(port, undisturbed ?? component.Instances[0]),
        };
    }

    private ExpectationOutcome NeverServed(string name, RealRequestOptions page, string error) =>
        Held($"{component.Name} serves {page.Line.Method} {page.Line.Path}", "endpoints", name) with
        {
            Judgement = Judgement.Unknown,
            Was = "never",
            Because = $"No request succeeded. The last error was: {error}.",
        };

    private string WhyNotListening(int port, Instance example)
    {
        int[] others =
        [
            .. component
                .Instances.SelectMany(one => Host.Network.PortsOf(one.Node).ListenedPorts)
                .Distinct()
                .Order(),
        ];
        string missing = $"No instance listened on port {port}";
        string advice =
            others.Length == 0
                ? $"{missing} or on any other port."
                : $"{missing}. The nodes listened on {(others.Length == 1 ? "port" : "ports")} "
                    + $"{string.Join(", ", others)}. Set 'port' to the port that the application serves.";
        return component.Exits.Find(IsCrash) is { } crash
            ? Describe(crash) + (others.Length == 0 ? "" : "\n" + advice)
            : advice + (others.Length == 0 ? LastLines(example.Address.Name, SimTime.MaxValue) : "");
    }

    private ExpectationOutcome WarnOfRollout(Instance pending) =>
        Held($"the rollout of {component.Name} finishes", DotnetComponent.RolloutKey) with
        {
            IsWarning = true,
            Judgement = Judgement.Failed,
            Was = "never",
            Because =
                $"The new version was not ready on {pending.Node.Name} when the run ended. To fail the run in "
                + $"this case, add {DotnetComponent.RolloutFinished} to 'reached'.",
        };

    private ExpectationOutcome WarnOfIdle(Instance[] idle) =>
        Held($"every instance of {component.Name} receives requests", "app") with
        {
            IsWarning = true,
            Judgement = Judgement.Failed,
            Was = $"{component.Instances.Count - idle.Length} of {component.Instances.Count}",
            Because =
                $"No request reached {string.Join(", ", idle.Select(one => one.Address.Name))}, so the run can "
                + "miss wrong responses there. Each client uses one instance. Remove 'clients' from the "
                + "workload, or set at least one client for each instance in a region.",
        };

    private ExpectationOutcome CheckFinished()
    {
        ExpectationOutcome held = Held($"{component.Name} finishes", "must-finish");
        return component.Instances.FirstOrDefault(instance => !instance.HasFinished) is { } unfinished
            ? held with
            {
                Judgement = unfinished.HasStarted ? Judgement.Failed : Judgement.Unknown,
                Was = "never",
                Because =
                    $"{unfinished.Address.Name} had not exited with code 0 when the run ended."
                    + LastLines(unfinished.Address.Name, SimTime.MaxValue)
                    + string.Concat(
                        waitingThreads
                            .Where(line =>
                                line.StartsWith(unfinished.Address.Name + ":", StringComparison.Ordinal)
                            )
                            .Take(ThreadsShown)
                            .Select(line => "\n" + line)
                    ),
            }
            : held;
    }

    private ExpectationOutcome Check(InvariantMonitor invariant)
    {
        ExpectationOutcome held = Held($"{component.Name}: {invariant.Name}", "invariants", invariant.Name);
        if (invariant.Violation is (SimTime at, string was, string because))
        {
            return held with { Judgement = Judgement.Failed, Was = was, Because = because, At = at };
        }

        return invariant.UnknownBecause is { } reason
            ? held with
            {
                Judgement = Judgement.Unknown,
                Because = reason,
            }
            : held;
    }

    private string LastLines(string process, SimTime until)
    {
        string[] lines =
        [
            .. Host
                .Log.Where(line => line.Process == process && line.Time <= until && !line.IsNote)
                .Where(line => !ApplicationLogLine.IsStackFrame(line.Text))
                .TakeLast(LogLinesShown)
                .Select(line => InvariantMonitor.Excerpt(line.Text.Trim())),
        ];
        return lines.Length == 0 ? " It logged nothing." : " It last logged: " + string.Join(" | ", lines);
    }

    private ExpectationOutcome Held(string claim, params string[] keys) =>
        HeldAt(cell, claim, [component.Name, .. keys]);

    /// <summary>Returns a passed check at the line of the innermost key of a component that the scenario has.</summary>
    public static ExpectationOutcome HeldAt(ScenarioCell cell, string claim, string[] keys)
    {
        YamlNode? node = cell.Written;
        int line = 0;
        foreach (string key in (string[])["components", .. keys])
        {
            YamlEntry? entry = (node as YamlMap)?.EntryOf(key);
            (node, line) = (entry?.Value, entry?.Key.Span.Line ?? line);
        }

        return new ExpectationOutcome(
            claim,
            cell.File,
            line,
            IsWarning: false,
            Judgement.Held,
            "",
            "",
            At: null
        )
        {
            IsOfComponent = true,
        };
    }
}
