using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Applications.Kinds;
using Simulation.Applications.Processes;
using Simulation.Applications.Workers;
using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simlab.Testing.Host;

/// <summary>The options of the component that runs a test body.</summary>
internal sealed record TestBodyOptions
{
    [Option("The test assembly.")]
    public required string App { get; init; }

    [Option("The encoded reference to the body's delegate.")]
    public required string Delegate { get; init; }
}

/// <summary>Runs a test body on a client node, which faults do not crash, and receives its messages.</summary>
internal sealed partial class TestBody : ITestBody
{
    /// <summary>The claim that fails if the body is still running at the time limit.</summary>
    public const string FinishesClaim = "the test body must finish";

    private const int ThreadsShown = 10;

    private readonly World _world;
    private readonly ApplicationHost _host;
    private readonly SimTime _timeLimit;
    private readonly AssertionMonitor _assertions;
    private readonly Dictionary<string, string> _messages = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, (string Model, StringBuilder Events)> _histories = [];
    private SimTime? _endedAt;
    private IReadOnlyList<string>? _waitingThreads;

    private TestBody(World world, ApplicationHost host, SimTime timeLimit) =>
        (_world, _host, _timeLimit, _assertions) = (world, host, timeLimit, new AssertionMonitor(world));

    /// <summary>The kinds that a test or its scenario file can use.</summary>
    public static KindCatalog Kinds => field ??= CreateKinds();

    public string ProcessName => BodyProtocol.Node;

    public bool IsOver =>
        HasEnded
        && (
            !_messages.ContainsKey(BodyProtocol.Returned)
            || DeployedApplications
                .Of(_world)
                .Applications.Where(application => application.Options.MustFinish)
                .SelectMany(application => application.Instances)
                .All(instance => instance.HasFinished)
        );

    private bool HasEnded => _endedAt is not null;

    public IReadOnlyDictionary<string, string> Files =>
        _messages
            .Concat(
                _histories.Select(one => KeyValuePair.Create(one.Key + ".jsonl", one.Value.Events.ToString()))
            )
            .ToDictionary(StringComparer.Ordinal);

    public void OnRunStopped()
    {
        _assertions.Stop();
        _waitingThreads = _host.DescribeThreads();
    }

    public IEnumerable<ExpectationOutcome> Check()
    {
        if (_assertions.First is var (place, assertion, time))
        {
            yield return Thrown(place, assertion) with
            {
                At = time,
            };
        }

        if (_messages.TryGetValue(BodyProtocol.Threw, out string? exception))
        {
            yield return Thrown("the test body", exception);
        }
        else if (!HasEnded)
        {
            yield return Outcome(FinishesClaim, Judgement.Failed, DescribeUnfinished());
        }
        else
        {
            yield return Outcome(FinishesClaim, Judgement.Held, "");
            foreach ((string name, (string model, StringBuilder events)) in _histories)
            {
                yield return HistoryVerdict.Of(name, model, events.ToString());
            }
        }
    }

    /// <summary>Returns the time at which a body returned. Returns null if it did not, or if there is none.</summary>
    public static SimTime? ReturnTimeOf(RunReply reply) =>
        reply.TestFiles?.GetValueOrDefault(BodyProtocol.Returned) is { } nanoseconds
            ? new SimTime(long.Parse(nanoseconds, CultureInfo.InvariantCulture))
            : null;

    private static KindCatalog CreateKinds()
    {
        KindCatalog kinds = ApplicationKinds.AddTo(LabCatalog.Kinds);
        return kinds with { Components = [.. kinds.Components, new Definition()] };
    }

