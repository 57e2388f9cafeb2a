namespace Simulation.Import.Model;

/// <summary>The place of a replica, with the names in the input. A part that no input gives is null.</summary>
internal sealed record Location(string? Cloud, string? Region, string? Zone);
