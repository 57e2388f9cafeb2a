using System.Text.Json;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Surveys;

/// <summary>Small scenarios, and helpers that run commands on them in this process.</summary>
internal static class SurveyScenarios
{
    /// <summary>Both endpoints need the entry. Only checkout needs orders, and recs is optional.</summary>
    public const string Shop = """
        scenario: v1
        name: shop
        duration: 10s
        components:
          web:
            kind: service
            endpoints:
              product: {route: GET /product, steps: [{call: recs, optional: true, policy: {timeout: 50ms}}]}
              checkout: {route: POST /checkout, steps: [{call: orders}]}
          recs: {kind: service}
          orders: {kind: service, workers: 100}
        workload:
          - {name: product, target: web, endpoint: product, rate: 20/s, fail-fast: true, mix: {read: 100%}}
          - {name: checkout, target: web, endpoint: checkout, rate: 20/s, fail-fast: true, mix: {read: 100%}}

        """;

    /// <summary>A store in three regions of two clouds, whose clients are all in one of them.</summary>
    public const string Store = """
        scenario: v1
        name: store
        duration: 10s
        topology:
          regions:
            eu: {cloud: aws, zones: [a], nodes: [n1]}
            us: {cloud: aws, zones: [a], nodes: [n2]}
            ap: {cloud: gcp, zones: [b], nodes: [n3]}
        components: {db: {kind: kv-store, protocol: raft}}
        workload: [{name: users, target: db, clients: {eu: 2}, rate: 20/s}]

        """;

    private static readonly ILaboratory Lab = Laboratory.Create();

    /// <summary>Runs a command with the scenario on standard input.</summary>
    public static (int Exit, string Output, string Error) Simlab(string scenario, params string[] words)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        using StringReader input = new(scenario);
        using Shell shell = InProcessCli.CreateShell(output, error, input, width: 80);
        return (CommandLine.Run(words, shell, Lab), output.ToString(), error.ToString());
    }

    /// <summary>Surveys a scenario with short faults.</summary>
    public static (int Exit, string Output, string Error) Survey(string scenario, params string[] options) =>
        Simlab(scenario, ["survey", "-", "--no-report", "--jobs", "1", "--fault-for", "6s", .. options]);

    /// <summary>Returns the rows of the first variant.</summary>
    public static JsonElement[] Rows(string scenario, params string[] options) =>
        [.. Variants(scenario, options)[0].GetProperty("rows").EnumerateArray()];

    public static JsonElement Variants(string scenario, params string[] options)
    {
        (int exit, string output, string error) = Survey(scenario, [.. options, "-o", "json"]);
        Assert.True(exit <= 2, error);
        return JsonElement.Parse(output).GetProperty("variants");
    }

    public static string Text(this JsonElement parent, string key) => parent.GetProperty(key).GetString()!;

    public static JsonElement Cell(this JsonElement row, int workload) =>
        row.GetProperty("workloads")[workload];

    public static double Result(this JsonElement row, int workload, string key) =>
        row.Cell(workload).GetProperty("result").GetProperty(key).GetDouble();
}
