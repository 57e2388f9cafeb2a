using Simulation.Kernel.Time;

namespace Simulation.Reports.Files;

/// <summary>The node states at a run's first failure, which a lean result stores.</summary>
/// <param name="At">The time of the failure. The states include all events at that time.</param>
/// <param name="States">The processes that describe a state.</param>
internal sealed record FailureStates(
    SimTime At,
    IReadOnlyList<(string Node, string Process, string State)> States
)
{
    public const string Name = "nodes-at-failure.json";

    /// <summary>
    /// Reads the states in a run's folder. Returns null if the file is missing or damaged, or if it is a link, because
    /// the server shows its content.
    /// </summary>
    public static FailureStates? Read(string folder) =>
        new FileInfo(Path.Combine(folder, Name)) is { Exists: true, LinkTarget: null, Length: > 0 } file
            ? StoredJson.Read(file.FullName, root => new FailureStates(
                new SimTime(root.GetProperty("at_ns").GetInt64()),
                [
                    .. root.GetProperty("nodes")
                        .EnumerateArray()
                        .Select(one => (one.Text("name"), one.Text("process"), one.Text("state"))),
                ]
            ))
            : null;

    /// <summary>Returns the content of the file.</summary>
    public string ToJson() =>
        JsonText.Write(
            new JsonMap()
                .With("at_ns", At.Nanoseconds)
                .With(
                    "nodes",
                    States.Select(one =>
                        new JsonMap()
                            .With("name", one.Node)
                            .With("process", one.Process)
                            .With("state", one.State)
                    )
                )
        );
}
