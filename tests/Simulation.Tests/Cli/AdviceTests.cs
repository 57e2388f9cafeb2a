using System.Text.RegularExpressions;
using Simulation.Testing;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Cli;

/// <summary>Refusals and warnings appear only if they apply, and name what to write instead.</summary>
public sealed class AdviceTests : IDisposable
{
    private const string Load = "workload: [{name: users, target: db, rate: 20/s}]\n";
    private const string Head = "scenario: v1\nname: mine\nduration: 2s\n" + Load;
    private const string LateStepDown = "election-timeout: 1s, step-down-after: 2s";
    private const string Sites = "}}\ntopology: {regions: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1";

    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("kind: database, service-time: 1s", "'workers: 1'")]
    [InlineData("kind: database, service-time: 10ms, workers: 2", null)]
    [InlineData("kind: database, service-time: 10ms, workers: off", null)]
    [InlineData("kind: database, service-time: 10ms, capacity: 100/s", null)]
    [InlineData("kind: service, service-time: 10ms", null)]
    [InlineData(
        $"kind: kv-store, protocol: primary-backup, primary-backup: {{mode: async, {LateStepDown}}}",
        "can acknowledge writes"
    )]
    [InlineData(
        $"kind: kv-store, protocol: primary-backup, primary-backup: {{mode: majority, {LateStepDown}}}",
        null
    )]
    [InlineData($"product: cockroachdb, survive: zone{Sites}}}", "'zones' of one region")]
    public void Validate_names_the_remedy(string keys, string? words)
    {
        (_, string printed, string error) = InProcessCli.Run(
            $"duration: 2s\n{Load}components: {{db: {{{keys}}}}}",
            "validate",
            "-"
        );
        string output = Regex.Replace(printed + error, @"\s+", " ");

        Assert.Equal(words is not null, output.Contains(words ?? "LAB1", StringComparison.Ordinal));
    }

    [Fact]
    public void The_remedy_for_secondary_reads_loads() =>
        Assert.Empty(
            TestScenario.Problems(
                Head.Replace("20/s", "20/s, reads: {from: replica}", StringComparison.Ordinal)
                    + "components: {db: {product: mongodb}}"
            )
        );

    [SlowTheory]
    [InlineData("vary mine.yaml --max-runs 1 --html mine.yaml")]
    [InlineData("run mine.yaml --html ./mine.yaml")]
    [InlineData("run mine.yaml --html store.yaml")]
    [InlineData("run mine.yaml --params values.yaml --html values.yaml")]
    [InlineData("shrink mine.yaml --file mine.yaml")]
    [InlineData("calibrate mine.yaml --from read=values.yaml --file values.yaml")]
    [InlineData("check values.yaml --model linearizable --picture values.yaml")]
    public async Task No_output_replaces_an_input(string command)
    {
        (string Name, string Text)[] files =
        [
            ("mine.yaml", Head + "include: [store.yaml]"),
            ("store.yaml", "components: {db: {kind: service}}"),
            ("values.yaml", "{}"),
        ];
        Array.ForEach(files, file => _site.Write(file.Name, file.Text));

        (int exit, string output) = await _site.RunAsync(command.Split(' '));

        Assert.Equal((64, true), (exit, output.Contains("would replace", StringComparison.Ordinal)));
        Assert.All(files, file => Assert.Equal(file.Text, File.ReadAllText(_site.PathOf(file.Name))));
    }

    [SlowFact]
    public async Task Shrinking_again_and_exporting_keep_their_inputs()
    {
        const string Failing =
            Head + "components: {db: {kind: service, errors: 50%}}\nexpect: [{that: availability > 99%}]";
        _site.Write("mine.shrunk.yaml", Failing);

        await _site.RunAsync("shrink", "mine.shrunk.yaml");
        await _site.RunAsync("run", "mine.shrunk-2.yaml");
        string result = _site.PathOf("results/mine/latest/result.json");
        (int exit, string output) = await _site.RunAsync(
            "export",
            "results/mine/latest",
            "--to",
            "history",
            "--file",
            result
        );

        Assert.Equal(
            Failing,
            await File.ReadAllTextAsync(
                _site.PathOf("mine.shrunk.yaml"),
                TestContext.Current.CancellationToken
            )
        );
        Assert.Equal((64, true), (exit, output.Contains("would replace", StringComparison.Ordinal)));
    }

    [SlowFact]
    public async Task A_page_replaces_an_earlier_page()
    {
        _site.Write("mine.yaml", Head + "components: {db: {kind: service}}");
        _site.Write("page.html", "earlier");

        Assert.Equal(
            0,
            (await _site.RunAsync("run", "mine.yaml", "--no-report", "--html", "page.html")).Exit
        );
        Assert.Contains(
            "<html",
            await File.ReadAllTextAsync(_site.PathOf("page.html"), TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    /// <summary>The lease takes 20 to 30 s, and the operator 100 s.</summary>
    [SlowTheory, Landing]
    [InlineData("late-promotion", false)]
    [InlineData("no-promotion", true)]
    public void A_survey_names_a_single_point_of_failure_only_if_the_outage_did_not_end(
        string name,
        bool isEndless
    ) =>
        Assert.Equal(
            isEndless,
            InProcessCli
                .Run(
                    "",
                    "survey",
                    Repository.PathOf("tests", "data", "screens", name + ".yaml"),
                    "--fault",
                    "node:db-1:lost",
                    "--out",
                    _site.PathOf("results")
                )
                .Output.Contains("Single points of failure", StringComparison.Ordinal)
        );
}
