using Simulation.Kernel.Networking;

namespace Simulation.Components.Scrapes;

/// <summary>A time series that a process exposes to scrapers.</summary>
/// <param name="Name">The metric name, such as <c>requests</c>.</param>
/// <param name="IsCounter">True for a counter, which resets to 0 when the process starts. False for a gauge.</param>
/// <param name="Labels">The label names and values, such as <c>code</c> and <c>5xx</c>.</param>
internal sealed record ExposedSeries(
    string Name,
    bool IsCounter,
    IReadOnlyList<KeyValuePair<string, string>> Labels
);

/// <summary>The series that a process exposes, in the order of their values.</summary>
internal sealed record Exposition(IReadOnlyList<ExposedSeries> Series);

/// <summary>A request for the current metrics of a process.</summary>
/// <param name="Number">The request id, which the reply repeats.</param>
internal sealed record Scrape(long Number);

/// <summary>The reply to a <see cref="Scrape"/>.</summary>
/// <param name="Number">See <see cref="Scrape.Number"/>.</param>
/// <param name="Exposition">The series. This is the same instance for the lifetime of the process.</param>
/// <param name="Values">The current value of each series.</param>
internal sealed record Scraped(long Number, Exposition Exposition, IReadOnlyList<double> Values) : ISized
{
    /// <summary>The typical compressed size of a sample with its name and labels.</summary>
    private const int SampleBytes = 16;

    /// <inheritdoc/>
    public long PayloadBytes => (long)SampleBytes * Values.Count;
}
