using System.Collections.ObjectModel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Processes;

/// <summary>Describes how to start an application process.</summary>
internal sealed record ApplicationOptions
{
    /// <summary>The default of <see cref="ProcessorCount"/>.</summary>
    public const int DefaultProcessorCount = 4;

    private ApplicationOptions() { }

    /// <summary>The full path of the application's main assembly, or null if the process runs a delegate.</summary>
    public string? AssemblyPath { get; private init; }

    /// <summary>The delegate to run, or null if the process runs an assembly.</summary>
    public Func<Task>? Body { get; private init; }

    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>The process's environment. It inherits nothing from simlab's own.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; init; } =
        ReadOnlyDictionary<string, string>.Empty;

    /// <summary>The initial current directory, or null for the folder of the main assembly.</summary>
    public string? WorkingDirectory { get; init; }

    /// <summary>The home folder of the process's user, or null for the real one.</summary>
    public string? HomeDirectory { get; init; }

    /// <summary>Whether the process fills <see cref="ApplicationProcess.TaskFailures"/>.</summary>
    public bool RecordsTaskFailures { get; init; }

    /// <summary>The delay before the first start. Later incarnations start at once.</summary>
    public SimDuration StartAfter { get; init; }

    /// <summary>The delay before a process that has exited is started again, or null to leave it stopped.</summary>
    public SimDuration? RestartAfter { get; init; }

    /// <summary>Whether <see cref="RestartAfter"/> also applies to exit code 0.</summary>
    public bool RestartsAfterSuccess { get; init; } = true;

    /// <summary>The value of <see cref="System.Environment.ProcessorCount"/>.</summary>
    public int ProcessorCount { get; init; } = DefaultProcessorCount;

    /// <summary>
    /// Where the seed may switch threads: <see cref="ProcessSwitches.Projects"/>,
    /// <see cref="ProcessSwitches.Packages"/>, or values of <see cref="Runtime.SwitchPoint.Place"/>.
    /// </summary>
    public IReadOnlyList<string> ThreadSwitches { get; init; } = [ProcessSwitches.Projects];

    /// <summary>The longest time for which a switch holds up a thread, if the process listens on a port.</summary>
    public SimDuration Preemption { get; init; }

    /// <summary>The assemblies of ASP.NET Core whose static fields are all separate in each process.</summary>
    public IReadOnlyList<string> IsolatedAssemblies { get; init; } = [];

    /// <summary>Handles a message from another process, on the process's thread pool. Null ignores messages.</summary>
    public Action<ApplicationProcess, ProcessRef, object>? OnMessage { get; init; }

    /// <summary>Handles the refusal of a sent message, on the process's thread pool. Null ignores refusals.</summary>
    public Action<ApplicationProcess, ProcessRef, object>? OnRefused { get; init; }

    /// <summary>Returns the options that run a built application at its entry point.</summary>
    public static ApplicationOptions ForAssembly(string path, IReadOnlyList<string>? arguments = null) =>
        new() { AssemblyPath = Path.GetFullPath(path), Arguments = arguments ?? [] };

    /// <summary>Returns the options that run a delegate. The process keeps running after it completes.</summary>
    public static ApplicationOptions ForDelegate(Func<Task> body) => new() { Body = body };
}
