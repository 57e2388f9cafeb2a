using System.Globalization;
using System.Text.Json.Nodes;
using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Options;
using Simulation.Services.Scaling;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Values in scenario syntax, for options whose bounds conflict with another option.</summary>
internal static class SampleValues
{
    private static readonly string[] Durations = ["1ns", "1ms", "100ms", "1s", "10s", "1h", "365d"];
    private static readonly string[] Integers = ["1", "2", "3", "20", "100", "500", "100000"];

    /// <summary>Ascending values by type. The one in the middle is typical.</summary>
    private static readonly Dictionary<Type, string[]> Ladders = new()
    {
        [typeof(int)] = Integers,
        [typeof(long)] = Integers,
        [typeof(Portion)] = Integers,
        [typeof(SimDuration)] = Durations,
        [typeof(Distribution)] = Durations,
        [typeof(Backoff)] = Durations,
        [typeof(Ratio)] = ["0.0001%", "10%", "50%", "99.9999%", "100%"],
        [typeof(Rate)] = ["1/s", "10/s", "100000/s"],
        [typeof(YearlyRate)] = ["1/year"],
        [typeof(Cores)] = ["100m", "1", "4"],
        [typeof(ByteSize)] = ["1B", "1MiB", "256MiB", "4GiB", "1024GiB"],
        [typeof(Bandwidth)] = ["1MiB/s"],
    };

    /// <summary>Returns the bounds of an option and the samples between them, in ascending order.</summary>
    public static IReadOnlyList<string> Of(OptionProperty option)
    {
        Type type = OptionBounds.ScalarTypeOf(option.Type);
        OptionBounds bounds = OptionBounds.Of(option)!;
        IEnumerable<string> between = Ladders
            .GetValueOrDefault(type, [])
            .Where(text => bounds.ViolationOf(Parse(type, text)) is null);
        return [.. between.Prepend(bounds.Min).Append(bounds.Max).Distinct()];
    }

    /// <summary>Returns a record with typical values for its required numbers, target and key prefix.</summary>
    public static JsonObject Record(Type record)
    {
        var map = new JsonObject();
        foreach (OptionProperty option in OptionProperty.Of(record).Where(option => option.IsRequired))
        {
            if (Ladders.TryGetValue(option.Type, out string[]? ladder))
            {
                map[option.Key] = ladder[ladder.Length / 2];
            }
            else if (option.Type == typeof(AutoscaleTarget))
            {
                map[option.Key] = new JsonObject { ["cpu"] = "50%" };
            }
            else if (record == typeof(RemoteOptions))
            {
                map[option.Key] = new JsonArray();
            }
            else if (option.Key == "prefix")
            {
                map[option.Key] = "q";
            }
        }

        return map;
    }

    /// <summary>Parses a value, which must be valid.</summary>
    public static object Parse(Type type, string text) =>
        !QuantityParsers.Standard.Reads(type) ? Convert.ChangeType(text, type, CultureInfo.InvariantCulture)
        : QuantityParsers.Standard.TryRead(type, text, out object value, out string problem) ? value
        : throw new FormatException($"'{text}': {problem}");
}
