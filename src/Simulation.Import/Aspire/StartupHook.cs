using System.Collections;
using System.Diagnostics;
using System.Text;

#pragma warning disable CA1050, MA0047, RCS1110 // The runtime looks for this name outside any namespace.

/// <summary>Runs inside an AppHost, and prints what its manifest leaves out.</summary>
internal sealed class StartupHook : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>The start of each line. The words after the first one are in Base64.</summary>
    public const string Prefix = "simlab-model-";

    /// <summary>The first word of a line with the name of a resource and its replica count.</summary>
    public const string ReplicasLine = Prefix + "replicas";

    /// <summary>The first word of a line with a server, a database and the SQL that creates it.</summary>
    public const string ScriptLine = Prefix + "script";

    /// <summary>The first word of a line with a container and a folder whose files the AppHost generates.</summary>
    public const string FilesLine = Prefix + "files";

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
            Describe(resource);
        }
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    private static void Describe(object resource)
    {
        IEnumerable<object> Annotations(string type) =>
            Items(resource, "Annotations").Where(one => one.GetType().Name == type);

        if (Annotations("ReplicaAnnotation").LastOrDefault() is { } replicas)
        {
            Print(ReplicasLine, Get(resource, "Name"), Get(replicas, "Replicas"));
        }

        if (Annotations("PostgresCreateDatabaseScriptAnnotation").LastOrDefault() is { } script)
        {
            object? server = Get(Get(resource, "Parent"), "Name");
            Print(ScriptLine, server, Get(resource, "DatabaseName"), Get(script, "Script"));
        }

        foreach (object files in Annotations("ContainerFileSystemCallbackAnnotation"))
        {
            Print(FilesLine, Get(resource, "Name"), Get(files, "DestinationPath"));
        }
    }

    private static void Print(string start, params object?[] values) =>
        Console.WriteLine(
            values.Aggregate(start, (line, value) =>
                line + " " + Convert.ToBase64String(Encoding.UTF8.GetBytes($"{value}"))
            )
        );

    private static object? Get(object? target, string property) =>
        target?.GetType().GetProperties().FirstOrDefault(one => one.Name == property)?.GetValue(target);

    private static IEnumerable<object> Items(object? target, string property) =>
        (Get(target, property) as IEnumerable)?.Cast<object>() ?? [];
}
