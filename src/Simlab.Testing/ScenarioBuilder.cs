using System.Text;

namespace Simlab.Testing;

/// <summary>Collects the declarations of a test body, and writes them as a scenario for the simulator.</summary>
internal sealed class ScenarioBuilder(DelegateReference body)
{
    private const int ScenarioNameLengthMax = 80;

    private readonly List<AppSettings> _applications = [];
    private readonly OrderedDictionary<string, string?> _databaseNodes = [];
    private readonly OrderedDictionary<string, (string[] Nodes, string Keys)> _servers = [];
    private readonly List<string> _faults = [];
    private string _swarm = "";
    private TimeSpan _swarmEnd = TimeSpan.MaxValue;
    private TimeSpan _lastFaultEnd;

    public TestProject Project { get; } = new(body.Folder);

    public TimeSpan TimeLimit { get; set; } = TimeSpan.FromMinutes(10);

    public DateTimeOffset? StartDate { get; set; }

    /// <summary>Returns a name after checking that it can be a host name.</summary>
    public static string CheckName(string name) =>
        name is [>= 'a' and <= 'z', ..] and not (BodyProtocol.Node or "localhost" or "node")
        && name.All(letter => letter is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-')
            ? name
            : throw new SimulationException(
                $"'{name}' is not a valid name. Start with a lowercase letter, continue with lowercase letters, "
                    + "digits and dashes, and avoid the reserved names test, node and localhost."
            );

    /// <summary>Formats strings as a YAML list.</summary>
    public static string List(IEnumerable<string> texts) => $"[{string.Join(", ", texts.Select(Quote))}]";

    public void AddApplication(AppSettings application)
    {
        CheckNewName(application.Name);
        _applications.Add(application);
    }

    public void AddDatabase(string name, string? node)
    {
        CheckNewName(name);
        _databaseNodes.Add(name, node is null ? null : CheckName(node));
    }

    public void AddServer(string name, string kind, int replicas, string options)
    {
        CheckNewName(name);
        string[] nodes = replicas switch
        {
            1 => [name],
            > 1 and <= 5 => [.. Enumerable.Range(1, replicas).Select(number => $"{name}-{number}")],
            _ => throw new SimulationException($"'{name}' needs 1 to 5 replicas, not {replicas}."),
        };
        _servers.Add(
            name,
            (nodes, $"kind: {kind}, runs-on: {List(nodes)}{(options.Length == 0 ? "" : ", ")}{options}")
        );
    }

    public void AddFault(string kind, TimeSpan at, TimeSpan duration, string options)
    {
        _lastFaultEnd = at + duration > _lastFaultEnd ? at + duration : _lastFaultEnd;
        CheckSwarmEnd();
        _faults.Add(
            $"{{id: fault-{_faults.Count + 1}, inject: {Quote(kind)}, at: {Format(at)}, for: {Format(duration)}"
                + (options.Length == 0 ? "}" : $", {options}}}")
        );
    }

    public void SetSwarm(TimeSpan until, IEnumerable<string> kinds)
    {
        _swarmEnd = until;
        CheckSwarmEnd();
        _swarm =
            _swarm.Length > 0
                ? throw new SimulationException(
                    "A test has only one swarm. Pass all fault kinds in one call."
                )
                : $"swarm: {{at: {BodyProtocol.StartSeconds}s, faults: {List(kinds)}}}\n"
                    + $"liveness: {{heal-at: {Format(until)}, must-progress-within: 1ms}}\n";
    }

    public string ToYaml()
    {
        // A topology needs a server node even if the body is alone.
        IEnumerable<string> nodes = _applications
            .SelectMany(one => one.Nodes)
            .Union(_databaseNodes.Values.OfType<string>())
            .Union(_servers.Values.SelectMany(server => server.Nodes))
            .DefaultIfEmpty("idle");
        string servers = string.Concat(
            _servers.Select(server => $"\n  {Quote(server.Key)}: {{{server.Value.Keys}}}")
        );
        var text = new StringBuilder(
            $$$"""
            scenario: v1
            name: {{{ScenarioName()}}}
            title: {{{Quote(body.TestName)}}}
            description: To repeat this run, set SIMLAB_SEED to its seed and run the test again.
            duration: {{{Format(TimeLimit)}}}
            workload: []
            topology:
              regions: {simulated-region: {nodes: {{{List(nodes)}}} }}
            components:{{{servers}}}
              {{{BodyProtocol.Node}}}:
                kind: test-body
                app: {{{Quote(Project.AssemblyPath)}}}
                delegate: {{{Quote(body.Encode())}}}

            """
        );
        foreach ((string name, string? node) in _databaseNodes)
        {
            text.Append($"  {Quote(name)}:\n    kind: sqlite\n");
            text.Append(node is null ? "" : $"    runs-on: {List([node])}\n");
        }

        _applications.ForEach(application => Append(text, application));
        text.Append(_faults.Count == 0 ? "" : "faults:\n");
        _faults.ForEach(fault => text.Append($"  - {fault}\n"));
        text.Append(
            StartDate is { } date ? FormattableString.Invariant($"start-date: {date.UtcDateTime:s}Z\n") : ""
        );
        return text.Append(_swarm).ToString();
    }

    private static void Append(StringBuilder text, AppSettings application)
    {
        text.Append($"  {Quote(application.Name)}:\n    kind: dotnet\n    app: {Quote(application.Path)}\n");
        text.Append($"    runs-on: {List(application.Nodes)}\n    args: {List(application.Arguments)}\n");
        text.Append(application.RestartAfter is { } delay ? $"    restart-after: {Format(delay)}\n" : "");
        text.Append(
            application.Processors is { } count
                ? FormattableString.Invariant($"    processors: {count}\n")
                : ""
        );
        text.Append(application.ThreadSwitches is { } places ? $"    thread-switches: {List(places)}\n" : "");
        text.Append(application.MustFinish ? "    must-finish: true\n" : "");
        text.Append(application.MayCrash ? "    may-crash: true\n" : "").Append("    env:\n");
        foreach ((string name, string value) in application.Variables)
        {
            text.Append($"      {Quote(name)}: {Quote(value)}\n");
        }
    }

    /// <summary>Returns a double-quoted YAML string.</summary>
    private static string Quote(string text) => $"\"{string.Concat(text.Select(Escape))}\"";

    private static string Escape(char letter) =>
        letter is '"' or '\\' ? $"\\{letter}"
        : char.IsControl(letter) ? $"\\u{(int)letter:X4}"
        : letter.ToString();

    private static string Format(TimeSpan time) =>
        time.Ticks % TimeSpan.TicksPerSecond == 0
            ? FormattableString.Invariant($"{time.Ticks / TimeSpan.TicksPerSecond}s")
            : FormattableString.Invariant($"{time.Ticks / TimeSpan.TicksPerMicrosecond}us");

    private string ScenarioName() =>
        "test-"
        + string.Concat(
            body.TestName.Take(ScenarioNameLengthMax)
                .Select(letter => char.IsAsciiLetterOrDigit(letter) ? char.ToLowerInvariant(letter) : '-')
        );

    /// <summary>Refuses a fixed fault that the end of the swarm would cancel or cut short.</summary>
    private void CheckSwarmEnd()
    {
        if (_lastFaultEnd > _swarmEnd)
        {
            throw new SimulationException(
                $"A fault lasts until {Format(_lastFaultEnd)}, but a swarm ends all faults at {Format(_swarmEnd)}. "
                    + "Move the fault, or end the swarm later."
            );
        }
    }

    private void CheckNewName(string name)
    {
        if (
            _databaseNodes.ContainsKey(CheckName(name))
            || _servers.ContainsKey(name)
            || _applications.Exists(other => other.Name == name)
        )
        {
            throw new SimulationException($"The name '{name}' is declared twice. Choose another name.");
        }
    }
}
