using Simulation.Runtime;

namespace Simulation.Applications.Storage;

/// <summary>
/// An in-memory SQLite database that all applications share. SQLite deletes such a database with its last
/// connection, so this class keeps one open while the applications crash and restart.
/// </summary>
internal sealed class SqliteDatabase
{
    /// <summary>The name of the native library.</summary>
    public const string LibraryName = "e_sqlite3";

    private static int _databaseCount;

    /// <summary>The name in SQLite. Each run has its own, so that a leaked connection cannot carry data over.</summary>
    private readonly string _name = $"{SqliteCalls.SharedPrefix}{++_databaseCount:D8}";
    private nint _connection;
    private bool _mustErase;

    /// <summary>The native library. It is loaded before any application gets the connection string.</summary>
    public SqliteLibrary Library { get; private set; } = null!;

    /// <summary>Creates the database if necessary, and returns its connection string.</summary>
    /// <param name="app">An application that has the native SQLite library.</param>
    public string Open(string app)
    {
        // Without the library, the application fails when it opens the database, and the run reports that.
        if (
            _connection == 0
            && ApplicationLoadContext.For(app).LoadNativeLibrary(LibraryName) is not 0 and var handle
        )
        {
            Library = new SqliteLibrary(handle);
            _connection = Library.Open($"file:{_name}?mode=memory&cache=shared");
        }

        return $"Data Source={_name};Mode=Memory;Cache=Shared";
    }

    public bool IsNamedIn(string connectionString) =>
        connectionString.Contains(_name, StringComparison.Ordinal);

    /// <summary>Deletes all tables, now or as soon as no application has an open reader.</summary>
    public void Erase()
    {
        _mustErase = _connection != 0;
        TryFinishErasing();
    }

    /// <summary>Returns false if an open reader still delays <see cref="Erase"/>.</summary>
    public bool TryFinishErasing()
    {
        _mustErase = _mustErase && !Library.TryErase(_connection);
        return !_mustErase;
    }

    /// <summary>Closes the last connection, which deletes the database.</summary>
    public void Close()
    {
        if (_connection != 0)
        {
            Library.Close(_connection);
            _connection = 0;
        }
    }
}
