using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>The statistic used to detect drift.</summary>
internal enum DriftMeasure
{
    /// <summary>The population stability index.</summary>
    Psi,

    /// <summary>The Kolmogorov-Smirnov distance.</summary>
    Ks,
}

/// <summary>The action taken when input drift is detected.</summary>
internal enum DriftAnswer
{
    /// <summary>Only emits an event.</summary>
    Alert,

    /// <summary>Makes the previous version the champion.</summary>
    Rollback,

    /// <summary>Trains a new version on the inputs in the window.</summary>
    Retrain,
}

/// <summary>The options under <c>drift</c>: the input data and the drift monitor.</summary>
internal sealed record DriftOptions : IValidatedOptions
{
    /// <summary>The minimum number of inputs per bin, below which the PSI is mostly noise.</summary>
    private const int InputsPerBinMin = 10;

    [Option(
        "The initial input distribution, which the listed versions were trained on. Write it as "
            + "normal(mean, deviation)."
    )]
    public string Before { get; init; } = "normal(0, 1)";

    [Option("The input distribution from the time 'from' onwards.")]
    public string After { get; init; } = "normal(0, 1)";

    [Option(
        "The time at which inputs change from 'before' to 'after'. If off, they do not change.",
        Min = "0s"
    )]
    public SimDuration? From { get; init; }

    [Option("The number of recent inputs that are compared with the training data.", Min = "20")]
    public int Window { get; init; } = 1_000;

    [Option(
        "The statistic that is compared with 'above'. Either psi (population stability index) or ks "
            + "(Kolmogorov-Smirnov distance)."
    )]
    public DriftMeasure Test { get; init; }

    [Option(
        "The number of equal-frequency bins for the population stability index.",
        Min = "2",
        Max = "100000"
    )]
    public int Bins { get; init; } = 10;

    [Option(
        "The threshold above which the statistic indicates drift. Write a PSI of 0.1 as 10%.",
        Min = "0.1%"
    )]
    public Ratio Above { get; init; } = new(100_000);

    [Option(
        "The action taken on drift. alert: only emit an event. rollback: serve the previous entry in "
            + "'versions'. retrain: train a version on recent inputs and make it the champion, or the "
            + "challenger if 'canary' or 'shadow' is set."
    )]
    public DriftAnswer Then { get; init; }

    [Option("The duration of retraining if no pipeline performs it.", Min = "1s")]
    public SimDuration Training { get; init; } = 3_600.Seconds;

    [Option(
        "The accuracy that a version loses per standard deviation between the means of its inputs and "
            + "its training data."
    )]
    public Ratio Loss { get; init; } = new(200_000);

    [Option("The delay until the ground truth label of a prediction is available.", Min = "0s")]
    public SimDuration LabelDelay { get; init; } = 86_400.Seconds;

    [Option(
        "How far accuracy may fall below a version's 'quality' before the loss is reported.",
        Min = "0.1%"
    )]
    public Ratio Tolerance { get; init; } = new(50_000);

    /// <summary>The parsed initial distribution.</summary>
    internal InputDistribution InitialDistribution => InputDistribution.Parse(Before)!.Value;

    /// <summary>The parsed distribution after the change.</summary>
    internal InputDistribution DriftedDistribution => InputDistribution.Parse(After)!.Value;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        (string Key, string Text)[] distributions = [("before", Before), ("after", After)];
        foreach (
            (string key, string text) in distributions.Where(distribution =>
                InputDistribution.Parse(distribution.Text) is null
            )
        )
        {
            yield return (
                key,
                $"'{text}' is not an input distribution: write normal(mean, deviation), such as normal(0, "
                    + "1)"
            );
        }

        if (Window < Bins * InputsPerBinMin)
        {
            yield return (
                "window",
                $"{Bins} 'bins' need a 'window' of at least {Bins * InputsPerBinMin} inputs, or the result "
                    + "is noise"
            );
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (From is null && After != Before)
        {
            yield return ("after", "'after' has no effect without 'from'");
        }
    }
}
