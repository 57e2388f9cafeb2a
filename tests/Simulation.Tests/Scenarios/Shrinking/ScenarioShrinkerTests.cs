using Simulation.Language.Shrinking;

namespace Simulation.Tests.Scenarios.Shrinking;

public sealed class ScenarioShrinkerTests
{
    private const string Noisy = """
        scenario: v1
        name: noisy
        seed: 7
        duration: 64s
        faults:
          - {id: one, inject: partition}
          - {id: two, inject: crash}
          - {id: three, inject: pause}
        workload:
          - {name: users, rate: 100/s, clients: {eu: 8}}

        """;

    [Fact]
    public void Shrinking_removes_everything_that_the_failure_does_not_need()
    {
        var shrinker = new ScenarioShrinker(
            text => text.Contains("inject: crash") && text.Contains("rate:"),
            () => false
        );

        string smallest = shrinker.Shrink(Noisy);

        Assert.StartsWith(
            "scenario: v1\nname: noisy\nseed: 7\nfaults:\n  - inject: crash\nworkload:\n  - name: users\n    "
                + "rate: 1/s\n",
            smallest
        );
    }

    [Theory]
    [InlineData("at: 9s", "faults:\n  - inject: crash\n    at: 9s\n")]
    [InlineData("every: 4s", "faults:\n  - inject: crash\n    every: 4s\n")]
    public void A_repeating_fault_becomes_the_repetition_that_matters_or_keeps_its_interval(
        string needed,
        string expected
    )
    {
        const string Repeating = "faults: [{inject: crash, at: 1s, for: 1s, every: 4s, until: 30s}]";
        var shrinker = new ScenarioShrinker(
            text =>
                text.Contains("inject: crash")
                && (
                    text.Contains(needed)
                    || text.Contains("every: 2s")
                    || (text.Contains("every: 4s") && text.Contains("at: 1s") && needed == "at: 9s")
                ),
            () => false
        );

        Assert.Equal(expected, shrinker.Shrink(Repeating));
    }

    [Fact]
    public void A_number_is_halved_while_the_scenario_still_fails()
    {
        var shrinker = new ScenarioShrinker(
            text =>
                text.Contains("duration: 64s")
                || text.Contains("duration: 32s")
                || text.Contains("duration: 16s"),
            () => false
        );

        string smallest = shrinker.Shrink(Noisy);

        Assert.Equal("scenario: v1\nname: noisy\nseed: 7\nduration: 16s\n", smallest);
    }

    [Fact]
    public void Nothing_is_removed_if_everything_is_needed()
    {
        var shrinker = new ScenarioShrinker(_ => false, () => false);

        string same = shrinker.Shrink(Noisy);

        Assert.Equal(same, shrinker.Shrink(same));
        Assert.Contains("id: three", same);
        Assert.True(shrinker.Trials > 10);
    }

    [Fact]
    public void A_timeout_returns_the_smallest_scenario_so_far()
    {
        int polls = 0;
        var shrinker = new ScenarioShrinker(_ => true, () => ++polls > 4);

        string smallest = shrinker.Shrink(Noisy);

        Assert.Contains("scenario: v1", smallest);
        Assert.InRange(shrinker.Trials, 1, 4);
    }

    [Fact]
    public void Only_the_operations_needed_for_the_failure_are_kept()
    {
        var shrinker = new ScenarioShrinker(
            text => text.Contains("rate:") && (!text.Contains("only:") || KeepsOperations(text, "3", "17")),
            () => false
        );

        string smallest = shrinker.Shrink(Noisy);

        Assert.Contains("only: [3, 17]", smallest);
    }

    [Fact]
    public void The_workload_window_is_narrowed_from_both_ends()
    {
        var shrinker = new ScenarioShrinker(
            text =>
                text.Contains("rate:")
                && text.Contains("duration: 64s")
                && (Window(text) is not { } window || (window.Start <= 20_000 && window.End >= 40_000)),
            () => false
        );

        (int start, int end) = Window(shrinker.Shrink(Noisy))!.Value;

        Assert.InRange(start, 18_000, 20_000);
        Assert.InRange(end, 40_000, 42_000);
    }

    [Fact]
    public void Shrinking_tries_other_seeds_if_a_candidate_stops_failing()
    {
        var shrinker = new ScenarioShrinker(
            text => text.Contains("inject: crash") || text.Contains("seed: 12\n"),
            () => false
        );

        string smallest = shrinker.Shrink(Noisy);

        Assert.Equal("scenario: v1\nname: noisy\nseed: 12\n", smallest);
    }

    private static bool KeepsOperations(string text, params string[] places)
    {
        string list = text[(text.IndexOf("only: [", StringComparison.Ordinal) + 7)..];
        return places.All(list[..list.IndexOf(']', StringComparison.Ordinal)].Split(", ").Contains);
    }

    private static (int Start, int End)? Window(string text)
    {
        string[] lines = text.Split('\n');
        int? Of(string key) =>
            Array.Find(lines, line =>
                line.Contains(key + ": ") && line.EndsWith("ms", StringComparison.Ordinal)
            )
                is { } line
                ? int.Parse(line[(line.IndexOf(':', StringComparison.Ordinal) + 2)..^2])
                : null;
        return Of("starts") is { } start && Of("lasts") is { } length ? (start, start + length) : null;
    }

    [Fact]
    public void Parallel_shrinking_gives_the_same_result_as_sequential()
    {
        static bool Fails(string text) => text.Contains("inject: crash") && text.Contains("rate:");
        var single = new ScenarioShrinker(Fails, () => false);
        var several = new ScenarioShrinker(texts => InThrees(texts, Fails), () => false);

        Assert.Equal(single.Shrink(Noisy), several.Shrink(Noisy));
        Assert.Equal(single.Trials, several.Trials);
    }

    private static int InThrees(IEnumerable<string> texts, Func<string, bool> fails)
    {
        int before = 0;
        foreach (string[] some in texts.Chunk(3))
        {
            int[] failing = [.. some.Index().Where(one => fails(one.Item)).Select(one => one.Index)];
            if (failing.Length > 0)
            {
                return before + failing[0];
            }

            before += some.Length;
        }

        return -1;
    }
}
