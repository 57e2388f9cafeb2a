using System.Text.Json;
using System.Text.Json.Serialization;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Guarding;

/// <summary>
/// A command from simlab to the guard process. The cleanup journal stores the same records.
/// </summary>
internal sealed record GuardRequest
{
    private static readonly JsonSerializerOptions CompactJson = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>The sequence number that matches a reply to this command.</summary>
    public int Number { get; init; }

    /// <summary>The path of the journal that records all further commands until cleanup.</summary>
    public string? Journal { get; init; }

    /// <summary>A folder that is about to be created. Cleanup deletes it recursively.</summary>
    public string? Folder { get; init; }

    /// <summary>
    /// A PostgreSQL pid file. Cleanup removes the shared memory segment that it identifies.
    /// </summary>
    public string? PidFile { get; init; }

    /// <summary>A program to start. Cleanup kills it and its child processes.</summary>
    public ProgramSpec? Start { get; init; }

    /// <summary>A running process that cleanup kills.</summary>
    public ProcessIdentity? Running { get; init; }

    /// <summary>Data that the run is about to write to an existing system. Cleanup removes it.</summary>
    public RunData? Space { get; init; }

    /// <summary>A container that may be killed or paused. Cleanup makes it run again.</summary>
    public Container? Container { get; init; }

    /// <summary>Serializes a command or reply as one line of JSON.</summary>
    public static string Serialize<T>(T order) => JsonSerializer.Serialize(order, CompactJson);

    /// <summary>Parses one line of JSON.</summary>
    public static T Deserialize<T>(string line) => JsonSerializer.Deserialize<T>(line)!;
}

/// <summary>A program to start.</summary>
/// <param name="Words">The program and its arguments, which are not interpreted by a shell.</param>
/// <param name="Folder">The working directory.</param>
/// <param name="Log">The file that receives the program's output.</param>
internal sealed record ProgramSpec(IReadOnlyList<string> Words, string Folder, string Log);

/// <summary>The identity of a running process.</summary>
/// <param name="Number">The PID, which the operating system may reuse.</param>
/// <param name="Birth">The start time, which distinguishes processes with the same PID.</param>
internal sealed record ProcessIdentity(int Number, string Birth);

/// <summary>The data that a run writes to a system that simlab did not start.</summary>
/// <param name="Address">The resolved IP address.</param>
/// <param name="Space">The run's name prefix.</param>
/// <param name="KeyCount">The number of keys.</param>
/// <param name="Options">The connection options. They contain neither server settings nor a password.</param>
internal sealed record RunData(string Address, int Port, string Space, int KeyCount, RealOptions Options)
{
    /// <summary>Whether the server is a container, which may still be starting during cleanup.</summary>
    public bool IsContainer { get; init; }

    /// <summary>Describes the data that an adapter with these settings writes.</summary>
    public static RunData Of(AdapterSettings setting) =>
        new(
            $"{setting.Address.Address}",
            setting.Address.Port,
            setting.Prefix,
            setting.KeyCount,
            setting.Options with
            {
                Settings = [],
                Nodes = [],
            }
        )
        {
            IsContainer = setting.IsContainer,
        };
}

/// <summary>A reply from the guard process.</summary>
/// <param name="Number">The command's sequence number, or <see cref="Ready"/> or
/// <see cref="CleanedUp"/>.</param>
/// <param name="Process">The PID of the started program, or of the guard.</param>
/// <param name="Failure">The error message, or null on success.</param>
internal sealed record GuardReply(int Number, int Process, string? Failure)
{
    /// <summary>The number of the reply that reports that the guard is ready.</summary>
    public const int Ready = 0;

    /// <summary>The reply id that is reserved for the cleanup result.</summary>
    public const int CleanedUp = -1;
}
