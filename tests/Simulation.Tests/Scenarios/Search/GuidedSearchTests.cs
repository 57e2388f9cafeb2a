using Simulation.Scenarios.Search;

namespace Simulation.Tests.Scenarios.Search;

public sealed class GuidedSearchTests
{
    [Fact]
    public void The_first_generation_covers_every_cell_for_consecutive_seeds()
    {
        IReadOnlyList<TrialDraw> first = new GuidedSearch(firstSeed: 5, cells: 2).Next(4);

        Assert.Equal(["5", "5", "6", "6"], first.Select(draw => draw.ToString()));
        Assert.Equal([0, 1, 0, 1], first.Select(draw => draw.Cell));
    }

    [Fact]
    public void The_same_results_choose_the_same_trials()
    {
        Assert.Equal(Chosen(), Chosen());
    }

    [Fact]
    public void Trials_are_never_repeated_and_some_use_fresh_seeds()
    {
        string[] chosen = Chosen();

        Assert.Equal(chosen.Length, chosen.Distinct().Count());
        Assert.InRange(chosen.Count(draw => !draw.Contains('+', StringComparison.Ordinal)), 40, 60);
    }

    [Fact]
    public void Mutation_skips_trials_without_new_coverage_and_favours_rare_coverage()
    {
        var search = new GuidedSearch(firstSeed: 1, cells: 1);
        foreach (TrialDraw draw in search.Next(16))
        {
            // Seed 1 covers the common features, seed 2 adds nothing, and seed 9 covers a unique one.
            search.Learn(draw, draw.Seed == 9 ? [1, 2, 500] : [1, 2]);
        }

        string[] parents =
        [
            .. search.Next(40).Where(draw => draw.Mutations.Count > 0).Select(draw => $"{draw.Seed}"),
        ];

        Assert.Equal(2, search.CorpusCount);
        Assert.DoesNotContain("2", parents);
        Assert.True(parents.Count(seed => seed == "9") > parents.Count(seed => seed == "1"));
    }

    [Fact]
    public void Coverage_guidance_reaches_a_deep_bug()
    {
        // The bug needs eight steps. One mutation in four takes the next step, and each step adds coverage.
        static int Depth(TrialDraw draw) =>
            draw.Mutations.Aggregate(0, (depth, number) =>
                (number + (int)draw.Seed) % 4 == 0 ? depth + 1 : depth
            );
        var search = new GuidedSearch(firstSeed: 1, cells: 1);

        int deepest = 0;
        for (int done = 0; done < 400; )
        {
            foreach (TrialDraw draw in search.Next(GuidedSearch.GenerationAfter(done)))
            {
                done++;
                deepest = Math.Max(deepest, Depth(draw));
                search.Learn(draw, [.. Enumerable.Range(0, Depth(draw) + 1).Select(step => (ushort)step)]);
            }
        }

        Assert.True(deepest >= 8, $"only {deepest} steps");
    }

    [Theory]
    [InlineData("3+1", 2)]
    [InlineData("7", 1)]
    [InlineData("1+0", null)]
    [InlineData("a", null)]
    [InlineData("", null)]
    public void Mutation_chains_round_trip_through_text(string text, int? count)
    {
        IReadOnlyList<int>? read = TrialDraw.Parse(text);

        Assert.Equal(count, read?.Count);
        Assert.True(read is null || TrialDraw.Write(read) == text);
    }

    private static string[] Chosen()
    {
        var search = new GuidedSearch(firstSeed: 1, cells: 1);
        List<string> chosen = [];
        while (chosen.Count < 160)
        {
            foreach (TrialDraw draw in search.Next(16))
            {
                chosen.Add(draw.ToString());
                search.Learn(draw, [1, (ushort)(draw.Seed * 7), (ushort)(100 + draw.Mutations.Sum())]);
            }
        }

        return [.. chosen];
    }
}
