using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// The options under <c>promotion</c>, which decide when a challenger becomes the champion.
/// </summary>
internal sealed record PromotionOptions
{
    [Option("The number of labelled predictions needed from each version before a decision.", Min = "10")]
    public int Labels { get; init; } = 1_000;

    [Option(
        "How far the challenger's accuracy may be below the champion's. Beyond this, it is rolled back.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Tolerance { get; init; } = new(20_000);
}

/// <summary>Compares the accuracy of a challenger and the champion over the same period.</summary>
internal sealed class ChallengerTrial(PromotionOptions options, int champion, int challenger)
{
    private Score _championScore;
    private Score _challengerScore;

    /// <summary>The indexes of the compared versions.</summary>
    public (int Champion, int Challenger) Versions => (champion, challenger);

    /// <summary>Whether the challenger is accurate enough, or null until there are enough labels.</summary>
    public bool? HasPassed =>
        Math.Min(_championScore.Answers, _challengerScore.Answers) < options.Labels
            ? null
            : _challengerScore.Millionths >= _championScore.Millionths - options.Tolerance.Millionths;

    /// <summary>Adds labels, which must arrive in prediction order.</summary>
    public void AddLabels(Labels labels)
    {
        if (labels.Version == challenger)
        {
            _challengerScore = _challengerScore.With(labels);
        }
        else if (labels.Version == champion && _challengerScore.Answers > 0)
        {
            _championScore = _championScore.With(labels);
        }
    }

    private readonly record struct Score(long Answers, long Correct)
    {
        public long Millionths => Correct * Ratio.One.Millionths / Answers;

        public Score With(Labels labels) => new(Answers + labels.Answers, Correct + labels.Correct);
    }
}
