namespace Simulation.Results.Running;

/// <summary>A matrix key and its value in one run.</summary>
public sealed record CellValue(string Key, string Value);
