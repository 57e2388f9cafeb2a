using System.Globalization;
using System.Text;
using Simulation.Components.Stores;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Calibration;

/// <summary>
/// Derives a component's <c>cpu</c> from benchmark rates. A benchmark's output does not describe the server, so its
/// cores and replicas come from the scenario.
/// </summary>
internal sealed class BenchmarkCalibration(ScenarioCell cell, ProblemList problems)
{
    /// <summary>The requests in flight per core below which a server is unlikely to be saturated.</summary>
    private const int SaturatingConcurrency = 4;

    private readonly StringBuilder _header = new("# Derived by 'simlab calibrate --from':\n");

    /// <summary>Returns the scenario with <c>cpu</c>, or null after reporting an error.</summary>
    /// <param name="source">The scenario's text. The copy keeps its parameters, matrix and designs.</param>
    /// <param name="name">The component that was measured, or null if only one fits.</param>
    /// <param name="rates">The rates, of which there is at least one.</param>
    public string? Write(string source, string? name, IReadOnlyList<BenchmarkRate> rates)
    {
        string engine = rates[0].Engine;
        if (rates.FirstOrDefault(rate => rate.Engine != engine) is { } other)
        {
            problems.Error(
                ProblemCode.Benchmark,
                other.Where,
                $"this result is for {other.Engine}, but the first one is for {engine}",
                "calibrate one component at a time"
            );
            return null;
        }

        if (FindComponent(name, engine) is not { } component)
        {
            return null;
        }

        CpuPlan? current = ((ICpuOptions)component.Options).CpuPlan;
        int? threads = current?.Threads ?? (engine == RedisBenchmarkOutput.Engine ? 1 : null);
        if (FindServer(component, threads) is not var (cores, followers))
        {
            return null;
        }

        SimDuration? read = CostOf([.. rates.Where(rate => !rate.IsWrite)], cores, followers: 0);
        SimDuration? write = CostOf([.. rates.Where(rate => rate.IsWrite)], cores, followers);
        if (problems.HasErrors)
        {
            return null;
        }

        if (read is null || write is null)
        {
            string missing = read is null ? "read" : "write";
            string message =
                $"no {missing}s were measured, so 'cpu.{missing}' "
                + (current is null ? "is assumed to equal the measured cost" : "keeps its value");
            problems.Warning(ProblemCode.Benchmark, rates[0].Where, message, $"add '--from {missing}=FILE'");
        }

        var times = new CpuTimes(
            read ?? current?.Read ?? write!.Value,
            write ?? current?.Write ?? read!.Value,
            current?.Threads is null ? threads : null
        );
        _header.Append(CultureInfo.InvariantCulture, $"# - '{component.Name}' has cpu: {times}\n");
        _header.Append(
            CultureInfo.InvariantCulture,
            $"# Assumes a saturated server as in the scenario (busy cores: {cores}, followers: {followers}).\n"
        );
        _header.Append("# If the client, network or disk was the limit, the real costs are lower.\n");
        _header.AppendJoin(
            "",
            problems
                .Sorted()
                .Select(problem => $"# Warning: {problem.Message}.\n")
                .Distinct(StringComparer.Ordinal)
        );
        return _header
            + ResolvedYamlWriter.Write(
                times.ApplyTo((YamlMap)CalibratedScenario.ParseYaml(source), component.Name)
            );
    }

    private YamlNode? OptionOf(PlannedComponent component, string key) =>
        ((cell.Written!["components"] as YamlMap)?[component.Name] as YamlMap)?[key];

    private PlannedComponent? FindComponent(string? name, string engine)
    {
        PlannedComponent[] candidates =
        [
            .. from component in cell.Components
            let product = (OptionOf(component, "product") as YamlScalar)?.Text
            let model = cell.Kinds.Models.FirstOrDefault(one => one.Name == product)
            where
                component.Options is ICpuOptions
                && (model is null || model.Engines.Contains(engine, StringComparer.Ordinal))
            select component,
        ];
        if (Array.FindAll(candidates, one => name is null || one.Name == name) is [var only])
        {
            return only;
        }

        problems.Error(
            ProblemCode.Benchmark,
            YamlPosition.Of(cell, "components"),
            name is not null ? $"'{name}' is not a store or cache that can model {engine}"
                : candidates is []
                    ? $"the benchmark measured {engine}, which no store or cache here can model"
                : $"several components can model {engine}",
            candidates is []
                ? "use a benchmark of the scenario's product"
                : $"pass --component with one of: {string.Join(", ", candidates.Select(one => one.Name))}"
        );
        return null;
    }

    private (int Cores, int Followers)? FindServer(PlannedComponent component, int? threads)
    {
        (IReadOnlyList<string> places, int? copies) = OptionOf(component, "primary")
            is YamlScalar { IsNull: false, Text: not "off" } primary
            ? ([primary.Text], 1 + ((OptionOf(component, "replicas") as YamlList)?.Items.Count ?? 0))
            : component.Kind.Replicas(component.Options);
        int?[] nodes = TopologyBuilder.CoresIn(cell.Options.Topology, places);
        if (
            nodes.Select(cores => threads < cores ? threads : cores ?? threads).Distinct().ToArray()
            is [int usable]
        )
        {
            return (usable, (copies ?? nodes.Length) - 1);
        }

        problems.Error(
            ProblemCode.Benchmark,
            YamlPosition.Of(cell, "components", component.Name),
            $"the benchmark does not show the server's cores, and the nodes of '{component.Name}' have "
                + (nodes.Contains(null) ? "no 'cores'" : "different 'cores'"),
            "describe the measured servers, as in 'topology: {regions: {dc: {nodes: 3, cores: 8}}}'"
        );
        return null;
    }

    /// <summary>Returns the cost at the highest rate, since each rate is a lower bound. Null means no rate.</summary>
    private SimDuration? CostOf(BenchmarkRate[] rates, int cores, int followers)
    {
        if (rates.MaxBy(rate => rate.PerSecond) is not { } best)
        {
            return null;
        }

        if (best.Concurrency < SaturatingConcurrency * cores)
        {
            bool isCertain = Math.Round(best.Concurrency.Value) <= cores;
            problems.Add(
                new Problem(
                    best.Where,
                    ProblemCode.Benchmark,
                    isCertain ? ProblemSeverity.Error : ProblemSeverity.Warning,
                    (
                        isCertain
                            ? "this run did not saturate the server"
                            : "this run may not have saturated the server"
                    )
                        + string.Create(
                            CultureInfo.InvariantCulture,
                            $" (requests in flight: {best.Concurrency:0.#}, cores: {cores})"
                        ),
                    "add clients with -c until the rate stops rising"
                )
            );
        }

        string operations = best.IsWrite ? "writes" : "reads";
        string file = Path.GetFileName(best.Where.File).ReplaceLineEndings(" ");
        _header.Append(CultureInfo.InvariantCulture, $"# - {best.PerSecond:0} {operations}/s in {file}");
        _header.Append(rates.Length > 1 ? ", the highest of several runs\n" : "\n");
        return CpuTimes.PerOperation(cores, best.PerSecond, followers);
    }
}
