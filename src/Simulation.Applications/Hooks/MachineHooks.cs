using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>
/// Hides the real machine, its garbage collector and its JIT compiler. Applications put such facts into messages,
/// for example into a User-Agent header or a load report, and runs would then differ.
/// </summary>
internal static class MachineHooks
{
    private const string Information = "System.Runtime.InteropServices.RuntimeInformation";
    private const string ProcessType = "System.Diagnostics.Process";
    private const string MemoryData = "System.GCMemoryInfoData, " + HookAttribute.CoreLibrary;
    private const long TotalMemoryBytes = 8L << 30;

    [Hook("System.Environment", "get_MachineName")]
    private static string MachineName() => ApplicationProcess.Current.Node.Name;

    [Hook("System.Environment", "get_ProcessorCount")]
    private static int ProcessorCount() => ApplicationProcess.Current.Environment.ProcessorCount;

    /// <summary>Keeps the framework from spinning before it waits, because no other thread can run meanwhile.</summary>
    [Hook("System.Environment", "get_IsSingleProcessor")]
    private static bool IsSingleProcessor() => true;

    [Hook("System.Environment", "get_UserName")]
    private static string UserName() => "app";

    [Hook(Information, "get_OSDescription")]
    private static string OSDescription() => "simlab";

    [Hook(Information, "get_FrameworkDescription")]
    private static string FrameworkDescription() => $".NET {Version()}";

    [Hook("System.Environment", "get_Version")]
    private static Version Version() => new(typeof(object).Assembly.GetName().Version!.Major, 0, 0);

    [Hook("System.Environment", "get_OSVersion", When = nameof(IsLinux))]
    private static OperatingSystem OSVersion() => new(PlatformID.Unix, new Version(6, 0, 0, 0));

    [Hook(Information, "get_OSArchitecture")]
    [Hook(Information, "get_ProcessArchitecture")]
    private static Architecture ProcessorArchitecture() => Architecture.X64;

    /// <summary>Returns the id of a container's main process.</summary>
    [Hook("System.Environment", "get_ProcessId")]
    [Hook(ProcessType, "get_Id", Assembly = ProcessType, When = nameof(IsCurrentProcess))]
    private static int ProcessId() => 1;

    [Hook(ProcessType, "GetCurrentProcess", Assembly = ProcessType)]
    private static Process CurrentProcess()
    {
        using HookTable.Suspension suspension = HookTable.Suspend();
        var process = Process.GetCurrentProcess();

        // On first use, .NET compares /proc with the process id, which must be the real one then.
        _ = process.ProcessName;
        return process;
    }

    [Hook(ProcessType, "get_StartTime", Assembly = ProcessType)]
    private static DateTime StartTime() => ApplicationProcess.Current.Host.StartDate;

    [Hook("System.GC", "GetTotalMemory(Boolean)")]
    [Hook("System.GC", "GetTotalAllocatedBytes(Boolean)")]
    [Hook("System.Environment", "get_WorkingSet")]
    [Hook(ProcessType, "get_WorkingSet64", Assembly = ProcessType)]
    [Hook(ProcessType, "get_PeakWorkingSet64", Assembly = ProcessType)]
    [Hook(ProcessType, "get_PrivateMemorySize64", Assembly = ProcessType)]
    [Hook(ProcessType, "get_VirtualMemorySize64", Assembly = ProcessType)]
    private static long UsedMemoryBytes() => 100L << 20;

    [Hook("System.GC", "GetTotalPauseDuration")]
    [Hook(ProcessType, "get_TotalProcessorTime", Assembly = ProcessType)]
    [Hook(ProcessType, "get_UserProcessorTime", Assembly = ProcessType)]
    [Hook(ProcessType, "get_PrivilegedProcessorTime", Assembly = ProcessType)]
    private static TimeSpan NoTime() => TimeSpan.Zero;

    [Hook("System.Environment", "get_CpuUsage")]
    private static Environment.ProcessCpuUsage CpuUsage() => default;

    [Hook("System.GC", "CollectionCount(Int32)")]
    private static int CollectionCount() => 0;

    [Hook("System.GC", "GetGCMemoryInfo")]
    private static GCMemoryInfo MemoryStatus()
    {
        object data = RuntimeHelpers.GetUninitializedObject(Type.GetType(MemoryData)!);
        AvailableBytes(data) = TotalMemoryBytes;
        HighLoadBytes(data) = TotalMemoryBytes / 10 * 9;
        const BindingFlags Internal = BindingFlags.Instance | BindingFlags.NonPublic;
        return (GCMemoryInfo)Activator.CreateInstance(typeof(GCMemoryInfo), Internal, null, [data], null)!;
    }

    [Hook("System.GC", "Collect")]
    [Hook("System.GC", "WaitForPendingFinalizers")]
    [Hook("System.Diagnostics.Tracing.CounterGroup", "EnableTimer")]
    [Hook("System.Diagnostics.Tracing.EventPipeEventDispatcher", "SendCommand")]
    [Hook("System.IO.FileSystemWatcher", "StartRaisingEvents", Assembly = "System.IO.FileSystem.Watcher")]
    private static void Ignore() { }

    [Hook("System.WeakReference", "Create", RunsBefore = true)]
    [Hook("System.WeakReference", "set_Target", RunsBefore = true)]
    [Hook("System.WeakReference`1", "Create", RunsBefore = true)]
    [Hook("System.WeakReference`1", "SetTarget", RunsBefore = true)]
    private static void KeepAlive(object reference, object? target)
    {
        if (target is not null)
        {
            ApplicationProcess.Current.Host.WeakTargets.Add(target);
        }
    }

    /// <summary>Removes the frames of libraries from a stack trace, because they vary with inlining.</summary>
    [Hook("System.Diagnostics.StackTrace", "ToString(TraceFormat,StringBuilder)", RunsBefore = true)]
    private static void KeepUserFrames(StackTrace trace)
    {
        StackFrame[] frames = Array.FindAll(trace.GetFrames(), frame =>
            frame.GetMethod() is { } method && ApplicationLoadContext.IsUserCode(method.Module.Assembly)
        );
        Frames(trace) = frames;
        FrameCount(trace) = frames.Length;
        SkippedCount(trace) = 0;
    }

    private static bool IsLinux() => OperatingSystem.IsLinux();

    private static bool IsCurrentProcess(Process process)
    {
        using var _ = HookTable.Suspend();
        return process.Id == Environment.ProcessId;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_totalAvailableMemoryBytes")]
    private static extern ref long AvailableBytes([UnsafeAccessorType(MemoryData)] object data);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_highMemoryLoadThresholdBytes")]
    private static extern ref long HighLoadBytes([UnsafeAccessorType(MemoryData)] object data);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_stackFrames")]
    private static extern ref StackFrame[]? Frames(StackTrace trace);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_numOfFrames")]
    private static extern ref int FrameCount(StackTrace trace);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_methodsToSkip")]
    private static extern ref int SkippedCount(StackTrace trace);
}
