namespace Shop.Experiment;

/// <summary>A real application, with the conditions under which it is compared with its imported model.</summary>
/// <param name="Name">The folder in <c>src/samples</c>.</param>
internal sealed record Sample(string Name)
{
    /// <summary>The folder <c>src/samples</c>, found from the build output.</summary>
    private static readonly string Root = Path.GetFullPath("../../../../..", AppContext.BaseDirectory);

    public static IReadOnlyList<Sample> All { get; } =
    [
        new("shop")
        {
            Title = "ASP.NET Core services",
            Command = ("dotnet", Path.Combine(AppContext.BaseDirectory, "ShopService.dll")),
            Services = ["store", "recs", "catalog", "catalog", "orders", "web"],
            Entries = [new(HttpMethod.Get, "/product", 7.5), new(HttpMethod.Post, "/checkout", 2.5)],
            Conditions =
            [
                Condition.Normal,
                new("load-3x") { LoadFactor = 3 },
                new("recs-killed") { Killed = "recs", IsControl = true },
                new("one-catalog-killed") { Killed = "catalog" },
                new("store-killed") { Killed = "store" },
                new("store-slow") { Slowed = "store", AddedMs = 200 },
            ],
            ErrorTarget = (3, "every row"),
        },
        new("tickets")
        {
            Title = "Node.js, PostgreSQL and Redis",
            Command = ("node", Path.Combine(Root, "tickets", "main.js")),
            Stores = ["postgresql", "redis"],
            Services = ["payments", "orders", "web"],
            Entries =
            [
                new(HttpMethod.Get, "/event", 9),
                new(HttpMethod.Post, "/order", 5),
                new(HttpMethod.Get, "/history", 4),
            ],
            Conditions =
            [
                Condition.Normal,
                new("load-3x") { LoadFactor = 3 },
                new("payments-slow-400ms") { Slowed = "payments", AddedMs = 400 },
                new("payments-slow-1s") { Slowed = "payments", AddedMs = 1000 },
                new("payments-slow-5s") { Slowed = "payments", AddedMs = 5000 },
                new("payments-killed") { Killed = "payments" },
                new("redis-killed") { Killed = "redis", IsControl = true },
                new("redis-paused") { Paused = "redis" },
                new("postgresql-killed") { Killed = "postgresql" },
            ],
            ErrorTarget = (5, "nine of ten rows"),
        },
    ];

    public required string Title { get; init; }

    /// <summary>The command that runs one store or one replica of a service.</summary>
    public required (string Program, string File) Command { get; init; }

    /// <summary>The servers that the command runs as a child process, and crashes when its input closes.</summary>
    public IReadOnlyList<string> Stores { get; init; } = [];

    /// <summary>The replicas, each after those that it calls.</summary>
    public required IReadOnlyList<string> Services { get; init; }

    public required IReadOnlyList<Entry> Entries { get; init; }

    public required IReadOnlyList<Condition> Conditions { get; init; }

    /// <summary>The tolerance of an error rate in percentage points, and the rows that should meet it.</summary>
    public required (int Points, string Rows) ErrorTarget { get; init; }

    public string RecordedTraces => Path.Combine(Root, Name, "capture", $"{Name}.traces.jsonl.gz");

    public string Facts => File.ReadAllText(Path.Combine(Root, Name, "capture", $"{Name}.facts.yaml"));
}
