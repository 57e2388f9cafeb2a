using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Applies signals, exits and handles to the simulated process instead of simlab's own.</summary>
internal static class LifetimeHooks
{
    private const string Signals = "System.Runtime.InteropServices.PosixSignalRegistration";
    private const string ProcessType = "System.Diagnostics.Process";
    private const int KilledExitCode = 128 + 9;

    private static ApplicationProcess Current => ApplicationProcess.Current;

    [Hook("System.Environment", "Exit")]
    private static void Exit(int exitCode)
    {
        Current.ExitWith(exitCode);
        SimThread.Current.ThrowIfEnded();
    }

    [Hook("System.Environment", "FailFast(String")]
    private static void FailFast(string? message)
    {
        Current.Fail("Process terminated.", $"{message}\n{Environment.StackTrace}");
        SimThread.Current.ThrowIfEnded();
    }

    [Hook(ProcessType, "Kill", Assembly = ProcessType)]
    private static void Kill(Process process)
    {
        if (process.Id != Environment.ProcessId)
        {
            throw Current.Host.Unsupported("other processes (Process.Kill)");
        }

        Current.Stop(KilledExitCode, failure: null);
        SimThread.Current.ThrowIfEnded();
    }

    [Hook(Signals, "Create")]
    private static object Register(PosixSignal signal, Action<PosixSignalContext> handler)
    {
        object registration = RuntimeHelpers.GetUninitializedObject(typeof(PosixSignalRegistration));
        if (signal == PosixSignal.SIGTERM)
        {
            Current.TerminationHandlers.Add((registration, handler));
        }

        SuppressFinalizer(registration);
        return registration;
    }

    [Hook(Signals, "Dispose")]
    private static void Unregister(object registration) =>
        Current.TerminationHandlers.RemoveAll(entry => entry.Registration == registration);

    /// <summary>
    /// Adds an exit handler, unless a shared type's static constructor adds it. That handler would dispose state which
    /// other processes still use.
    /// </summary>
    [Hook("System.AppDomain", "add_ProcessExit")]
    private static void AddExitHandler(object domain, EventHandler? handler)
    {
        if (!StaticStorage.IsInitializingSharedType())
        {
            Current.ExitHandlers += handler;
        }
    }

    [Hook("System.AppDomain", "remove_ProcessExit")]
    private static void RemoveExitHandler(object domain, EventHandler? handler) =>
        Current.ExitHandlers -= handler;

    [Hook("System.AppDomain", "add_UnhandledException")]
    private static void AddExceptionHandler(object domain, UnhandledExceptionEventHandler? handler) =>
        Current.UnhandledExceptionHandlers += handler;

    [Hook("System.AppDomain", "remove_UnhandledException")]
    private static void RemoveExceptionHandler(object domain, UnhandledExceptionEventHandler? handler) =>
        Current.UnhandledExceptionHandlers -= handler;

    [Hook("System.AppDomain", "add_FirstChanceException")]
    private static void AddThrowHandler(
        object domain,
        EventHandler<FirstChanceExceptionEventArgs>? handler
    ) => Current.FirstChanceHandlers += handler;

    [Hook("System.AppDomain", "remove_FirstChanceException")]
    private static void RemoveThrowHandler(
        object domain,
        EventHandler<FirstChanceExceptionEventArgs>? handler
    ) => Current.FirstChanceHandlers -= handler;

    /// <summary>Ignores handlers that would run outside the simulation, or for other processes.</summary>
    [Hook("System.Runtime.Loader.AssemblyLoadContext", "add_Unloading")]
    [Hook("System.Threading.Tasks.TaskScheduler", "add_UnobservedTaskException")]
    [Hook("System.Runtime.ExceptionServices.ExceptionHandling", "SetUnhandledExceptionHandler")]
    private static void Ignore() { }

    /// <summary>Records the handles that a crash must close, and keeps an ended process from opening more.</summary>
    [Hook("System.Runtime.InteropServices.SafeHandle", ".ctor", RunsBefore = true)]
    private static void OnHandleCreated(SafeHandle handle)
    {
        if (handle is SafeFileHandle || ApplicationLoadContext.IsIsolated(handle.GetType().Assembly))
        {
            SimThread.Current.ThrowIfEnded();
            Current.Handles.Add(handle);
        }
    }

#pragma warning disable CA1816 // The object is not an instance of this class.
    private static void SuppressFinalizer(object target) => GC.SuppressFinalize(target);
#pragma warning restore CA1816
}
