using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// Detects input drift immediately, and accuracy loss once labels arrive. Its state is lost in a crash.
/// </summary>
internal sealed class DriftMonitor(DriftOptions options, ModelEnvironment data, RegistryMeters meters)
{
    private const int Millionths = 1_000_000;

    private readonly Queue<long?> _recentInputs = new();
    private readonly Queue<Labels> _labels = new();
    private ModelVersion? _version;
    private DriftTest? _test;
    private bool _isDrifting;
    private bool _isInaccurate;
    private long _labelledCount;
    private long _correctCount;

    /// <summary>Whether the last comparison found drift.</summary>
    public bool IsDrifting => _isDrifting;

    /// <summary>Adds a model server's recent inputs to the window.</summary>
    public void AddInputs(IReadOnlyList<long?> inputs)
    {
        foreach (long? input in inputs)
        {
            _recentInputs.Enqueue(input);
        }

        while (_recentInputs.Count > options.Window)
        {
            _recentInputs.Dequeue();
        }
    }

    /// <summary>Compares the window with a version's training data. Returns true when drift begins.</summary>
    public bool DetectDrift(ModelVersion version, SimTime now)
    {
        if (_recentInputs.Count < options.Window)
        {
            return false;
        }

        if (!ReferenceEquals(version, _version))
        {
            _version = version;
            _test = new DriftTest(version.TrainedOn, options.Bins);
        }

        long psi = _test!.StabilityIndex(_recentInputs);
        long ks = _test.KsStatistic(_recentInputs);
        meters.Psi.Record(psi);
        meters.Ks.Record(ks);
        bool wasDrifting = _isDrifting;
        _isDrifting = (options.Test == DriftMeasure.Psi ? psi : ks) > options.Above.Millionths;
        if (wasDrifting || !_isDrifting)
        {
            return false;
        }

        if (data.HasDrifted(version))
        {
            meters.DriftDetectionDelay.Record(now - data.ChangedAt);
        }
        else
        {
            meters.FalseAlarms.Add();
        }

        return true;
    }

    /// <summary>
    /// Processes the labels that have arrived. Returns true when a version's accuracy first falls below its
    /// tolerance.
    /// </summary>
    public bool DetectAccuracyLoss(int number, SimTime now, ChallengerTrial? trial)
    {
        while (data.Labels.TryPeek(out Labels next) && next.KnownAt <= now)
        {
            data.Labels.Dequeue();
            trial?.AddLabels(next);
            if (next.Version != number)
            {
                continue;
            }

            _labels.Enqueue(next);
            _labelledCount += next.Answers;
            _correctCount += next.Correct;
        }

        while (_labels.TryPeek(out Labels oldest) && CanDrop(oldest, number))
        {
            _labels.Dequeue();
            _labelledCount -= oldest.Answers;
            _correctCount -= oldest.Correct;
        }

        if (_labelledCount < options.Window)
        {
            return false;
        }

        bool wasInaccurate = _isInaccurate;
        long quality = data.VersionOf(number).Options.Quality.Millionths;
        _isInaccurate = _correctCount * Millionths / _labelledCount < quality - options.Tolerance.Millionths;
        if (wasInaccurate || !_isInaccurate)
        {
            return false;
        }

        meters.LabelDetectionDelay.Record(now - data.ChangedAt);
        return true;
    }

    /// <summary>
    /// Fits a distribution to the window, for a retrained version. Returns null if there are no inputs.
    /// </summary>
    public InputDistribution? FitDistribution()
    {
        long[] present = [.. _recentInputs.OfType<long>()];
        if (present.Length == 0)
        {
            return null;
        }

        long mean = (long)(present.Aggregate((Int128)0, (sum, input) => sum + input) / present.Length);
        double squares = present.Sum(input => (double)(input - mean) * (input - mean));
        return new InputDistribution(mean, Math.Max(1, (long)Math.Sqrt(squares / present.Length)));
    }

    /// <summary>
    /// Returns whether the oldest labels can be dropped: they are for another version, or are not needed.
    /// </summary>
    private bool CanDrop(Labels oldest, int number) =>
        oldest.Version != number || _labelledCount - oldest.Answers >= options.Window;
}
