namespace Simulation.Platform.Monitoring.Series;

/// <summary>The identity of a series: its metric name and labels.</summary>
internal sealed record SeriesName(string Name, LabelSet Labels);

/// <summary>Samples or staleness markers for several series at one instant.</summary>
/// <param name="Time">The timestamp, in milliseconds.</param>
/// <param name="Names">The series. Batches for the same series share one list instance.</param>
/// <param name="Values">The values, in the same order.</param>
internal sealed record SampleBatch(long Time, IReadOnlyList<SeriesName> Names, IReadOnlyList<double> Values);
