// A node of an Akka.NET cluster that serves sharded, event-sourced registers over HTTP.
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

var builder = WebApplication.CreateBuilder(args);
IConfiguration settings = builder.Configuration;
var clustering = new ClusterOptions
{
    SeedNodes = (settings["Seeds"] ?? "localhost:4053")
        .Split(',')
        .Select(address => $"akka.tcp://registers@{address}")
        .ToArray(),
    SplitBrainResolver = settings["Resolver"] switch
    {
        null or "keep-majority" => new KeepMajorityOption(),
        "keep-oldest" => new KeepOldestOption { DownIfAlone = false },
        "static-quorum" => new StaticQuorumOption { QuorumSize = 2 },
        string other => throw new InvalidOperationException($"Unknown split-brain resolver '{other}'."),
    },
};
builder.Services.AddAkka("registers", akka =>
    akka.ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
        .AddHocon("akka.log-dead-letters = off", HoconAddMode.Prepend)
        .WithRemoting(settings["Host"] ?? "localhost", settings.GetValue("RemotePort", 4053))
        .WithClustering(clustering)
        .WithSqlPersistence(
            settings.GetConnectionString("Journal") ?? "Data Source=journal.db",
            LinqToDB.ProviderName.SQLiteMS
        )
        .WithShardRegion<Register>(
            "register",
            key => Props.Create(() => new Register(key)),
            HashCodeMessageExtractor.Create(20, message => (message as Request)?.Key),
            new ShardOptions { StateStoreMode = StateStoreMode.DData }
        )
);

var app = builder.Build();
app.MapGet("/registers/{key}", (string key, IRequiredActor<Register> region) => Ask(region, new(key, null)));
app.MapPut("/registers/{key}/{value:long}", (string key, long value, IRequiredActor<Register> region) =>
    Ask(region, new(key, value))
);
app.MapGet("/members", (ActorSystem system) =>
{
    var members = Cluster.Get(system).State.Members;
    return new
    {
        Up = members.Count(member => member.Status == MemberStatus.Up),
        Changing = members
            .Where(member => member.Status != MemberStatus.Up)
            .Select(member => $"{member.Address.Host} is {member.Status}"),
    };
});
app.MapGet("/version", () => settings.GetValue("Version", 1));
app.Run();

static async Task<IResult> Ask(IRequiredActor<Register> region, Request request)
{
    try
    {
        return Results.Ok(await region.ActorRef.Ask<Reply>(request, TimeSpan.FromSeconds(3)));
    }
    catch (AskTimeoutException)
    {
        return Results.StatusCode(StatusCodes.Status504GatewayTimeout);
    }
}
