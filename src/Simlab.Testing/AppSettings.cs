namespace Simlab.Testing;

/// <summary>The options of one application, as the test body has declared them so far.</summary>
internal sealed class AppSettings(string name, string path)
{
    public string Name => name;

    public string Path => path;

    public IReadOnlyList<string> Nodes { get; set; } = [name];

    public IReadOnlyList<string> Arguments { get; set; } = [];

    public OrderedDictionary<string, string> Variables { get; } =
        new() { ["ASPNETCORE_URLS"] = "http://*:8080" };

    public TimeSpan? RestartAfter { get; set; }

    public bool MayCrash { get; set; }

    public bool MustFinish { get; set; }

    public int? Processors { get; set; }

    public IReadOnlyList<string>? ThreadSwitches { get; set; }
}
