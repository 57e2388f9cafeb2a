using System.Globalization;

namespace Simulation.Real.Guarding;

/// <summary>
/// The segment of System V shared memory by which PostgreSQL locks its data. No setting turns it off, and
/// that of a killed server stays until the machine stops.
/// </summary>
/// <remarks>
/// Its key and id may be somebody else's by now, so it is known by them and the process that made it.
/// </remarks>
internal static class PostgresSegment
{
    /// <summary>Linux lists all segments here; elsewhere none is found, and none removed.</summary>
    private const string Table = "/proc/sysvipc/shm";

    private const int KeyColumn = 0;
    private const int IdColumn = 1;
    private const int CreatorColumn = 4;
    private const int OwnerColumn = 7;

    /// <summary>The line of a pid file that has key and id, counted from 0.</summary>
    private const int SegmentLine = 6;

    /// <summary>Removes the segment of a server that has ended, where it has left one.</summary>
    /// <param name="pidFile">Its <c>postmaster.pid</c>, which may be missing or half written.</param>
    /// <exception cref="Adapters.RealFailure">It is there, and cannot be removed.</exception>
    public static async Task Remove(string pidFile)
    {
        if (!File.Exists(Table) || !File.Exists(pidFile) || Find(File.ReadAllLines(pidFile)) is not { } row)
        {
            return;
        }

        // In a container root may not remove what another user owns, but may become that user.
        string[] asOwner = Environment.IsPrivilegedProcess
            ? ["setpriv", "--reuid=" + row[OwnerColumn], "--"]
            : [];
        await Tool.Run("start", [.. asOwner, "ipcrm", "-m", row[IdColumn]]);
    }

    private static string[]? Find(string[] lines)
    {
        if (
            lines.Length <= SegmentLine
            || WordsOf(lines[SegmentLine]) is not [var keyUnsigned, var id]
            || !ulong.TryParse(keyUnsigned, CultureInfo.InvariantCulture, out ulong keyBits)
        )
        {
            return null;
        }

        string key = unchecked((int)keyBits).ToString(CultureInfo.InvariantCulture);

        // The servers that initdb runs write their number with a minus.
        string creator = lines[0].TrimStart('-');
        return File.ReadLines(Table)
            .Select(WordsOf)
            .FirstOrDefault(row => (row[KeyColumn], row[IdColumn], row[CreatorColumn]) == (key, id, creator));
    }

    private static string[] WordsOf(string line) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