    private static Component Deploy(ComponentDeployment deployment, TestBodyOptions options)
    {
        World world = deployment.World;
        var run = DeployedApplications.Of(world);
        var body = new TestBody(world, run.Host, deployment.LoadEnd);
        run.Test = body;
        AppContext.SetData(BodyProtocol.Channel, (Action<string, string>)body.Receive);
        run.Host.Exited += body.OnExited;
        Dictionary<string, string> variables = run.CreateEnvironment();
        variables[TestEntryPoint.Variable] = options.Delegate;
        Node node = world.Topology.AddNode(BodyProtocol.Node, world.Topology.Nodes[0].Place, isClient: true);
        run.Host.Deploy(
            node,
            body.ProcessName,
            ApplicationOptions.ForAssembly(options.App) with
            {
                Environment = variables,
                StartAfter = BodyProtocol.StartSeconds.Seconds,
                HomeDirectory = run.Folders.Of(node),
                RecordsTaskFailures = true,
            }
        );
        return new Component(deployment.Name, "the test body", [], deployment.Truth);
    }

    private void Receive(string topic, string text)
    {
        // When the run stops, the body's threads are unwound with an exception, which is not a failure.
        if (HasEnded || _waitingThreads is not null)
        {
            return;
        }

        if (topic.StartsWith(BodyProtocol.Model, StringComparison.Ordinal))
        {
            _histories[topic[BodyProtocol.Model.Length..]] = (text, new StringBuilder());
        }
        else if (topic.StartsWith(BodyProtocol.Event, StringComparison.Ordinal))
        {
            _histories[topic[BodyProtocol.Event.Length..]].Events.Append(text).Append('\n');
        }
        else if (topic == BodyProtocol.Returned)
        {
            _assertions.CheckUnawaitedTasks();
            _endedAt = _world.Loop.Now;
            _messages[topic] = _world.Loop.Now.Nanoseconds.ToString(CultureInfo.InvariantCulture);
        }
        else
        {
            _messages[topic] = text;
            _endedAt = topic == BodyProtocol.Scenario ? null : _world.Loop.Now;
        }
    }

    private void OnExited(ProcessRef process, ApplicationExit exit)
    {
        if (process.Name == ProcessName)
        {
            Receive(
                BodyProtocol.Threw,
                exit.UnhandledException
                    ?? $"Exit: the process exited with code {exit.ExitCode} before the body returned."
            );
        }
    }

    private string DescribeUnfinished() =>
        $"The test body was still running at the time limit of {FaultText.Format(_timeLimit)}. "
        + "Give its waits a timeout, or raise lab.TimeLimit. These threads were waiting:"
        + string.Concat((_waitingThreads ?? []).Take(ThreadsShown).Select(thread => "\n  " + thread));

    private ExpectationOutcome Thrown(string place, string exception)
    {
        // The claim names the exception and its line, so that shrinking keeps the same failure.
        string type = exception.Split(':', '\r', '\n')[0].Split('.')[^1];
        string line = FirstFrame().Match(exception) is { Success: true } frame
            ? $" at {frame.Groups["file"]}:{frame.Groups["line"]}"
            : "";
        bool isUnsupported = _host.UnsupportedApis.Any(api =>
            exception.Contains(api, StringComparison.Ordinal)
        );
        return Outcome(
            $"{place}{line} ({type})",
            isUnsupported ? Judgement.Unknown : Judgement.Failed,
            exception
        );
    }

    private ExpectationOutcome Outcome(string claim, Judgement judgement, string because) =>
        new(
            claim,
            "",
            0,
            IsWarning: false,
            judgement,
            "",
            because,
            judgement == Judgement.Held ? null : _endedAt
        );

    [GeneratedRegex(@" in .*[/\\](?<file>[^/\\]+):line (?<line>\d+)", RegexOptions.ExplicitCapture)]
    private static partial Regex FirstFrame();

    private sealed class Definition : ComponentDefinition<TestBodyOptions>
    {
        public override string Name => "test-body";

        public override string Summary => "The body of a simulation test.";

        public override ProgramOptions Programs => ApplicationBuild.NamedBy(["app"]);

        public override Component Deploy(ComponentDeployment deployment, TestBodyOptions options) =>
            TestBody.Deploy(deployment, options);

        public override CallKinds AcceptedCalls(TestBodyOptions options) => CallKinds.None;

        public override (IReadOnlyList<string> Places, int? Count) Replicas(TestBodyOptions options) =>
            ([], 0);

        public override int DefaultNodeCount(WrittenOptions written) => 0;
    }
}
