using System.Text.Json;
using System.Text.Json.Serialization;
using Simulation.Real.Adapters;
using Simulation.Scenarios.Format;

namespace Simulation.Real.Guarding;

/// <summary>A line that the lab says to its guard, or that the guard writes down to be undone after a power
/// cut.</summary>
internal sealed record GuardOrder
{
    private static readonly JsonSerializerOptions Short = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Counts the orders, so that an answer finds its question.</summary>
    public int Number { get; init; }

    /// <summary>The file in which all further orders are written down until they are undone.</summary>
    public string? Journal { get; init; }

    /// <summary>A folder that is about to be made; it goes at the end with all that is in it.</summary>
    public string? Folder { get; init; }

    /// <summary>The pid file of a PostgreSQL; the shared memory that it names goes at the end.</summary>
    public string? PidFile { get; init; }

    /// <summary>A program to start; it ends at the end with all that it started.</summary>
    public ProgramOrder? Start { get; init; }

    /// <summary>A program that runs.</summary>
    public ProcessOrder? Running { get; init; }

    /// <summary>Something that the run is about to make in a system that was there before; it is removed at the
    /// end.</summary>
    public SpaceOrder? Space { get; init; }

    /// <summary>A container that may be killed or paused; it runs again at the end.</summary>
    public Container? Container { get; init; }

    /// <summary>The line.</summary>
    public static string Write<T>(T order) => JsonSerializer.Serialize(order, Short);

    /// <summary>What a line says.</summary>
    public static T Read<T>(string line) => JsonSerializer.Deserialize<T>(line)!;
}

/// <summary>A program to start.</summary>
/// <param name="Words">The program and its arguments; no shell reads them.</param>
/// <param name="Folder">Where it runs.</param>
/// <param name="Log">The file that gets what it says.</param>
internal sealed record ProgramOrder(IReadOnlyList<string> Words, string Folder, string Log);

/// <summary>A process that runs.</summary>
/// <param name="Number">Its number, which may be somebody else's by and by.</param>
/// <param name="Birth">What tells them apart.</param>
internal sealed record ProcessOrder(int Number, string Birth);

/// <summary>What a run makes in a system that the lab did not start.</summary>
/// <param name="Address">The address, as it was resolved.</param>
/// <param name="Port">The port.</param>
/// <param name="Space">What all names of the run begin with.</param>
/// <param name="KeyCount">How many keys there are.</param>
/// <param name="Options">How it is asked: neither settings nor a password, only the name of its variable.</param>
internal sealed record SpaceOrder(string Address, int Port, string Space, int KeyCount, RealOptions Options)
{
    /// <summary>Whether the server may still be starting when this is removed.</summary>
    public bool IsContainer { get; init; }

    /// <summary>What is made by way of an adapter.</summary>
    public static SpaceOrder Of(AdapterSetting setting) =>
        new(
            $"{setting.Address.Address}",
            setting.Address.Port,
            setting.Space,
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

/// <summary>What the guard says to an order.</summary>
/// <param name="Number">The order's number; <see cref="Begun"/> and <see cref="Undone"/> answer none.</param>
/// <param name="Process">The process that was started, or the guard itself.</param>
/// <param name="Failure">Why it was not done; null when it was.</param>
internal sealed record GuardAnswer(int Number, int Process, string? Failure)
{
    /// <summary>The number under which the guard says that it listens.</summary>
    public const int Begun = 0;

    /// <summary>The number under which it says that nothing is left of the run, or what is.</summary>
    public const int Undone = -1;
}
