using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Language.Yaml;

namespace Simulation.Language.Swarms;

/// <summary>
/// The base of the draw. A trial repeats a few fault kinds many times. Some faults wait for a trigger or coincide
/// with another fault, and some target a role, the node of their trigger, or the same node as all others.
/// </summary>
/// <param name="space">The available fault kinds, times and targets.</param>
internal abstract class FocusedDraw(SwarmSpace space)
{
    private const string ModeKey = "mode";
    private const string NodesKey = "nodes";
    private const string RolesKey = "roles";

    /// <summary>The weight of a kind that exists for one of the scenario's components.</summary>
    private const int ComponentWeight = 10;

    /// <summary>The weight from which a kind can have several entries in one trial.</summary>
    private const int OverlappingWeightMin = 10;

    private const int EntriesMax = 3;

    /// <summary>The number of kinds in a trial. Each value is equally likely.</summary>
    private static readonly int[] KindCounts = [1, 2, 2, 3, 3, 3, 4, 4, 5, 6];

    /// <summary>The percentage of a trial's faults that coincide with the previous one.</summary>
    private static readonly int[] CoincidingPercents = [0, 0, 50, 100];

    public SwarmSpace Space { get; } = space;

    protected TimingDraw Timing { get; } = new(space);

    /// <summary>Generates the faults of one trial.</summary>
    /// <param name="chance">The probability of each kind, or null if the scenario does not set it.</param>
    /// <param name="random">The swarm's stream.</param>
    public virtual List<YamlMap> DrawTrial(Ratio? chance, RandomStream random)
    {
        RandomStream style = random.Split("style");
        int kindCount = style.Pick(KindCounts);
        int coincidingPercent = style.Pick(CoincidingPercents);
        bool isOnOneNode = style.NextBelow(coincidingPercent == 100 ? 2 : 10) == 0;
        IEnumerable<SwarmKind> kinds = chance is { } probability
            ? InRandomOrder(random).Where(kind => IsEnabled(kind, probability, random))
            : InRandomOrder(random).Take(kindCount);
        List<FaultTiming> timings = [];
        List<YamlMap> drawn = [];
        foreach (SwarmKind kind in kinds)
        {
            RandomStream own = random.Split(kind.Name);
            int entries = kind.Share.Weight >= OverlappingWeightMin ? 1 + own.NextBelow(EntriesMax) : 1;
            for (int entry = 1; entry <= entries; entry++)
            {
                // Most triggers are caused by another fault, so the first fault has none.
                timings.Add(
                    timings.Count > 0 && own.NextBelow(100) < coincidingPercent
                        ? Timing.DrawDuring(timings[^1], own)
                        : Timing.Draw(kind.Fault, timings.Count > 0 && own.NextBelow(5) < 3, own)
                );
                string id = SwarmExpansion.IdPrefix + kind.Name + (entry == 1 ? "" : $"-{entry}");
                drawn.Add(DrawFault(kind, own, id, timings[^1], isOnOneNode));
            }

            if (
                kind.Share.LosesData
                && Space.Kinds.FirstOrDefault(other => other.Fault == Crash.Kind) is { } crash
            )
            {
                drawn.Add(DrawCrashOfVictim(crash, own, $"{SwarmExpansion.IdPrefix}crash-after-{kind.Name}"));
            }
        }

        return drawn;
    }

    /// <summary>
    /// Removes the faults that lose data if another fault changes members. An interrupted change can shrink a group
    /// until the victim's disk is half of it.
    /// </summary>
    public virtual void RemoveConflicts(List<YamlMap> drawn)
    {
        if (Space.ChangesMembers || drawn.Exists(fault => FixedMembers.Excludes(KindOf(fault).Fault)))
        {
            drawn.RemoveAll(fault => KindOf(fault).Share.LosesData);
        }
    }

    /// <summary>Chooses a kind for a mutation to add. The space must have a kind.</summary>
    public SwarmKind PickKind(RandomStream random) =>
        InRandomOrder(new RandomStream(random.NextBits())).First();

    /// <summary>Generates one entry of <c>faults:</c>.</summary>
    public YamlMap DrawFault(SwarmKind kind, RandomStream random, string id) =>
        DrawFault(
            kind,
            random,
            id,
            Timing.Draw(kind.Fault, random.NextBelow(2) == 0, random),
            isOnVictim: false
        );

