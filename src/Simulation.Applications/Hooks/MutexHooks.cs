using Microsoft.Win32.SafeHandles;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Makes the name of a mutex refer to one mutex on each node, instead of one on the real machine.</summary>
internal static class MutexHooks
{
    private const string Type = "System.Threading.Mutex";

    [Hook(Type, ".ctor(Boolean,String,Boolean&)", When = nameof(IsNamed))]
    private static void Create(Mutex mutex, bool isOwned, string name, out bool isNew)
    {
        NamedMutex named = Find(name);
        isNew = !named.IsOpen;
        mutex.SafeWaitHandle = named.Open(isOwned);
    }

    [Hook(Type, ".ctor(Boolean,String,NamedWaitHandleOptions,Boolean&)", When = nameof(IsNamed))]
    private static void CreateWithOptions(
        Mutex mutex,
        bool isOwned,
        string name,
        NamedWaitHandleOptions options,
        out bool isNew
    ) => Create(mutex, isOwned, name, out isNew);

    [Hook(Type, ".ctor(Boolean,String)", When = nameof(IsNamed))]
    [Hook(Type, ".ctor(Boolean,String,NamedWaitHandleOptions)", When = nameof(IsNamed))]
    private static void CreateOrOpen(Mutex mutex, bool isOwned, string name) =>
        Create(mutex, isOwned, name, out _);

    [Hook(Type, ".ctor(String,", When = nameof(HasName))]
    private static void CreateUnowned(Mutex mutex, string name) => Create(mutex, isOwned: false, name, out _);

    [Hook(Type, "OpenExisting")]
    private static Mutex Open(string name) =>
        TryOpen(name, out Mutex? mutex) ? mutex! : throw new WaitHandleCannotBeOpenedException();

    [Hook(Type, "TryOpenExisting(String,Mutex&)")]
    private static bool TryOpen(string name, out Mutex? mutex)
    {
        mutex = Find(name).IsOpen ? new Mutex(initiallyOwned: false, name) : null;
        return mutex is not null;
    }

    [Hook(Type, "TryOpenExisting(String,NamedWaitHandleOptions")]
    private static bool TryOpenWithOptions(string name, NamedWaitHandleOptions options, out Mutex? mutex) =>
        TryOpen(name, out mutex);

    private static bool IsNamed(Mutex mutex, bool isOwned, string? name) => HasName(mutex, name);

    private static bool HasName(Mutex mutex, string? name) => !string.IsNullOrEmpty(name);

    private static NamedMutex Find(string name)
    {
        ApplicationProcess process = ApplicationProcess.Current;
        string key = $"mutex {process.Node.Index} {name}";
        process.Host.NamedObjects.TryAdd(key, new NamedMutex());
        return (NamedMutex)process.Host.NamedObjects[key];
    }

    /// <summary>A mutex that exists for as long as a process has a handle to it.</summary>
#pragma warning disable CA1001 // The finalizer of its handle frees the mutex after the run.
    private sealed class NamedMutex
#pragma warning restore CA1001
    {
        private readonly List<SafeWaitHandle> _handles = [];
        private Mutex? _mutex;

        public bool IsOpen => _handles.Exists(handle => !handle.IsClosed);

        public SafeWaitHandle Open(bool isOwnedIfNew)
        {
            _mutex = IsOpen ? _mutex! : new Mutex(isOwnedIfNew);
            var handle = new SafeWaitHandle(_mutex.SafeWaitHandle.DangerousGetHandle(), ownsHandle: false);
            _handles.RemoveAll(other => other.IsClosed);
            _handles.Add(handle);
            ApplicationProcess.Current.Handles.Add(handle);
            return handle;
        }
    }
}
