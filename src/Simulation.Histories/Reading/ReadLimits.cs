namespace Simulation.Histories.Reading;

/// <summary>The limits on the parts of a history file that must be in memory at once.</summary>
/// <remarks>Some formats have a whole history in one line or value, so the limits grow with the memory.</remarks>
internal static class ReadLimits
{
    /// <summary>The number of errors after which the rest of a file is not read.</summary>
    public const int ProblemsMax = 100_000;

    private const string Advice = "; check that the file is a history, and write one event per line";

    private static readonly long MemoryBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The most characters in a line or a top-level value: 32 Mi for each GiB of memory.</summary>
    public static int LengthMax { get; } = (int)Math.Clamp(MemoryBytes / 32, 1 << 20, 1 << 29);

    /// <summary>The most values inside a top-level value.</summary>
    public static long ValuesMax { get; } = MemoryBytes / 512;

    public static string TooManyValues => $"the value has more than {ValuesMax} items{Advice}";

    /// <summary>Returns the error for a line or a value.</summary>
    public static string TooLong(string what) => $"the {what} is longer than {LengthMax >> 20} MiB{Advice}";
}
