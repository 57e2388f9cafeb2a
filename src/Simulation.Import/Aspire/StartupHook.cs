using System.Collections;
using System.Diagnostics;

#pragma warning disable CA1050, MA0047, RCS1110 // The runtime looks for this name outside any namespace.

/// <summary>Runs inside an AppHost, and prints the replica counts that its manifest leaves out.</summary>
internal sealed class StartupHook : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>The first word of a line, which is followed by a count and the name of a resource.</summary>
    public const string Prefix = "simlab-replicas";

    public static void Initialize() => _ = DiagnosticListener.AllListeners.Subscribe(new StartupHook());

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Aspire.Hosting")
        {
            _ = value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (
            value is not ("DistributedApplicationBuilt", { } application)
            || application
                .GetType()
                .Assembly.GetType("Aspire.Hosting.ApplicationModel.DistributedApplicationModel")
                is not { } model
        )
        {
            return;
        }

        foreach (
            object resource in Items(
                (Get(application, "Services") as IServiceProvider)?.GetService(model),
                "Resources"
            )
        )
        {
            object? annotation = Items(resource, "Annotations")
                .LastOrDefault(one => one.GetType().Name == "ReplicaAnnotation");
            Console.WriteLine($"{Prefix} {Get(annotation, "Replicas") ?? 1} {Get(resource, "Name")}");
        }
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    private static object? Get(object? target, string property) =>
        target?.GetType().GetProperties().FirstOrDefault(one => one.Name == property)?.GetValue(target);

    private static IEnumerable<object> Items(object? target, string property) =>
        (Get(target, property) as IEnumerable)?.Cast<object>() ?? [];
}
