namespace Simulation.Tests.Agreement;

/// <summary>One seed's answers next to those of one real run.</summary>
internal sealed record Comparison(ulong Seed, object Real, object Simulated, string[] Differences)
{
    public bool Agrees => Differences.Length == 0;

    public override string ToString() =>
        $"seed {Seed} {(Agrees ? "agrees" : $"differs in {string.Join(" and ", Differences)}")}:\n"
        + $"  real      {Real}\n  simulated {Simulated}";
}

/// <summary>The result of simulating a recording until it is clear whether it agrees.</summary>
/// <param name="Agrees">Whether the model agrees with the recording.</param>
/// <param name="Comparisons">The comparisons that were made. The first is that of seed 1 with the first run.</param>
internal sealed record Replay(bool Agrees, IReadOnlyList<Comparison> Comparisons)
{
    public const int Seeds = 5;

    /// <summary>The seeds within which a close race must have the real outcome.</summary>
    public const int CloseRaceSeeds = 20;

    /// <summary>
    /// Replays a recording. It agrees if any seed has all answers of any real run. If it is strict, most seeds must
    /// have those of its median run.
    /// </summary>
    public static Replay Of(Recording recording, int seeds = Seeds)
    {
        int missing = recording.Strict ? (seeds / 2) + 1 : 1;
        List<Comparison> comparisons = [];
        for (int seed = 1; seed <= seeds && missing > 0; seed++)
        {
            comparisons.AddRange(recording.Compare((ulong)seed));
            missing -= comparisons[^1].Agrees ? 1 : 0;
        }

        return new(missing == 0, comparisons);
    }

    public override string ToString() => string.Join("\n", Comparisons);
}
