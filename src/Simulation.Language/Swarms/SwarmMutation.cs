using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Language.Yaml;

namespace Simulation.Language.Swarms;

/// <summary>
/// Applies a few small changes to a swarm. A change moves, stretches, adds, removes, retargets or repeats a
/// fault, redraws its parameters, or reseeds the workloads.
/// </summary>
/// <param name="draw">The algorithm that generated the faults.</param>
/// <param name="random">The mutation's own stream.</param>
internal sealed class SwarmMutation(ChasingDraw draw, RandomStream random)
{
    private const int StepsMax = 3;
    private const int StreamsMax = 1_000_000;

    private static readonly string[] ScheduleKeys =
    [
        "id",
        "at",
        "for",
        "every",
        "until",
        "upon",
        "ends-upon",
        "inject",
    ];

    private readonly SwarmSpace _space = draw.Space;

    /// <summary>Mutates the faults in place.</summary>
    /// <param name="root">The scenario, whose workloads may be reseeded.</param>
    /// <param name="drawn">The generated faults. The file's own faults are never mutated.</param>
    /// <returns>The scenario, with reseeded workloads if a mutation chose that.</returns>
    public YamlMap Apply(YamlMap root, List<YamlMap> drawn)
    {
        int steps = 1 + random.NextBelow(StepsMax);
        for (int step = 0; step < steps; step++)
        {
            switch (drawn.Count == 0 ? 0 : random.NextBelow(16))
            {
                case 0 or 1:
                    AddFault(drawn);
                    break;
                case 2 or 3:
                    drawn.RemoveAt(random.NextBelow(drawn.Count));
                    break;
                case 4 or 5 or 6:
                    ChangeRandomFault(drawn, Move);
                    break;
                case 7 or 8:
                    ChangeRandomFault(drawn, Stretch);
                    break;
                case 9 or 10:
                    ChangeRandomFault(drawn, fault => Align(fault, drawn));
                    break;
                case 11 or 12:
                    ChangeRandomFault(drawn, RedrawParameters);
                    break;
                case 13:
                    ChangeRandomFault(drawn, Repeat);
                    break;
                case 14:
                    ChangeRandomFault(drawn, fault =>
                        With(fault, "id", UnusedId(ReadText(fault, "inject"), drawn))
                    );
                    break;
                default:
                    root = ReseedWorkloads(root);
                    break;
            }
        }

        return root;
    }

    private void ChangeRandomFault(List<YamlMap> drawn, Func<YamlMap, YamlMap> change)
    {
        int index = random.NextBelow(drawn.Count);
        drawn[index] = change(drawn[index]);
    }

    private void AddFault(List<YamlMap> drawn)
    {
        if (_space.Kinds.Count > 0)
        {
            SwarmKind kind = draw.PickKind(random);
            drawn.Add(draw.DrawFault(kind, random, UnusedId(kind.Name, drawn)));
        }
    }

    private YamlMap Move(YamlMap fault) =>
        Reschedule(
            fault,
            _space.StartMilliseconds + random.NextBelow(Math.Max(1, _space.LengthMilliseconds)),
            ReadMilliseconds(fault, "for")
        );

    /// <summary>Scales the fault's duration by a factor between 0.25 and 4.</summary>
    private YamlMap Stretch(YamlMap fault) =>
        Reschedule(
            fault,
            ReadMilliseconds(fault, "at"),
            ReadMilliseconds(fault, "for") * (1 + random.NextBelow(16)) / 4
        );

    /// <summary>
    /// Moves a fault near the start or end of another, because overlapping faults find the most bugs.
    /// </summary>
    private YamlMap Align(YamlMap fault, List<YamlMap> drawn)
    {
        YamlMap other = drawn[random.NextBelow(drawn.Count)];
        long edge = ReadMilliseconds(other, "at") + (random.NextBelow(2) * ReadMilliseconds(other, "for"));
        long length = ReadMilliseconds(fault, "for");
        return Reschedule(fault, edge - (length / 2) + random.NextBelow(Math.Max(1, length)), length);
    }

