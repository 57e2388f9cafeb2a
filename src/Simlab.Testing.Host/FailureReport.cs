using System.Globalization;
using System.Text;
using Simulation.Applications.Workers;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simlab.Testing.Host;

/// <summary>Writes the message and the HTML report of a failed test.</summary>
internal sealed class FailureReport(HostRequest request, TrialRunner runner)
{
    private const int SeedsShown = 10;
    private const int LogLinesShown = 20;
    private const int LogLineLengthMax = 200;

    private readonly StringBuilder _text = new();

    /// <summary>Returns whether a run blocked its worker, or ended at the time limit of its test body.</summary>
    public static bool IsUnfinished(RunReply reply) =>
        reply.IsAborted
        || reply.Result.Expectations.Any(one =>
            one is { That: TestBody.FinishesClaim, Judgement: Judgement.Failed }
        );

    /// <summary>Returns the message, which explains the first failure.</summary>
    /// <param name="failures">The trials that did not pass, in order.</param>
    /// <param name="finished">The number of trials that ran.</param>
    /// <param name="planned">The number of trials of the whole test.</param>
    public string Write(IReadOnlyList<(Trial Trial, RunReply Reply)> failures, int finished, int planned)
    {
        (Trial trial, RunReply reply) = failures[0];
        RunResult result = reply.Result;
        ulong[] seeds = [.. failures.Select(failure => failure.Trial.Cell.Seed).Distinct()];
        string unit = trial.Cell.Cell.Count > 0 ? "runs" : "seeds";
        _text.Append(
            $"{failures.Count} of {finished} {unit} failed (seed {string.Join(", ", seeds.Take(SeedsShown))}"
        );
        _text.Append(seeds.Length > SeedsShown ? ", ...)." : ").");
        _text.Append(finished < planned ? $" The other {planned - finished} were skipped.\n" : "\n");

        SimTime? moment = FailureSignature.MomentOf(result);
        Section(
            $"First failure: {trial.Label}{(moment is { } at ? $", at {FaultText.Format(at)}" : "")}",
            Verdicts(EvidenceRule.WithEvidenceAssumed(result))
        );
        AppendFaults(reply);
        AppendOutput(result, moment);
        _text.Append($"\nReport: {Store(reply)}\n");
        _text.Append($"Repeat: run this test with {TestRun.SeedVariable}={trial.Cell.Seed}\n");
        return _text.ToString();
    }

    private static IEnumerable<string> Verdicts(RunResult result)
    {
        List<string> lines = [.. result.Offences.Select(violation => "not deterministic: " + violation)];
        foreach (ExpectationOutcome one in result.Expectations.Where(one => !one.IsWarning))
        {
            string where = one.Line > 0 && Path.IsPathRooted(one.File) ? $" ({one.File}:{one.Line})" : "";
            Add(one.Judgement, $"{one.That} {one.Part}".TrimEnd() + where, one.Was, one.Because);
        }

        // The expectation on a model already has its explanation.
        foreach (ModelOutcome one in result.Models.Where(one => !one.IsWarning))
        {
            if (
                !result.Expectations.Any(other =>
                    other.Because.Contains(one.Because, StringComparison.Ordinal)
                )
            )
            {
                Add(one.Judgement, $"history({one.Workload}) is {one.Model}", one.Anomaly, one.Because);
            }
        }

        return lines.DefaultIfEmpty("unknown: the run recorded no operations, so nothing was checked");

        void Add(Judgement judgement, string claim, string was, string because)
        {
            if (judgement != Judgement.Held)
            {
                string label = judgement == Judgement.Failed ? "failed" : "unknown, which is not a pass";
                lines.Add($"{label}: {claim}{(was.Length > 0 ? $" (actual: {was})" : "")}");
                lines.AddRange(
                    because.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => "  " + line)
                );
            }
        }
    }

    private void AppendFaults(RunReply reply)
    {
        RunResult result = reply.Result;
        if (result.Faults.Count == 0)
        {
            return;
        }

        if (
            IsUnfinished(reply)
            || result.Offences.Count > 0
            || DebugSession.IsRequested
            || FailureSignature.Of(result) is not { } signature
        )
        {
            Section("Faults", FaultText.Of(result));
            return;
        }

        RunResult smallest = new FaultShrinker(runner, result, signature).Shrink();
        Section(
            $"Smallest fault schedule that still fails ({smallest.Faults.Count} of {result.Faults.Count} faults)",
            FaultText.Of(smallest).DefaultIfEmpty("none: the test also fails without faults")
        );
    }

    private void AppendOutput(RunResult result, SimTime? moment)
    {
        if (result.Applications is not { } output)
        {
            return;
        }

        Section("Host names that belong to no node", output.UnknownHosts);
        Section("APIs that are not simulated", output.UnsupportedApis);
        Section(
            "Last log lines of this seed (all are in logs.txt next to the report)",
            output
                .LogUntil(moment)
                .TakeLast(LogLinesShown)
                .Select(line => line.ToString())
                .Select(line => Redaction.Shorten(line, LogLineLengthMax))
        );
    }

    /// <summary>Writes the results folder. Returns the address of the report, or why it is missing.</summary>
    private string Store(RunReply reply)
    {
        DeterminismLayer.Release();
        try
        {
            string staging = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
            string folder = new ResultsFolder(request.ResultsFolder, reply.Result.Scenario, staging).Complete(
                new Report([reply.Result]),
                new JsonMap()
            );
            foreach ((string name, string text) in reply.TestFiles ?? new Dictionary<string, string>())
            {
                if (Path.HasExtension(name))
                {
                    AtomicFiles.Replace(Path.Combine(folder, "history-" + name), text);
                }
            }

            return new Uri(Path.GetFullPath(Path.Combine(folder, "report.html"))).AbsoluteUri;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"cannot write to {request.ResultsFolder}: {failure.Message}";
        }
    }

    private void Section(string heading, IEnumerable<string> lines)
    {
        string body = string.Concat(lines.Select(line => $"  {VisibleText.Of(line.TrimEnd())}\n"));
        _text.Append(body.Length == 0 ? "" : $"\n{heading}:\n{body}");
    }
}
