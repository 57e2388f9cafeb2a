using MongoDB.Bson;
using MongoDB.Driver;
using Simulation.Testing.Schedules;

namespace Simulation.Real.Tests.Isolation;

/// <summary>Plays schedules on a real MongoDB replica set of one member. Its transactions never block.</summary>
internal sealed class MongoPlayer : SchedulePlayer, IDisposable
{
    private readonly MongoClient _client;
    private readonly IMongoCollection<BsonDocument> _items;
    private readonly TransactionOptions _options;
    private readonly Dictionary<string, IClientSessionHandle> _sessions;

    public MongoPlayer(int port, ReadConcern concern)
    {
        _client = new MongoClient(
            $"mongodb://127.0.0.1:{port}/?directConnection=true&heartbeatFrequencyMS=500"
        );
        IMongoDatabase admin = _client.GetDatabase("admin");
        admin.RunCommand<BsonDocument>(
            $"{{replSetInitiate: {{_id: 'simlab', members: [{{_id: 0, host: '127.0.0.1:{port}'}}]}}}}"
        );
        Assert.True(
            SpinWait.SpinUntil(
                () => admin.RunCommand<BsonDocument>("{hello: 1}")["isWritablePrimary"].AsBoolean,
                TimeSpan.FromMinutes(1)
            )
        );
        _items = _client.GetDatabase("probe").GetCollection<BsonDocument>("items");
        _options = new TransactionOptions(concern);
        _sessions = "ABCD".ToDictionary(
            name => $"{name}",
            _ => _client.StartSession(),
            StringComparer.Ordinal
        );
    }

    public void Dispose() => _client.Dispose();

    protected override void CreateRows() =>
        _items.InsertMany(ScheduleStep.InitialRows.Select(row => DocumentOf(row.Key, row.Value)));

    protected override string ReadFinalRows() => Execute(_sessions["A"], new("A", "scan", "pz"));

    protected override IReadOnlyList<(string Session, string Result)> Run(ScheduleStep statement)
    {
        IClientSessionHandle session = _sessions[statement.Session];
        if (!session.IsInTransaction)
        {
            session.StartTransaction(_options);
        }

        try
        {
            return [(statement.Session, Execute(session, statement))];
        }
        catch (MongoException error)
            when (error
                    is MongoCommandException { CodeName: "WriteConflict" }
                        or MongoWriteException { WriteError.Category: ServerErrorCategory.DuplicateKey }
            )
        {
            session.AbortTransaction();
            return [(statement.Session, "error write-conflict")];
        }
    }

    private string Execute(IClientSessionHandle session, ScheduleStep step)
    {
        string filter =
            $"{{_id: {{$gte: {IdOf(step.Key.FirstOrDefault())}, $lte: {IdOf(step.Key.LastOrDefault())}}}}}";
        switch (step.Verb)
        {
            case "read" or "scan":
                return StepResult.Of(
                    _items.Find(session, filter).Sort("{_id: 1}").ToList().Select(row => row["v"])
                );
            case "lock":
                // MongoDB has no FOR UPDATE. Applications change another field instead.
                return _items
                    .FindOneAndUpdate<BsonDocument>(session, filter, "{$inc: {lock: 1}}")
                    ?["v"].ToString()
                    ?? "none";
            case "write" or "add":
                string change = $"{{{(step.Verb == "add" ? "$inc" : "$set")}: {{v: {step.Number}}}}}";
                return _items.UpdateOne(session, filter, change).MatchedCount > 0 ? "ok" : "none";
            case "delete":
                return _items.DeleteOne(session, filter).DeletedCount > 0 ? "ok" : "none";
            case "insert":
                _items.InsertOne(session, DocumentOf(step.Key[0], step.Number));
                return "ok";
            case "commit":
                session.CommitTransaction();
                return "ok";
            default:
                session.AbortTransaction();
                return "ok";
        }
    }

    private int IdOf(char row) => Round * 128 + row;

    private BsonDocument DocumentOf(char row, int value) => new() { ["_id"] = IdOf(row), ["v"] = value };
}