    private YamlMap Repeat(YamlMap fault)
    {
        long length = ReadMilliseconds(fault, "for");
        return fault["every"] is null
            ? With(fault, "every", FormatMilliseconds((length * 3 / 2) + 1 + random.NextBelow(length)))
            : WithoutRepetition(fault);
    }

    private YamlMap RedrawParameters(YamlMap fault)
    {
        SwarmKind kind = KindOf(fault);
        bool IsKept(string key) => ScheduleKeys.Contains(key) || (key == "jitter" && !kind.HasOwnJitter);

        string? trigger = ((fault["upon"] ?? fault["ends-upon"]) as YamlScalar)?.Text;
        YamlMap drawn = _space.ToMap(draw.DrawParameters(kind, random, trigger));
        return fault with
        {
            Entries = [.. fault.Entries.Where(entry => IsKept(entry.Key.Text)), .. drawn.Entries],
        };
    }

    private YamlMap ReseedWorkloads(YamlMap root)
    {
        if (root.EntryOf("workload") is not { Value: YamlList list } entry)
        {
            return root;
        }

        string stream = (1 + random.NextBelow(StreamsMax)).ToString(CultureInfo.InvariantCulture);
        IEnumerable<YamlNode> items = list.Items.Select(item =>
            item is YamlMap load ? With(load, "stream", stream) : item
        );
        return root.With(entry.Key, list with { Items = [.. items] });
    }

    /// <summary>Sets a fault's start and duration, clamped to the fault period.</summary>
    private YamlMap Reschedule(YamlMap fault, long start, long length)
    {
        length = Math.Clamp(length, 1, Math.Max(1, _space.LengthMilliseconds - 1));
        start = Math.Clamp(
            start,
            _space.StartMilliseconds,
            Math.Max(_space.StartMilliseconds, _space.EndMilliseconds - length - 1)
        );
        if (fault["ends-upon"] is not null && fault["every"] is not null)
        {
            // The gap between the repetitions decides whether the system can repair itself, so it stays.
            long gap = ReadMilliseconds(fault, "every") - ReadMilliseconds(fault, "for");
            fault = With(fault, "every", FormatMilliseconds(length + gap));
        }

        fault = With(With(fault, "at", FormatMilliseconds(start)), "for", FormatMilliseconds(length));

        // 'every' must be longer than 'for', and 'until' must be later than 'at'.
        bool canRepeat =
            (fault["every"] is null || ReadMilliseconds(fault, "every") > length)
            && (fault["until"] is null || ReadMilliseconds(fault, "until") > start);
        return canRepeat ? fault : WithoutRepetition(fault);
    }

    /// <summary>Removes <c>every</c> and the keys that require it.</summary>
    private YamlMap WithoutRepetition(YamlMap fault) =>
        (KindOf(fault).HasOwnJitter ? fault : fault.Without("jitter")).Without("every").Without("until");

    private SwarmKind KindOf(YamlMap fault) =>
        _space.Kinds.First(kind => kind.Name == ReadText(fault, "inject"));

    /// <summary>
    /// Returns an unused id. The id seeds a fault's random targets, so a new id retargets the fault.
    /// </summary>
    private static string UnusedId(string kind, List<YamlMap> drawn)
    {
        int number = 2;
        while (drawn.Exists(fault => ReadText(fault, "id") == $"{SwarmExpansion.IdPrefix}{kind}-{number}"))
        {
            number++;
        }

        return $"{SwarmExpansion.IdPrefix}{kind}-{number}";
    }

    private YamlMap With(YamlMap map, string key, string value) =>
        map.With(map.EntryOf(key)?.Key ?? _space.Scalar(key), _space.Scalar(value));

    private static string ReadText(YamlMap fault, string key) => (fault[key] as YamlScalar)?.Text ?? "";

    private static long ReadMilliseconds(YamlMap fault, string key) =>
        long.Parse(ReadText(fault, key)[..^2], NumberStyles.None, CultureInfo.InvariantCulture);

    private static string FormatMilliseconds(long milliseconds) =>
        milliseconds.ToString(CultureInfo.InvariantCulture) + "ms";
}
