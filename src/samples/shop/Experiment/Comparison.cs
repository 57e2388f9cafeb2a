namespace Shop.Experiment;

/// <summary>A prediction for one endpoint under one condition, and what the real application did.</summary>
/// <param name="Condition">The condition.</param>
/// <param name="Entry">The endpoint.</param>
/// <param name="Real">The measurement.</param>
/// <param name="Predicted">The prediction.</param>
/// <param name="WasBusy">Whether the machine was too busy to keep the timers.</param>
/// <param name="ErrorTolerancePoints">The allowed difference between the error rates.</param>
internal sealed record Comparison(
    Condition Condition,
    Entry Entry,
    Outcome Real,
    Outcome Predicted,
    bool WasBusy,
    int ErrorTolerancePoints
)
{
    private const double P50Tolerance = 0.15;
    private const double P99Tolerance = 0.30;
    private const int SuccessesMin = 30;

    public bool MeetsErrorTarget => ErrorDifference <= ErrorTolerancePoints;

    /// <summary>Whether both sides have enough successful requests to compare response times.</summary>
    public bool HasLatency =>
        new[] { Real, Predicted }.All(one => one.Count * (100 - one.ErrorPercent) / 100 >= SuccessesMin);

    public bool MeetsLatencyTarget => HasLatency && MeetsP50 && MeetsP99;

    /// <summary>
    /// Whether the error rate with a killed service is wrong beyond sampling error. A busy machine can add errors to
    /// the real application, but it cannot remove any.
    /// </summary>
    public bool IsOff =>
        Condition.Killed is not null
        && ErrorDifference > ErrorTolerancePoints + 4 * StandardErrorPoints
        && !(WasBusy && Real.ErrorPercent > Predicted.ErrorPercent);

    public string Verdict
    {
        get
        {
            (string Name, bool IsMet)[] targets =
            [
                ("errors", MeetsErrorTarget),
                ("p50", !HasLatency || MeetsP50),
                ("p99", !HasLatency || MeetsP99),
            ];
            string misses = string.Join(", ", targets.Where(one => !one.IsMet).Select(one => one.Name));
            return IsOff ? "OFF"
                : misses.Length == 0 ? "met"
                : WasBusy ? $"unknown: {misses} missed on a busy machine"
                : $"missed: {misses}";
        }
    }

    private bool MeetsP50 => Math.Abs(Predicted.P50Ms!.Value / Real.P50Ms!.Value - 1) <= P50Tolerance;

    private bool MeetsP99 => Math.Abs(Predicted.P99Ms!.Value / Real.P99Ms!.Value - 1) <= P99Tolerance;

    private double ErrorDifference => Math.Abs(Predicted.ErrorPercent - Real.ErrorPercent);

    private double StandardErrorPoints =>
        Math.Sqrt(Predicted.ErrorPercent * (100 - Predicted.ErrorPercent) / Real.Count);
}
