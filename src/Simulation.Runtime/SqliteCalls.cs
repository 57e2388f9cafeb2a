using System.Data.Common;
using System.Runtime.InteropServices;

namespace Simulation.Runtime;

/// <summary>The methods that Microsoft.Data.Sqlite calls after <see cref="SqliteRewriter"/> has changed it.</summary>
internal static class SqliteCalls
{
    /// <summary>The start of the names of the in-memory databases that all processes share.</summary>
    public const string SharedPrefix = "simlab-shared-";

    private const string Scheme = "file:";

    /// <summary>Replaces the first <c>sqlite3_step</c> of each statement. Null runs all statements locally.</summary>
    public static Func<SqliteStep, int>? Interceptor { get; set; }

    /// <summary>Starts a statement, and returns SQLite's result code.</summary>
    public static int Step(SafeHandle statement, nint function, DbDataReader reader, DbCommand command)
    {
        var step = new SqliteStep(statement, function, reader, command);
        return Interceptor is { } interceptor ? interceptor(step) : step.Run();
    }

    /// <summary>
    /// Returns the folder for relative database paths. SQLite would resolve them in the current directory of the OS
    /// process, not in that of the simulated process.
    /// </summary>
    public static object GetDataDirectory(AppDomain domain, string name) =>
        domain.GetData(name) ?? Environment.CurrentDirectory;

    /// <summary>
    /// Returns the name of a database. One that is in memory gets a prefix for the process, because SQLite finds it by
    /// its name in the whole OS process.
    /// </summary>
    public static string GetDataSource(DbConnectionStringBuilder options)
    {
        string source = (string)options["Data Source"];
        bool isUri = source.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase);
        string name = isUri ? source[Scheme.Length..] : source;
        bool isUnnamed = isUri && name.Split('?')[0] == ":memory:";
        bool isInMemory =
            isUnnamed
            || options["Mode"].ToString() == "Memory"
            || (isUri && name.Contains("mode=memory", StringComparison.Ordinal));
        string mode = !isUnnamed ? "" : (name.Contains('?') ? "&" : "?") + "mode=memory";
        return isInMemory && !name.StartsWith(SharedPrefix, StringComparison.Ordinal)
            ? $"{Scheme}{StaticStorage.Current.Id}-{name}{mode}"
            : source;
    }

    /// <summary>Returns whether a database path must not be resolved. An empty path is a temporary database.</summary>
    public static bool IsRootedOrEmpty(string path) => path.Length == 0 || Path.IsPathRooted(path);
}

/// <summary>The first call of <c>sqlite3_step</c> for a statement.</summary>
/// <param name="Statement">The prepared statement.</param>
/// <param name="Function">The address of the managed <c>sqlite3_step</c> method in SQLitePCL.raw.</param>
/// <param name="Reader">The reader, which is new for each execution of the command.</param>
/// <param name="Command">The command that contains the statement.</param>
internal readonly record struct SqliteStep(
    SafeHandle Statement,
    nint Function,
    DbDataReader Reader,
    DbCommand Command
)
{
    /// <summary>Makes the call, and returns SQLite's result code.</summary>
    public unsafe int Run() => ((delegate* <SafeHandle, int>)Function)(Statement);
}
