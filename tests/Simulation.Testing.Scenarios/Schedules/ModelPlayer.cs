using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;

namespace Simulation.Testing.Schedules;

/// <summary>Plays schedules on a simulated database. A step is blocked if it has no reply after 50 ms.</summary>
public sealed class ModelPlayer : SchedulePlayer, IDisposable
{
    private const string Setup = "setup";
    private readonly Dictionary<string, Client> _clients = new(StringComparer.Ordinal);
    private readonly List<(string, string)> _results = [];
    private int _lastOperation = 1_000_000;

    /// <summary>Deploys a database, given its keys in YAML, and waits for its leaders.</summary>
    public ModelPlayer(string keys)
    {
        PlannedComponent planned = TestScenario
            .Load(
                $$"""
                scenario: v1
                name: schedules
                duration: 10s
                topology: {regions: {dc: {zones: [a, b, c], nodes: [n1, n2, n3]} } }
                components: {db: {kind: database, {{keys}} } }
                workload: [{name: users, target: db, rate: 1/s}]
                """
            )[0]
            .Components[0];
        Options = (DatabaseOptions)planned.Options;
        World = Simulator.Current.CreateWorld(1);
        foreach ((int index, char zone) in "abc".Index())
        {
            World.Topology.AddNode($"n{index + 1}", new("", "dc", $"{zone}"));
        }

        Component database = planned.Kind.Deploy(new(World, "db", new GroundTruth(), []), Options);
        foreach ((int index, string name) in new[] { "A", "B", "C", "D", Setup }.Index())
        {
            ProcessRef server = database.Replicas[index % database.Replicas.Count];
            World.Deploy(World.Topology.AddNode(name, new("", "dc", "a")), name, () =>
                _clients[name] = new Client(this, name, server)
            );
        }

        World.Boot();
        RunFor(25.Seconds);
    }

    public World World { get; }

    internal DatabaseOptions Options { get; }

    /// <summary>Called before each wait, for example to inject a fault.</summary>
    public Action? OnWait { get; set; }

    public void Dispose() => World.Dispose();

    protected override void CreateRows() =>
        RunWhole([.. ScheduleStep.InitialRows.Select(row => WriteStep(row.Key, Value.Of(row.Value)))]);

    protected override IReadOnlyList<(string Session, string Result)> Run(ScheduleStep statement)
    {
        _results.Clear();
        if (statement.Verb == "wait")
        {
            OnWait?.Invoke();
            RunFor(statement.Number.Milliseconds);
        }
        else
        {
            _clients[statement.Session].Begin(statement);
            RunFor(50.Milliseconds);
        }

        return _results;
    }

    protected override string ReadFinalRows() =>
        RunWhole([ScanStep("pz"), .. "pqxyz".Select(row => WriteStep(row, Value.Nil))]);

    private string RunWhole(TransactionStep[] steps)
    {
        _results.Clear();
        _clients[Setup].Request(TransactionEnd.Commit, steps);
        for (int attempt = 0; attempt < 50 && _results.Count == 0; attempt++)
        {
            RunFor(100.Milliseconds);
        }

        return _results is [(Setup, var result)] ? result : "blocked";
    }

    private void RunFor(SimDuration duration) => World.RunUntil(World.Loop.Now + duration);

    private string KeyOf(char row) => $"{row}{Round}";

    private TransactionStep WriteStep(char row, Value value) =>
        new(TransactionFunction.Write, KeyOf(row), value);

    private TransactionStep ScanStep(string rows) =>
        new(TransactionFunction.ReadRange, KeyOf(rows[0]), Value.Of(KeyOf(rows[1])));

    /// <summary>
    /// A session. It runs UPDATE and DELETE as FOR UPDATE, followed by a write if that finds the row.
    /// </summary>
    private sealed class Client(ModelPlayer player, string name, ProcessRef server) : Process
    {
        private ScheduleStep? _statement;

        /// <summary>The latest request of the open transaction, or null if none is open.</summary>
        private ProcessRef _server = server;
        private TransactionRequest? _request;

        public void Begin(ScheduleStep statement)
        {
            _statement = statement;
            if (statement.Verb is "commit" or "abort")
            {
                Request(statement.Verb == "commit" ? TransactionEnd.Commit : TransactionEnd.Abort);
                return;
            }

            string key = player.KeyOf(statement.Key[0]);
            TransactionStep step = statement.Verb switch
            {
                "scan" => player.ScanStep(statement.Key),
                "read" => new(TransactionFunction.Read, key, Value.Nil),
                "insert" => new(TransactionFunction.Insert, key, Value.Of(statement.Number)),
                _ => new(TransactionFunction.SelectForUpdate, key, Value.Nil),
            };
            Request(TransactionEnd.None, step);
        }

        public void Request(TransactionEnd end, params TransactionStep[] steps)
        {
            int operation = _request?.Operation ?? ++player._lastOperation;
            _request = new(
                operation,
                operation,
                (_request?.FirstStep + _request?.Steps.Count) ?? 0,
                steps,
                end
            );
            Send(_server, _request);
        }

        protected override void OnStart() { }

        protected override void OnMessage(ProcessRef source, object message)
        {
            var reply = (TransactionReply)message;
            if (reply is { Status: TransactionStatus.Redirect, Target: { } primary })
            {
                Send(_server = primary, _request!);
            }
            else if (
                _request!.Steps is [{ Function: TransactionFunction.SelectForUpdate }]
                && reply.Results is [{ IsNil: false } old]
                && _statement is { Verb: not "lock" } update
            )
            {
                long number = update.Number + (update.Verb == "add" ? old.AsNumber : 0);
                Request(
                    TransactionEnd.None,
                    player.WriteStep(update.Key[0], update.Verb == "delete" ? Value.Nil : Value.Of(number))
                );
            }
            else
            {
                player._results.Add((name, ResultOf(_request, reply)));
                _request =
                    _request.End == TransactionEnd.None && reply.Status == TransactionStatus.Done
                        ? _request
                        : null;
            }
        }

        private static string ResultOf(TransactionRequest request, TransactionReply reply) =>
            request switch
            {
                { End: TransactionEnd.Abort } => "ok",
                _ when reply.Status != TransactionStatus.Done => $"error {reply.Reason}",
                { Steps: [{ Function: TransactionFunction.ReadRange }, ..] } => StepResult.Of(
                    reply.Results[0].AsList!.Select(pair => pair.AsList![1].AsNumber)
                ),
                { Steps: [{ Function: TransactionFunction.Read or TransactionFunction.SelectForUpdate }] } =>
                    StepResult.Of(reply.Results.Where(value => !value.IsNil).Select(value => value.AsNumber)),
                _ => "ok",
            };
    }
}
