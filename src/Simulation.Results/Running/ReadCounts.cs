using System.Globalization;

namespace Simulation.Results.Running;

/// <summary>Describes the reads of written keys on which a verdict rests.</summary>
internal static class ReadCounts
{
    /// <summary>The count from which reports no longer show it.</summary>
    public const int Enough = 10;

    /// <summary>Returns a phrase such as <c>only 2 reads of written keys</c>, or null unless there are few.</summary>
    public static string? DescribeFew(int? count) =>
        count switch
        {
            1 => "only 1 read of a written key",
            > 1 and < Enough => string.Create(
                CultureInfo.InvariantCulture,
                $"only {count} reads of written keys"
            ),
            _ => null,
        };
}
