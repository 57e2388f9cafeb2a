using System.Text;

namespace Simulation.Reports.Throughput;

/// <summary>Formats throughput curves as CSV.</summary>
internal static class ThroughputTable
{
    /// <summary>
    /// Returns whether a curve has the charted configuration: three replicas and 95% reads.
    /// </summary>
    public static bool IsUsual(ThroughputCurve curve) => curve.Setup is { Replicas: 3, ReadPercent: 95 };

    /// <summary>Returns CSV with every point of every curve. Latencies are in nanoseconds.</summary>
    public static string Csv(IReadOnlyList<ThroughputCurve> curves)
    {
        StringBuilder text = new(
            "family,model,regions,replicas,read_percent,faults,asked_per_second,succeeded_per_second,availability,"
                + "p50_ns,p99_ns,messages_per_operation,bytes_per_operation,is_sustained\n"
        );
        foreach (ThroughputCurve curve in curves)
        {
            foreach (ThroughputPoint point in curve.Points)
            {
                Append(text, curve, point, "none", ReferenceEquals(point, curve.Best) ? "best" : "");
            }

            if (curve.Hurt is { } hurt)
            {
                Append(text, curve, hurt, "standard", "");
            }
        }

        return text.ToString();
    }

    private static void Append(
        StringBuilder text,
        ThroughputCurve curve,
        ThroughputPoint point,
        string faults,
        string mark
    )
    {
        ThroughputSetup setup = curve.Setup;
        text.Append(
            $"{setup.Family},{setup.Model},{setup.Regions},{setup.Replicas},{setup.ReadPercent},{faults},"
        );
        text.Append($"{point.Asked},{Figures.Number(point.Succeeded)},{Figures.Number(point.Availability)},");
        text.Append($"{point.LatencyP50?.Nanoseconds},{point.LatencyP99?.Nanoseconds},");
        text.Append(
            $"{Figures.Number(point.MessagesPerOperation)},{Figures.Number(point.BytesPerOperation)},{mark}\n"
        );
    }
}
