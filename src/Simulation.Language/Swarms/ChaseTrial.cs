using Simulation.Kernel.Faults;
using Simulation.Kernel.Randomness;
using Simulation.Language.Yaml;

namespace Simulation.Language.Swarms;

/// <summary>
/// Draws a trial that leaves the system no time to repair itself. One fault, the chase, moves straight to each new
/// leader. Power failures, late messages and clock jumps are added independently. All times are in milliseconds.
/// </summary>
/// <param name="space">The available times and targets.</param>
/// <param name="timing">The fault period.</param>
/// <param name="kinds">The fault kinds that the trial may use.</param>
/// <param name="random">The trial's stream.</param>
internal sealed class ChaseTrial(SwarmSpace space, TimingDraw timing, FaultKind[] kinds, RandomStream random)
{
    private const string ChaseName = "chase";
    private const string PowerFailureName = "brief";

    /// <summary>The shortest fault period whose fractions are all at least a millisecond.</summary>
    private const int PeriodMin = 64;

    /// <summary>The most repetitions that a fault may have. It keeps a long run within the scenario's limit.</summary>
    private const int RepetitionsMax = 400_000;

    private static readonly FaultKind[] ChaseKinds = [Partition.Kind, Partition.Kind, Pause.Kind];

    private readonly List<YamlMap> _drawn = [];

    /// <summary>The signals that a chase can emit when it is healed.</summary>
    public static IReadOnlyList<string> EndSignals { get; } = [.. ChaseKinds.Select(EndSignalOf)];

    private long Period => timing.Period;

    /// <summary>The shortest duration and gap.</summary>
    private long Instant => 1 + (Period / RepetitionsMax);

    /// <summary>Returns the faults, which may be none.</summary>
    public List<YamlMap> Draw()
    {
        if (Period >= PeriodMin)
        {
            AddPowerFailures(AddChase());
            AddLateMessages();
            AddClockJumps();
        }

        return _drawn;
    }

    private static string IdOf(FaultKind kind, string name) => $"{SwarmExpansion.IdPrefix}{kind.Name}-{name}";

    private static string EndSignalOf(FaultKind chase) => FaultTrigger.Healed(IdOf(chase, ChaseName));

    /// <summary>Returns the kind of the added chase, or null if the trial cannot have one.</summary>
    private FaultKind? AddChase()
    {
        FaultKind[] allowed = Array.FindAll(ChaseKinds, kind => kinds.Contains(kind));
        if (!space.HasLeaders || allowed.Length == 0)
        {
            return null;
        }

        // In the longer gap, a resumed leader serves requests while its successor does.
        FaultKind kind = random.Pick(allowed);
        long gap = kind == Pause.Kind ? random.Pick([Instant, Period / 32]) : Instant;
        Add(
            kind,
            ChaseName,
            [.. Repeated(Period / 4, gap), new("ends-upon", FaultTrigger.NewLeader)],
            [new("roles", FaultTrigger.Role)]
        );
        return kind;
    }

    /// <summary>Adds crashes that erase memory, but are so short that the messages in flight still arrive.</summary>
    private void AddPowerFailures(FaultKind? chase)
    {
        // A real program takes far more time to start than a model, both simulated and on the CPU.
        long gapMin = space.Targets is { HasPrograms: true } ? Period / 8 : Instant;
        KeyValuePair<string, string>[] After(long gap) => Repeated(Instant, Math.Max(gap, gapMin));

        switch (random.NextBelow(8))
        {
            case < 4 when chase is not null:
                Add(
                    Crash.Kind,
                    PowerFailureName,
                    [.. After(Instant), new("upon", EndSignalOf(chase))],
                    [new("roles", "replica backup follower")]
                );
                break;
            case 4 when chase is not null:
                Add(
                    Crash.Kind,
                    PowerFailureName,
                    [.. After(Period / 16), new("upon", FaultTrigger.NewLeader)],
                    []
                );
                break;
            case < 3:
                Add(Crash.Kind, PowerFailureName, After(Period / random.Pick([16, 64])), []);
                break;
            case < 6:
                long gap = Math.Max(8, Period / random.Pick([256, 512, 1024]));
                Add(Crash.Kind, PowerFailureName, After(gap), [new("nodes", space.Victim)]);
                break;
        }
    }

    private void AddLateMessages()
    {
        switch (random.NextBelow(3))
        {
            case 0:
                string delay = random.Pick(["exponential(10ms)", "exponential(30ms)"]);
                Add(AddedLatency.Kind, "background", timing.KeysOfWholePeriod(), [new("add", delay)]);
                break;
            case 1:
                foreach ((string name, int part) in new[] { ("long", 16), ("medium", 32), ("short", 64) })
                {
                    Add(
                        Reorder.Kind,
                        name,
                        timing.KeysOfWholePeriod(),
                        [new("share", "5%"), new("gap", (Period / part) + "ms")]
                    );
                }

                break;
        }
    }

    private void AddClockJumps()
    {
        if (random.NextBelow(3) == 0)
        {
            string jump = random.Pick(["-", ""]) + (Period / 4) + "ms";
            Add(
                ClockJump.Kind,
                "background",
                Repeated(Period / 16, Instant),
                [new("by", jump), new("mode", "one")]
            );
        }
    }

    /// <summary>Returns the keys of a fault that repeats for as long as it fits into the fault period.</summary>
    private KeyValuePair<string, string>[] Repeated(long length, long gap) =>
        [
            new("at", space.StartMilliseconds + random.NextBelow(Period / 16) + "ms"),
            new("for", length + "ms"),
            new("every", length + gap + "ms"),
            new("until", space.StartMilliseconds + Period - length + "ms"),
        ];

    private void Add(
        FaultKind kind,
        string name,
        KeyValuePair<string, string>[] times,
        KeyValuePair<string, string>[] options
    )
    {
        if (kinds.Contains(kind))
        {
            _drawn.Add(
                space.ToMap([new("id", IdOf(kind, name)), .. times, new("inject", kind.Name), .. options])
            );
        }
    }
}
