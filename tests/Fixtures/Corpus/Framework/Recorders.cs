using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Tracing;

namespace Corpus;

internal sealed class EventRecorder(string name) : EventListener
{
    public ConcurrentQueue<string> Names { get; } = new();

    protected override void OnEventSourceCreated(EventSource source)
    {
        if (source.Name == name)
        {
            EnableEvents(source, EventLevel.Informational);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs data) => Names.Enqueue(data.EventName);
}

internal static class ActivityRecorder
{
    public static ConcurrentQueue<Activity> Listen(params string[] sources)
    {
        var stopped = new ConcurrentQueue<Activity>();
        ActivitySource.AddActivityListener(
            new ActivityListener
            {
                ShouldListenTo = source => sources.Contains(source.Name),
                Sample = (ref ActivityCreationOptions<ActivityContext> _) =>
                    ActivitySamplingResult.AllDataAndRecorded,
                ActivityStopped = stopped.Enqueue,
            }
        );
        return stopped;
    }
}

internal sealed class Observer<T>(Action<T> next) : IObserver<T>
{
    public void OnNext(T value) => next(value);

    public void OnError(Exception error) => throw error;

    public void OnCompleted() { }
}
