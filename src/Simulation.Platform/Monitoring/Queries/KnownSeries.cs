namespace Simulation.Platform.Monitoring.Queries;

/// <summary>A series name that queries may use. <c>Labels</c> is null if its labels are unknown.</summary>
internal sealed record KnownSeries(string Name, bool IsCounter, IReadOnlyList<string>? Labels);
