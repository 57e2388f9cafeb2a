using System.Globalization;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;

namespace Simulation.Language.Shrinking;

/// <summary>
/// Edits a workload's <c>starts</c>, <c>lasts</c> and <c>only</c> keys, because a failure with fewer operations
/// is easier to read. These keys apply to both open-loop and closed-loop load.
/// </summary>
internal static class LoadWindow
{
    /// <summary>The keys that shrinking never removes, because that would add operations.</summary>
    public static readonly string[] Keys = ["starts", "lasts", OnlyKey];

    /// <summary>The key that selects which of the generated operations are sent.</summary>
    public const string OnlyKey = "only";

    /// <summary>How many workloads a scenario has.</summary>
    public static int WorkloadCount(YamlMap root) => (root["workload"] as YamlList)?.Items.Count ?? 0;

    /// <summary>Returns a workload's start and end, in milliseconds.</summary>
    public static (long Start, long End) Of(YamlMap root, int workload)
    {
        YamlMap? map = WorkloadAt(root, workload);
        long start = ReadMilliseconds(map, "starts") ?? 0;
        long end = ReadMilliseconds(root, "duration") ?? 0;
        return (start, Math.Min(end, start + (ReadMilliseconds(map, "lasts") ?? end)));
    }

    /// <summary>The scenario with another window for a workload.</summary>
    public static YamlMap With(YamlMap root, int workload, long start, long end)
    {
        YamlMap map = WorkloadAt(root, workload)!;
        map = map.With(Scalar(map, Keys[0]), Scalar(map, FormatMilliseconds(start)))
            .With(Scalar(map, Keys[1]), Scalar(map, FormatMilliseconds(end - start)));
        return With(root, workload, map);
    }

    /// <summary>Returns whether a workload already selects its operations.</summary>
    public static bool HasOnlyKey(YamlMap root, int workload) =>
        WorkloadAt(root, workload) is not { } map || map[OnlyKey] is not null;

    /// <summary>Returns the scenario with a workload limited to its first operations.</summary>
    public static YamlMap WithFirstOperations(YamlMap root, int workload, int count)
    {
        YamlMap map = WorkloadAt(root, workload)!;
        IEnumerable<YamlNode> indices = Enumerable
            .Range(0, count)
            .Select(index => Scalar(map, index.ToString(CultureInfo.InvariantCulture)));
        return With(root, workload, map.With(Scalar(map, OnlyKey), new YamlList(map.Span, [.. indices])));
    }

    private static YamlMap With(YamlMap root, int workload, YamlMap map)
    {
        YamlEntry entry = root.EntryOf("workload")!;
        var list = (YamlList)entry.Value;
        IEnumerable<YamlNode> items = list.Items.Select((item, index) => index == workload ? map : item);
        return root.With(entry.Key, list with { Items = [.. items] });
    }

    private static YamlMap? WorkloadAt(YamlMap root, int workload) =>
        (root["workload"] as YamlList)?.Items[workload] as YamlMap;

    private static long? ReadMilliseconds(YamlMap? map, string key) =>
        map?[key] is YamlScalar text && QuantityText.TryDuration(text.Text, out SimDuration length, out _)
            ? length.Nanoseconds / 1_000_000
            : null;

    private static YamlScalar Scalar(YamlMap map, string text) => new(map.Span, text, IsPlain: true);

    private static string FormatMilliseconds(long milliseconds) =>
        milliseconds.ToString(CultureInfo.InvariantCulture) + "ms";
}
