using System.Text.Json;
using Simulation.Catalogue;
using Simulation.Cli.Lab;
using Simulation.Cli.Serving;
using Simulation.Components.Products;
using Simulation.Experiments.Lab;
using Simulation.Reports.Playbacks;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Settings;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Server;

/// <summary>A change by click must give the run that <c>--set</c> and an edit of the original file give.</summary>
public sealed class WhatIfChangeTests
{
    private const string Shop = """
        scenario: v1
        name: shop
        title: "The shop of ${owner}"
        duration: 3s
        params: {ttl: 5s, owner: Ann}
        topology: {regions: {West Europe: {nodes: [n1, n2, n3]}}}
        components:
          orders.db: {product: patroni, ttl: 40}
          hot: {kind: cache, of: orders.db, ttl: "${ttl}", negative-ttl: "${ttl}"}
        workload: [{name: users, target: hot, rate: 20/s}]
        expect: [{that: availability > 1%, when: {ttl: 5s}}, {that: lost_writes == 0}]
        """;

    private static readonly ILaboratory Lab = Laboratory.Create();

    public static TheoryData<string> Products =>
        [.. LabCatalog.Kinds.Models.Select(one => one.Name).Distinct()];

    [SlowTheory]
    [MemberData(nameof(Products))]
    public void A_click_a_flag_and_an_edit_give_one_fingerprint(string name)
    {
        ProductModel product = LabCatalog.Kinds.FindModel(name)!;
        string text = $"scenario: v1\nname: sample\nduration: 1s\n{product.Snippet}";
        ScenarioCell original = TestScenario.Load(text)[0];
        (string path, string value, string edited) = (
            from control in Controls.Of(original)
            where control is { Owners: [{ Name: "db" }] }
            orderby control.Source != SettingSource.VendorDefault, !control.IsMain
            from choice in control.Alternatives
            let edit = text.MustReplace($"product: {name}", $"product: {name}, {control.Label}: {choice}")
            where TestScenario.Problems(edit) is []
            select (control.Path, choice, edit)
        ).First();

        Rerun clicked = Run(RequestFor(text, path, value));

        Assert.All(
            [
                TestScenario.Load(edited),
                TestScenario.Load(text, $"{path}={value}"),
                TestScenario.Load(clicked.Scenario!),
            ],
            cells => Assert.Equal(FingerprintOf(cells[0]), FingerprintOf(clicked.Playback!))
        );

        // Its expanded keys would override a change, so a resolved scenario must not pass as a written one.
        Assert.Null(TestScenario.Load(original.Resolved)[0].WrittenText);
    }

