using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Server.Answers;

namespace Simulation.Server.Gallery;

/// <summary>A bundled scenario with recorded runs, which the player opens without simulating.</summary>
/// <param name="Subject">The heading of the example's tile.</param>
/// <param name="Question">The question that the runs answer.</param>
/// <param name="Scenario">The name of the bundled scenario.</param>
/// <param name="Designs">The indexes of the recorded designs in the scenario's matrix.</param>
/// <param name="Pictured">The index of the recorded run that the tile shows.</param>
internal sealed record Example(
    string Subject,
    string Question,
    string Scenario,
    IReadOnlyList<int> Designs,
    int Pictured = 0
)
{
    /// <summary>An example for each subject that simlab covers.</summary>
    public static IReadOnlyList<Example> Subjects { get; } =
    [
        new(
            "Network partitions",
            "Two regions are cut apart. Which side keeps serving, and which writes are lost?",
            "consistency-under-partition",
            [0, 1, 2, 3],
            Pictured: 2
        ),
        new(
            "Sharded databases",
            "A primary dies while four shards grow to eight. Does the move finish?",
            "grow-to-eight-shards",
            [0, 4, 1, 2, 3]
        )
        {
            LeadingTotal = "moves done",
        },
        new(
            "Caches",
            "The database behind a cache fails over. Which TTL keeps reads available?",
            "cache-in-front-of-postgres",
            [0, 1]
        ),
        new(
            "Multi-cloud failover",
            "A cloud fails. How long are we down, and how much data do we lose?",
            "multi-cloud-failover",
            [0, 1, 2, 3, 4]
        ),
        new(
            "Consistency levels",
            "From linearizable to eventual: which reads are stale, and what do fresh ones cost?",
            "consistency-ladder",
            [0, 4, 6, 8]
        )
        {
            LeadingTotal = "observed consistency",
            Description =
                "Four protocols run on five replicas in two regions, through the same clock skew, partition and crash. "
                + "The observed consistency is the strongest model that this seed's history satisfies. "
                + "It is no guarantee, because another seed can give a weaker one.",
        },
        new(
            "Throughput",
            "The load keeps rising. Which design saturates first, and where?",
            "throughput-limit",
            [0, 1]
        ),
    ];

    /// <summary>Small models of public incidents, each with its cures.</summary>
    public static IReadOnlyList<Example> Outages { get; } =
    [
        new(
            "GitHub, 2012",
            "Why did an automatic failover make a busy database worse?",
            "github-2012",
            [0, 1, 2]
        ),
        new(
            "Twilio, 2013",
            "Why did a Redis restart charge the same cards again and again?",
            "twilio-2013",
            [0, 1, 2]
        )
        {
            LeadingTotal = "failed requests",
        },
        new(
            "DynamoDB, 2015",
            "Why did a brief network fault cause hours of errors?",
            "dynamodb-2015",
            [0, 1, 2]
        ),
        new(
            "GitHub, 2018",
            "Why did a partition of 43 seconds degrade the site for a day?",
            "github-2018",
            [0, 1]
        ),
        new(
            "Slack, 2022",
            "Why did emptying a part of the cache overload every shard?",
            "slack-2022",
            [0, 1, 2]
        )
        {
            LeadingTotal = "failed requests",
        },
        new(
            "DynamoDB, 2025",
            "How did three redundant DNS updaters delete the region's address?",
            "dynamodb-2025",
            [0, 1]
        )
        {
            LeadingTotal = "failed requests",
        },
    ];

    /// <summary>The examples of the gallery. After a change, run <c>.ci/run update-gallery</c>.</summary>
    public static IReadOnlyList<Example> All { get; } = [.. Subjects, .. Outages];

    /// <summary>The label of a total that the answer needs and <c>report.table</c> cannot name, or null.</summary>
    public string? LeadingTotal { get; init; }

    /// <summary>The text beside the results, or null if the scenario's description fits the recorded designs.</summary>
    public string? Description { get; init; }

    /// <summary>The name of the file in <c>Gallery/Recorded</c>, which has one line of JSON for each run.</summary>
    public string FileName => Scenario + ".jsonl";

    /// <summary>The address of the example's player.</summary>
    public string Address => $"/examples/{Scenario}/play";

    /// <summary>The recorded run of each design.</summary>
    public IReadOnlyList<ExampleRun> Runs =>
        field ??= [
            .. Assets
                .ReadEmbeddedText(FileName)
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(ParseRun),
        ];

    /// <summary>Returns the example of a bundled scenario, or null if it has none.</summary>
    public static Example? Find(string scenario) => All.FirstOrDefault(one => one.Scenario == scenario);

    /// <summary>Returns the recorded run with a key, or null if there is none.</summary>
    public static ExampleRun? FindRun(string key) =>
        All.SelectMany(one => one.Runs).FirstOrDefault(run => run.Key == key);

    /// <summary>Returns the playback of a run, whose first reason answers the example's question.</summary>
    public string Explain(ExampleRun run)
    {
        JsonNode playback = JsonNode.Parse(run.Playback)!;
        if (!ExampleReasons.All.TryGetValue((Scenario, (string)playback["design"]!), out string? reason))
        {
            return run.Playback;
        }

        string[] reasons = [reason, .. playback["reasons"]!.AsArray().GetValues<string>().Skip(1)];
        playback["reasons"] = new JsonArray([.. reasons.Select(text => JsonValue.Create(text))]);
        playback["why"] = string.Join(' ', reasons);
        return playback.ToJsonString();
    }

    /// <summary>Returns the key of the recorded run at an index, without reading the recording.</summary>
    public string KeyOf(int index) => $"{Scenario}.{Designs.Count(other => other < Designs[index])}";

    private ExampleRun ParseRun(string line, int index)
    {
        JsonElement run = JsonElement.Parse(line);
        return new(
            KeyOf(index),
            run.GetProperty("playback").GetRawText(),
            run.GetProperty("written").GetString()!
        );
    }
}

/// <summary>One recorded run of an example.</summary>
/// <param name="Key">The key by which clients refer to the run. It does not depend on the order of the cards.</param>
/// <param name="Playback">The text of its <c>playback.json</c>.</param>
/// <param name="Written">The text of its <c>scenario.written.yaml</c>.</param>
internal sealed record ExampleRun(string Key, string Playback, string Written);
