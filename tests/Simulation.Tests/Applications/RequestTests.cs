using Simulation.Applications.Kinds;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Language.Format;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Sends headers, cookies and bodies, which ASP.NET Core's own model binding must accept.</summary>
[Collection(Collection)]
public sealed class RequestTests
{
    private const string Script = """
        script: |
          let session;
          export async function setup() {
            await sleep(500);
            session = (await app.login()).cookies.session;
          }
          export async function buyer({id}) {
            const {body, headers} = await app.order({session, name: "a b?é", items: [{id}]});
            check("echo", body.order.items[0].id === id && body.name === "a b?é" && !("session" in body.order));
            check("json", headers["content-type"].startsWith("application/json"));
          }
          export async function verify() {
            check("login", (await app.order({session: "other", name: "x"})).status === 401);
          }
        """;

    [Theory]
    [InlineData("json: {a: 1, b: '{value}', c: '{key}'}", """{"a":"1","b":7,"c":"k1"}""")]
    [InlineData(
        "json: {a: [{b: 1, c: '1', d: true, e: null, f: {value}}]}",
        """{"a":[{"b":1,"c":"1","d":true,"e":null,"f":7}]}"""
    )]
    [InlineData(
        "body: [-1.50, 007, 'x{value}', '{expected}', '{ q {id} }']",
        """[-1.50,"007","x7",null,"{ q {id} }"]"""
    )]
    [InlineData("body: 'a={value}&b={key}'", "a=7&b=k1")]
    public void A_body_keeps_its_types_in_a_stored_scenario(string keys, string expected)
    {
        string stored = Load(Scenario($"write: {{post: /, {keys} }}")).Runs[0].Scenario!.Resolved;
        RealRequestOptions write = (
            (DotnetOptions)Load(stored).Runs[0].Scenario!.Components[0].Options
        ).Write!;

        Assert.Equal(expected, new RequestFiller("k1", Value.Of(7), Value.Nil, "").Fill(write).Body);
    }

    [Theory]
    [InlineData("post: /, headers: {a b: c}", "not a valid name")]
    [InlineData("post: /, headers: {a: \"b\\nc\"}", "write one line")]
    [InlineData("post: /, headers: {content-length: 3}", "set by simlab")]
    [InlineData("post: /, cookies: {a: b; c}", "percent-encode")]
    [InlineData("post: /, body: a, json: {a: b}", "one body")]
    [InlineData("get: /, body: [a]", "cannot have a body")]
    public void An_invalid_request_is_reported(string keys, string message) =>
        Assert.Contains(
            message,
            Load(Scenario($"write: {{{keys}}}")).Problems(false),
            StringComparison.Ordinal
        );

    [SlowFact]
    public void Each_operation_sends_its_own_key_with_the_cookies_and_the_nested_body()
    {
        RunResult run = Run(
            Scenario(
                "write: {patch: /orders/a, headers: {Key: '{uuid}'}, cookies: {session: s1}, json: {a: ['{value}']}}, "
                    + "invariants: {paid: {get: /balance, headers: {Authorization: t}, equals: 0}}"
            ) + "expect: [{that: availability == 100%}]"
        );

        string[] orders =
        [
            .. LogOf(run).Where(line => line.Contains(""" a {"a":[""", StringComparison.Ordinal)),
        ];
        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
        Assert.Equal(7, orders.Select(line => line.Split(' ')[0]).Distinct().Count());
    }

    [SlowTheory]
    [InlineData("=== id", "=== id", Judgement.Held)]
    [InlineData("=== id", "=== 1", Judgement.Failed)]
    [InlineData("{session, name", "{name", Judgement.Unknown)]
    public void A_script_logs_in_and_checks_the_answers(string old, string changed, Judgement expected)
    {
        RunResult run = RunScript(Script.MustReplace(old, changed));

        Assert.Equal(expected, run.Expectations.Single(one => one.That.Contains("echo")).Judgement);
        Assert.Equal(Judgement.Held, run.Expectations.Single(one => one.That.Contains("login")).Judgement);
    }

    [SlowFact]
    public void A_mistake_in_the_script_has_its_position() =>
        Assert.Contains(
            "it.yaml:15:",
            Assert.Throws<ScriptMistake>(() => RunScript(Script.MustReplace("items[0]", "items[1]"))).Message,
            StringComparison.Ordinal
        );

    private static RunResult RunScript(string script) =>
        Run(
            Scenario(
                "endpoints: {login: {post: /login}, order: {patch: '/orders/{name}', headers: {Key: '{uuid}'}, "
                    + "cookies: {session: '{session}'}, success: [200, 401]}}",
                "run: buyer"
            ) + script
        );

    private static string Scenario(string keys, string load = "mix: {write: 100%}") =>
        ApplicationScenarios
            .Alone("args: [pages], " + keys)
            .MustReplace(
                "workload: []",
                $"workload: [{{name: w, target: app, rate: 2/s, arrival: constant, starts: 1s, {load} }}]"
            );
}
