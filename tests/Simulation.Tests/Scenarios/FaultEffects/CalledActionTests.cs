using Simulation.Catalogue;
using Simulation.Kernel.Faults;
using Simulation.Scenarios.Running;
using Simulation.Tests.Applications;

namespace Simulation.Tests.Scenarios.FaultEffects;

/// <summary>Calls each one-off action twice on every model, and compares that with two faults at fixed times.</summary>
[Collection(ServerScenarios.Collection)]
public sealed class CalledActionTests
{
    private const string Script = """

        script: |
          export class Operator {
            async start() {
              for (const wait of ["3s", "5s"]) {
                await sleep(wait);
                const replica = it.replicas.at(-1) ?? self.replicas[0];
                await replica.status().then(() => replica.act()).catch(() => {});
              }
            }
          }
        """;

    public static TheoryData<string> Actions =>
        [.. LabCatalog.Kinds.Faults.Where(one => one.IsOneOff).Select(one => one.Name)];

    [SlowTheory]
    [MemberData(nameof(Actions))]
    public void Two_calls_do_what_two_scheduled_faults_do(string action)
    {
        FaultKind kind = LabCatalog.Kinds.FindFault(action)!;
        string call = FaultHost.Write(kind, "id: act, upon: call");
        string scheduled =
            $"{FaultHost.Write(kind, "id: one, at: 3s")}, {FaultHost.Write(kind, "id: two, at: 8s")}";
        List<string> expected = [];
        List<string> actual = [];
        foreach (FaultHost host in FaultHost.Models.Except(FaultHost.OfKind("actors")))
        {
            string text = string.Join(
                '\n',
                host.Template.Split('\n')
                    .Where(line => !line.StartsWith("duration", StringComparison.Ordinal))
                    .Append("duration: 14s")
            );
            if (Run(text.MustReplace("FAULT", scheduled)) is [true, _] applied)
            {
                string scripted =
                    text.MustReplace("FAULT", call)
                        .MustReplace(
                            "components: {",
                            "components: {ops: {kind: actors, run: Operator, replicas: 1}, "
                        ) + Script;
                expected.Add($"{host.Name}: {string.Join(' ', applied)}");
                actual.Add($"{host.Name}: {string.Join(' ', Run(scripted))}");
            }
        }

        Assert.NotEmpty(expected);
        Assert.Empty(actual.Except(expected, StringComparer.Ordinal));
    }

    /// <summary>Returns whether each of the last two activations of a valid scenario took place.</summary>
    private static bool[] Run(string text)
    {
        if (ServerScenarios.Load(text).Runs is not [{ Scenario: { } cell }])
        {
            return [];
        }

        using var run = new LiveRun(cell, new RunOptions());
        run.World.RunUntil(cell.End);
        return
        [
            .. run
                .Faults.SelectMany(fault =>
                    fault.Hits.Select(hit => !fault.Effect.IsEmpty && hit.FindShortfall(cell.End) is null)
                )
                .TakeLast(2),
        ];
    }
}
