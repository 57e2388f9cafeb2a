using System.Runtime.CompilerServices;
using Simulation.Runtime;

namespace Simulation.Applications.Threading;

/// <summary>The internals with which the .NET thread pool runs work items.</summary>
internal static class PrivateThreadMembers
{
    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    public static extern void DispatchWorkItem(
        [UnsafeAccessorType("System.Threading.ThreadPoolWorkQueue, " + HookAttribute.CoreLibrary)]
            object? type,
        object work,
        Thread thread
    );

    /// <summary>Clears the execution and synchronization contexts that a work item has left on a thread.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    public static extern void ResetThreadPoolThread(ExecutionContext? type, Thread thread);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_isThreadPool")]
    public static extern ref bool IsThreadPoolThread(Thread thread);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod, Name = "get_CurrentOSThreadId")]
    public static extern ulong CurrentOSThreadId(Thread? type);
}
