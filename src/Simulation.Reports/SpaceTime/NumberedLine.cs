using Simulation.Reports.Traces;

namespace Simulation.Reports.SpaceTime;

/// <summary>A trace record with its position, which restores the order of records that have the same time.</summary>
internal sealed record NumberedLine(long Position, TraceLine Line);