    /// <summary>Generates the options that are specific to a fault kind.</summary>
    /// <param name="trigger">The fault's trigger, or null if it starts at a fixed time.</param>
    public IEnumerable<KeyValuePair<string, string>> DrawParameters(
        SwarmKind kind,
        RandomStream random,
        string? trigger
    ) => DrawParameters(kind, random, trigger, isOnVictim: false);

    protected static string? TextOf(YamlMap fault, string key) => (fault[key] as YamlScalar)?.Text;

    protected static bool IsEnabled(SwarmKind kind, Ratio chance, RandomStream random) =>
        chance.Happens(random.Split("chance of " + kind.Name));

    /// <summary>Returns whether a drawn trigger has a node that its fault can target.</summary>
    private static bool OccursOnNode(string? trigger) =>
        trigger is not (null or FaultTrigger.FaultHealed)
        && !ChaseTrial.EndSignals.Contains(trigger, StringComparer.Ordinal);

    protected SwarmKind KindOf(YamlMap fault) =>
        Space.Kinds.First(kind => kind.Name == TextOf(fault, "inject"));

    /// <summary>
    /// Returns the kinds in a weighted random order. Each kind draws as many numbers as its weight from its own stream,
    /// and the lowest number wins. A new kind therefore does not reorder the others.
    /// </summary>
    private IEnumerable<SwarmKind> InRandomOrder(RandomStream random) =>
        Space.Kinds.OrderBy(kind =>
        {
            RandomStream own = random.Split("rank of " + kind.Name);
            int weight = Math.Max(kind.Share.Weight, kind.Fault.ComponentKind is null ? 1 : ComponentWeight);
            return Enumerable.Range(0, weight).Min(_ => own.NextBits());
        });

    private YamlMap DrawFault(
        SwarmKind kind,
        RandomStream random,
        string id,
        FaultTiming timing,
        bool isOnVictim
    )
    {
        List<KeyValuePair<string, string>> times = Timing.KeysOf(timing, kind, random);
        string? trigger = times.Exists(pair => pair.Key == "upon") ? timing.Trigger : null;
        return Space.ToMap([
            new("id", id),
            .. times,
            new("inject", kind.Name),
            .. DrawParameters(kind, random, trigger, isOnVictim),
        ]);
    }

    /// <summary>Returns a crash of the victim, because a process reads its damaged disk only when it starts.</summary>
    private YamlMap DrawCrashOfVictim(SwarmKind crash, RandomStream random, string id) =>
        Space.ToMap([
            new("id", id),
            .. Timing.KeysOf(Timing.Draw(crash.Fault, isTriggered: false, random), crash, random),
            new("inject", crash.Name),
            new(NodesKey, Space.DiskVictim),
        ]);

    private IEnumerable<KeyValuePair<string, string>> DrawParameters(
        SwarmKind kind,
        RandomStream random,
        string? trigger,
        bool isOnVictim
    )
    {
        Func<SwarmDraw, SwarmDraw> draw = random.Pick([kind.Share.Draw, .. kind.Share.Alternatives]);
        IReadOnlyList<KeyValuePair<string, string>> keys = draw(Space.DrawFor(kind, random)).Keys;
        if (kind is not { Share.LosesData: false, Fault.ComponentKind: null } || !keys.Any(IsTarget))
        {
            return keys;
        }

        KeyValuePair<string, string>[]? target = isOnVictim
            ? [new(NodesKey, Space.Victim)]
            : DrawTarget(random, trigger, keys.Any(pair => pair.Key == ModeKey));
        return target is null ? keys : [.. keys.Where(pair => !IsTarget(pair)), .. target];

        static bool IsTarget(KeyValuePair<string, string> pair) => pair.Key is ModeKey or NodesKey;
    }

    /// <summary>Returns the keys that replace the target of the kind's own draw, or null to keep it.</summary>
    private KeyValuePair<string, string>[]? DrawTarget(RandomStream random, string? trigger, bool hasMode)
    {
        if (OccursOnNode(trigger) && random.NextBelow(5) < 2)
        {
            // Without workloads, a client node may host the body of a simulation test.
            return Space.HasWorkloads
                ? [new(RolesKey, FaultTrigger.Role)]
                : [new(RolesKey, FaultTrigger.Role), new("clients", "spared")];
        }

        return random.NextBelow(10) switch
        {
            < 4 when Space.Roles.Count > 0 => [new(RolesKey, random.Pick(Space.Roles)), new(ModeKey, "one")],
            4 or 5 when Space.HasLeaders => [new(RolesKey, "replica backup")],
            6 when hasMode => [new(ModeKey, "fixed"), new("value", "2")],
            _ => null,
        };
    }
}