    [SlowTheory]
    [InlineData("cache-in-front-of-postgres", "components.pg.product", "mysql-orchestrator")]
    [InlineData("consistency-under-partition", "params.protocol", "multi-leader")]
    public void A_changed_example_keeps_the_run_but_not_the_expectations(
        string name,
        string path,
        string value
    )
    {
        Rerun clicked = Run(
            new(Example.Find(name)!.Runs[0].Written, []) { Changes = [new(path, value)], IsExample = true }
        );

        Assert.Equal(
            FingerprintOf(TestScenario.LoadFile(name + ".yaml", $"{path}={value}")[0]),
            FingerprintOf(clicked.Playback!)
        );
        Assert.DoesNotContain("expect:", clicked.Scenario, StringComparison.Ordinal);
        Assert.DoesNotContain("\"Failed\"", clicked.Playback, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("params.ttl", "'50ms'", "{ttl: 5s,", "{ttl: 50ms,")]
    [InlineData("components.orders.db.product", "mongodb", "patroni, ttl: 40", "mongodb")]
    [InlineData("components.orders.db.ttl", null, ", ttl: 40", "")]
    [InlineData("topology.regions.West Europe.nodes", "[n1, n2]", ", n3]", "]")]
    [InlineData("seed", "9", "duration:", "seed: 9\nduration:")]
    public void A_change_equals_the_edit_and_keeps_the_expectations(
        string path,
        string? value,
        string before,
        string after
    )
    {
        Rerun clicked = Run(RequestFor(Shop, path, value));

        Assert.Equal(
            FingerprintOf(TestScenario.Load(Shop.MustReplace(before, after))[0]),
            FingerprintOf(clicked.Playback!)
        );
        Assert.Contains("lost_writes == 0", clicked.Scenario, StringComparison.Ordinal);
        Assert.Contains($"title: \"What if {path}: ", clicked.Scenario, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("component.hot.ttl", "1s", "did you mean 'components.hot.ttl'?")]
    [InlineData("components.hto.ttl", "1s", "'components.hto'")]
    [InlineData("components.hot.entires", "1", "did you mean 'entries'?")]
    [InlineData("workload.7.rate", "1/s", "'workload.7'")]
    [InlineData("params.ttls", "1s", "did you mean 'ttl'?")]
    [InlineData("params.ttl", null, "needs a single value")]
    [InlineData("components.orders.db.synchronous_mode", "maybe", "quorum")]
    [InlineData("components.hot.ttl", "", "needs a single value")]
    [InlineData("components.hot.ttl", "[1s", "needs a single value")]
    [InlineData("components.hot", "{kind: actors}", "needs a single value")]
    [InlineData("components.orders.db.shards", "99999999", "shards")]
    [InlineData("components.orders.db.disk.fsync.empirical", "delays.txt", "delays.txt")]
    [InlineData("script", "app.js", "cannot be changed")]
    [InlineData("extensions.0", "My.dll", "cannot be changed")]
    [InlineData("seed", "-1", "not a valid seed")]
    public void A_bad_change_is_explained(string path, string? value, string expected)
    {
        Rerun refused = Run(RequestFor(Shop, path, value));

        Assert.Null(refused.Playback);
        Assert.Contains(expected, Assert.Single(refused.Problems), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("params.ttl", "1s", "'availability > 1%' is no longer checked")]
    [InlineData("components.orders.db.disk.iops", "100", "has no effect")]
    public void A_doubtful_change_gets_a_warning(string path, string value, string expected) =>
        Assert.Contains(
            expected,
            Assert.Single(new WhatIfScenario(Lab, RequestFor(Shop, path, value)).Warnings),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_new_level_removes_a_protocol_that_contradicts_it()
    {
        string text = Shop.MustReplace(
                "product: patroni, ttl: 40",
                "kind: kv-store, protocol: raft, consistency: '${level}'"
            )
            .MustReplace("owner: Ann", "owner: Ann, level: linearizable");

        WhatIfScenario changed = new(Lab, RequestFor(text, "params.level", "eventual"));

        Assert.DoesNotContain("raft", changed.Text, StringComparison.Ordinal);
        Assert.Contains("protocol' is left out", changed.Warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_fault_can_name_a_node_that_a_change_added()
    {
        RerunRequest request = RequestFor(Shop, "topology.regions.West Europe.nodes", "[n1, n2, n3, n4]") with
        {
            Faults = ["{id: added, at: 1s, inject: crash, nodes: [n4]}"],
        };

        Assert.Single(new WhatIfScenario(Lab, request).Cell.Faults);
    }

    [Fact]
    public void A_script_in_a_written_scenario_reads_the_changed_parameter()
    {
        const string Scripted = """
            scenario: v1
            name: scripted
            duration: 1s
            params: {"n": a}
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, run: visit, rate: 5/s}]
            script: |
              export const visit = () => db.get(params.n);
            """;

        Assert.Equal(
            TestScenario.Load(Scripted, "n=b")[0].Resolved,
            TestScenario.Load(TestScenario.Load(Scripted)[0].WrittenText!, "n=b")[0].Resolved
        );
    }

    private static RerunRequest RequestFor(string text, string path, string? value) =>
        new(TestScenario.Load(text)[0].WrittenText!, []) { Changes = [new(path, value)] };

    private static Rerun Run(RerunRequest request) => WhatIf.Run(Lab, request, _ => { }, () => false);

    private static string? FingerprintOf(ScenarioCell cell) =>
        FingerprintOf(PlaybackJson.Write(TestScenario.Run(cell)));

    private static string? FingerprintOf(string playback) =>
        JsonElement.Parse(playback).GetProperty("fingerprint").GetString();
}
