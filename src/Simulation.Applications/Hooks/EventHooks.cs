using System.Diagnostics.Tracing;
using System.Runtime.CompilerServices;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>
/// Shows an <see cref="EventListener"/> only the events of the same process. Each process has its own lists of sources
/// and listeners, but most sources of the framework exist only once.
/// </summary>
internal static class EventHooks
{
    private const string Listener = "System.Diagnostics.Tracing.EventListener";
    private const string Dispatcher =
        "System.Diagnostics.Tracing.EventDispatcher, " + HookAttribute.CoreLibrary;

    /// <summary>The id of the event in which a source reports its own error.</summary>
    private const int ErrorEventId = -1;

    [Hook(Listener, ".ctor", RunsBefore = true)]
    private static void OnListenerCreated(EventListener listener)
    {
        ApplicationProcess process = ApplicationProcess.Current;
        EventSource[] shared = SharedSources();
        EventSource[] known = [.. EventSource.GetSources()];
        foreach (EventSource source in shared)
        {
            if (
                !known.Contains(source)
                && process.Environment.LoadContext?.Uses(source.GetType().Assembly) != false
            )
            {
                AddEventSource(null, source);
            }
        }

        process.Handles.Add(new Subscription(listener));
    }

    [Hook(Listener, "AddEventSource", RunsBefore = true)]
    private static void OnSourceCreated(EventSource source)
    {
        if (StaticStorage.IsInitializingSharedType() && !SharedSources().Contains(source))
        {
            using var _ = HookTable.Suspend();
            AddEventSource(null, source);
        }
    }

    [Hook("System.Diagnostics.Tracing.EventSource", "DispatchToAllListeners")]
    private static void Dispatch(EventSource source, EventWrittenEventArgs written)
    {
        foreach (Subscription own in ApplicationProcess.Current.Handles.Of<Subscription>())
        {
            if (
                GetDispatcher(source, own.Listener) is { } dispatcher
                && (
                    written.EventId == ErrorEventId
                    || EnabledEvents(dispatcher)?.GetValueOrDefault(written.EventId) == true
                )
            )
            {
                // The source catches the listener's exception.
                OnEventWritten(own.Listener, written);
            }
        }
    }

    private static EventSource[] SharedSources()
    {
        using var _ = HookTable.Suspend();
        return [.. EventSource.GetSources()];
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern void AddEventSource(EventListener? type, EventSource source);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod, Name = "RemoveReferencesToListenerInEventSources")]
    private static extern void Unsubscribe(EventListener? type, EventListener listener);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void OnEventWritten(EventListener listener, EventWrittenEventArgs written);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    [return: UnsafeAccessorType(Dispatcher)]
    private static extern object? GetDispatcher(EventSource source, EventListener listener);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_EventEnabled")]
    private static extern ref Dictionary<int, bool>? EnabledEvents(
        [UnsafeAccessorType(Dispatcher)] object dispatcher
    );

    /// <summary>Takes a listener off the shared sources when its process ends.</summary>
    private sealed class Subscription(EventListener listener) : IDisposable
    {
        public EventListener Listener => listener;

        public void Dispose() => Unsubscribe(null, listener);
    }
}
