namespace Simulation.Results.Running;

/// <summary>The number of times that a kind of component event occurred.</summary>
public sealed record HappeningCount(string Name, int Count);
