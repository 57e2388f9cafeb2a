using System.Text.Json;
using Jint;
using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Schema;
using Simulation.Testing;

namespace Simulation.Tests.Server;

/// <summary>Compares what the editor's own script offers with what the loader accepts.</summary>
public sealed class CompletionTests
{
    private const string Start = "name: t\nduration: 5s\n";
    private const string Store = Start + "components:\n  it:\n    kind: kv-store\n";

    private static readonly Lazy<Engine> Editor = new(() =>
        new Engine()
            .SetValue("source", ScenarioSchema.Text(LabCatalog.Kinds))
            .Execute("const schema = JSON.parse(source);")
            .Execute(Repository.Source("Simulation.Server/Assets/complete.js").MustReplace("export ", ""))
    );

    public static TheoryData<string> Components =>
        [
            .. LabCatalog.Kinds.Components.Select(kind => $"kind: {kind.Name}"),
            .. LabCatalog.Kinds.Models.Select(model => $"product: {model.Name}"),
        ];

    [SlowTheory]
    [MemberData(nameof(Components))]
    public void A_component_is_offered_the_settings_that_the_loader_knows(string component)
    {
        string text = $"{Start}components:\n  it:\n    {component}\n    ";
        string[] offered = OffersAt(text);
        string[] own =
        [
            .. LabCatalog
                .Kinds.Models.Where(model => component == $"product: {model.Name}")
                .SelectMany(model => model.Settings, (_, setting) => setting.Name),
        ];

        Assert.NotEmpty(offered);
        Assert.Empty(own.Except(offered));
        Assert.DoesNotContain(offered, key =>
            IsUnknown($"{text}{key}: {{}}\n", key) && IsUnknown($"{text}{key}: 3\n", key)
        );
    }

    [SlowFact]
    public void A_product_is_offered_neither_other_products_nor_other_protocols()
    {
        string[] offered = OffersAt($"{Start}components:\n  it: {{product: Patroni, ");

        Assert.Empty(
            offered.Intersect(["raft", "quorum", "protocol", "writeConcern", "down-after-milliseconds"])
        );
        Assert.Empty(((string[])["loop_wait", "servers", "primary-backup", "isolation"]).Except(offered));
    }

    [SlowTheory]
    [InlineData("components:\n  it:\n    ", "kind product", "workers")]
    [InlineData("workload:\n  - name: w\n    ", "rate target keys", "name")]
    [InlineData("workload:\n  - {kind: register, ", "rate mix", "producer")]
    [InlineData("workload:\n  ", "rate target", "duration")]
    [InlineData("workload: {keys: {", "count pick", "rate")]
    [InlineData("workload:\n  - kind: ", "register bank", "rate")]
    [InlineData("faults:\n  - ", "at inject", "groups")]
    [InlineData("faults: {inject: partition, ", "groups at", "restart-after")]
    [InlineData("faults:\n  - {inject: crash, roles: [", "leader primary", "groups")]
    [InlineData("check:\n  - models: [", "linearizable all", "history")]
    [InlineData("check: ", "linearizable", "history")]
    [InlineData("components: {it: {product: patroni, synchronous_mode: ", "true false", "raft")]
    [InlineData("components: {it: {kind: kv-store, protocol: raft, ", "raft", "quorum")]
    [InlineData("designs:\n  a:\n    workload:\n      - ", "rate", "duration")]
    public void A_position_has_its_own_offers(string text, string wanted, string unwanted)
    {
        string[] offered = OffersAt(text);

        Assert.Empty(wanted.Split(' ').Except(offered));
        Assert.DoesNotContain(unwanted, offered);
    }

    [SlowTheory]
    [InlineData("    protocol: ")]
    [InlineData("    consistency: ")]
    [InlineData("faults:\n  - at: 1s\n    inject: crash\n    roles: ")]
    [InlineData("workload: {rate: 5/s}\ncheck:\n  - models: ")]
    public void Each_word_of_a_closed_list_is_known(string rest)
    {
        string[] offered = OffersAt(Store + rest);

        Assert.True(offered.Length > 4);
        Assert.True(IsUnknown($"{Store}{rest}nonsense\n", "nonsense"));
        Assert.DoesNotContain(offered, word => IsUnknown($"{Store}{rest}{word}\n", word));
    }

    private static bool IsUnknown(string text, string word) =>
        ScenarioLoader
            .Load("t.yaml", text, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null })
            .Problems.Any(problem =>
                problem.Where.Line == text.Count('\n')
                && problem.Message.Contains($"'{word}'", StringComparison.Ordinal)
                && (
                    problem.Code == ProblemCode.UnknownKey
                    || problem.Message.StartsWith("unknown", StringComparison.Ordinal)
                )
            );

    private static string[] OffersAt(string text)
    {
        lock (Editor)
        {
            return Editor
                .Value.Evaluate(
                    $"completionsAt(schema, {JsonSerializer.Serialize(text)}, {text.Length})"
                        + ".offers.map(one => one.name).join(' ')"
                )
                .AsString()
                .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        }
    }
}
