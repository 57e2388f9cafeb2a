using System.Globalization;
using Simulation.Kernel.Determinism;

namespace Simulation.Benchmarks.Search;

/// <summary>The most trials and CPU time that one search may use.</summary>
internal sealed record SearchLimit(int Trials, TimeSpan Cpu);

/// <summary>
/// The <c>search</c> command, which measures the trials and the CPU time that a sweep needs to find each planted bug in
/// <c>scenarios/negative</c> without the scenario's own faults. It prints a Markdown table.
/// </summary>
internal static class SearchCommand
{
    /// <summary>The distance between the first seeds of consecutive rounds.</summary>
    private const ulong RoundSeeds = 1_000_000;

    private const string ResultsHeading = "## Results";
    private const string Launcher = "dotnet run -c Release --project tests/Simulation.Benchmarks --";

    /// <summary>Searches for each planted bug, and returns the table that it has printed.</summary>
    /// <param name="bugs">The bugs to find.</param>
    /// <param name="searches">The searches to compare.</param>
    /// <param name="rounds">The numbers of the rounds, which select their first seeds.</param>
    /// <param name="limit">The trials and the CPU time after which a search is a miss.</param>
    public static string Run(
        IEnumerable<PlantedBug> bugs,
        SearchKind[] searches,
        int[] rounds,
        SearchLimit limit
    )
    {
        DeterminismLayer.Install();
        List<string> lines = [];
        void Print(string line)
        {
            Console.WriteLine(line);
            lines.Add(line);
        }

        List<SearchResult[]> races = [];
        Print($"| bug |{string.Concat(searches.Select(search => $" {search}: trials | CPU s |"))}");
        Print($"|---|{string.Concat(searches.Select(_ => "---|--:|"))}");
        foreach (PlantedBug bug in bugs)
        {
            // The first trial compiles the scenario's components, which no search should pay for.
            _ = bug.Search(searches[0], firstSeed: 0).First();
            SearchResult[][] results =
            [
                .. rounds.Select(round => Race(bug, searches, 1 + ((ulong)round * RoundSeeds), limit)),
            ];
            IEnumerable<string> cells = searches.Select(
                (_, search) => Describe([.. results.Select(round => round[search])])
            );
            Print($"| `{bug.Name}` |{string.Concat(cells)}");
            races.AddRange(results);
        }

        IEnumerable<string> totals = searches.Select(
            (_, search) => $" {races.Count(race => race[search].IsFound)} of {races.Count} | |"
        );
        Print($"| successful searches |{string.Concat(totals)}");
        return string.Join('\n', lines);
    }

    /// <summary>Replaces the last section of a Markdown page with a table and the command that measured it.</summary>
    public static void UpdatePage(string path, string[] arguments, string table) =>
        File.WriteAllText(
            path,
            File.ReadAllText(path).Split(ResultsHeading)[0]
                + $"{ResultsHeading}\n\n"
                + $"This command measured the table on a machine with {Environment.ProcessorCount} cores:\n\n"
                + $"```sh\n{Launcher} {string.Join(' ', arguments)}\n```\n\n{table}\n"
        );

    /// <summary>Interleaves the searches by CPU time, so that they share compilation and the machine's load.</summary>
    private static SearchResult[] Race(
        PlantedBug bug,
        SearchKind[] searches,
        ulong firstSeed,
        SearchLimit limit
    )
    {
        var results = new SearchResult[searches.Length];
        PriorityQueue<(int Index, IEnumerator<SearchResult> Trials), TimeSpan> waiting = new(
            searches.Select(
                (search, index) => ((index, bug.Search(search, firstSeed).GetEnumerator()), TimeSpan.Zero)
            )
        );
        while (waiting.TryDequeue(out (int Index, IEnumerator<SearchResult> Trials) search, out _))
        {
            search.Trials.MoveNext();
            SearchResult result = search.Trials.Current;
            results[search.Index] = result with { IsFound = result.IsFound && result.Cpu <= limit.Cpu };
            if (!result.IsFound && result.Trials < limit.Trials && result.Cpu < limit.Cpu)
            {
                waiting.Enqueue(search, result.Cpu);
            }
        }

        return results;
    }

    /// <summary>Returns the trials of all rounds in order, and the median CPU time. A miss is a lower bound.</summary>
    private static string Describe(SearchResult[] rounds)
    {
        IEnumerable<string> trials = rounds
            .OrderBy(round => (round.Trials, !round.IsFound))
            .Select(round => Bound(round, round.Trials.ToString(CultureInfo.InvariantCulture)));
        SearchResult median = rounds
            .OrderBy(round => (!round.IsFound, round.Cpu))
            .ElementAt(rounds.Length / 2);
        string seconds = median.Cpu.TotalSeconds.ToString("F2", CultureInfo.InvariantCulture);
        return $" {string.Join(' ', trials)} | {Bound(median, seconds)} |";
    }

    private static string Bound(SearchResult round, string value) => round.IsFound ? value : ">" + value;
}
