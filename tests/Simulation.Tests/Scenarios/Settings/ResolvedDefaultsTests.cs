using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Settings;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Settings;

/// <summary><c>validate --resolved</c> and <c>validate --settings</c> show the same options in effect.</summary>
public sealed partial class ResolvedDefaultsTests
{
    private const string NoLoad = "";

    public static TheoryData<string, string> Systems =>
        [
            .. LabCatalog.Kinds.Models.Select(model => ($"it: {{product: {model.Name}}}", NoLoad)),
            ("it: {kind: kv-store, protocol: chain, quorum: {copies: 3}}", "kind: register"),
            ("it: {kind: database, isolation: serializable, shards: 2}", "kind: bank"),
            ("it: {kind: message-broker}", "kind: messages"),
            ("it: {kind: service, calls: [db], policy: {retry: {}}}, db: {kind: database}", "kind: counter"),
            ("it: {kind: cluster, deployments: {web: {service: {workers: 2}}}}", NoLoad),
        ];

    [Theory]
    [MemberData(nameof(Systems))]
    public void Both_show_the_same_options_and_the_resolved_text_is_the_same_run(
        string components,
        string workload
    )
    {
        ScenarioCell cell = Load(components, workload);

        string resolved = ResolvedDefaults.Write(cell);

        (string Path, bool IsDefault)[] keys = [.. KeysIn(resolved)];
        string[] settings = [.. SettingList.Of(cell).Select(one => ListIndex().Replace(one.Path, ""))];
        string[] defaults = [.. keys.Where(key => key.IsDefault).Select(key => key.Path).Where(HasSettings)];
        Assert.NotEmpty(defaults);
        Assert.Empty(defaults.Except(settings));
        Assert.Empty(settings.Except(keys.Select(key => key.Path)));
        Assert.Equal(cell.Resolved, TestScenario.Load(resolved).Single().Resolved);
    }

    [Fact]
    public void The_sections_of_other_protocols_are_left_out()
    {
        string[] paths =
        [
            .. KeysIn(ResolvedDefaults.Write(Load("it: {product: patroni}", NoLoad))).Select(key => key.Path),
        ];

        Assert.Contains("components.it.disk.fsync", paths);
        Assert.Contains("components.it.loop_wait", paths);
        Assert.All(["raft", "chain", "quorum", "crdt"], section =>
            Assert.DoesNotContain($"components.it.{section}", paths)
        );
    }

    private static ScenarioCell Load(string components, string workload) =>
        TestScenario
            .Load(
                $$"""
                scenario: v1
                name: defaults
                duration: 2s
                components: { {{components}} }
                workload: [{{(workload == NoLoad ? "" : $"{{name: w, target: it, rate: 5/s, {workload}}}")}}]
                """
            )
            .Single();

    private static bool HasSettings(string path) =>
        path.Split('.')[0] is "components" or "workload" or "topology";

    /// <summary>Returns the path of every key without list indexes, and whether it is a value in a comment.</summary>
    private static IEnumerable<(string Path, bool IsDefault)> KeysIn(string yaml)
    {
        List<(int Indent, string Key)> open = [];
        foreach (Match line in KeyLine().Matches(yaml))
        {
            bool isComment = line.Groups["comment"].Success;
            int indent = line.Groups["key"].Index - line.Index - (isComment ? 2 : 0);
            open.RemoveAll(one => one.Indent >= indent);
            if (line.Groups["item"].Success && open is [(_, "workload")])
            {
                open.Add((indent - 1, "w"));
            }

            open.Add((indent, line.Groups["key"].Value));
            yield return (
                string.Join('.', open.Select(one => one.Key)),
                isComment && line.Groups["value"].Success
            );
        }
    }

    [GeneratedRegex(
        @"^ *(?<comment># +)?(?<item>- )?(?<key>[\w.-]+):(?<value> .*)?$",
        RegexOptions.Multiline
    )]
    private static partial Regex KeyLine();

    [GeneratedRegex(@"\.\d+(?=\.)")]
    private static partial Regex ListIndex();
}
