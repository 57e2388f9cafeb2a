using System.Reflection;
using Simulation.Catalogue;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that the roles that faults can target match the roles that processes take.</summary>
public sealed class RoleTests
{
    public static TheoryData<string> Designs => ServedLoadTests.Targets;

    [Theory]
    [MemberData(nameof(Designs))]
    public void Every_process_role_is_in_the_catalogue(string design)
    {
        var played = new List<string>();

        ScenarioRunner.Run(
            TestScenario.Load(ServedLoadTests.TextFor(design, "register", "web"))[0],
            new RunOptions
            {
                AtEnd = processes => played.AddRange(processes.Select(one => one.World.Roles.Of(one))),
            }
        );

        Assert.Contains("client", played);
        Assert.All(played.Where(role => role.Length > 0), role =>
            Assert.Contains(role, LabCatalog.Kinds.Roles)
        );
    }

    [Fact]
    public void The_reference_names_every_role()
    {
        string summary = typeof(NodeTarget)
            .GetProperty(nameof(NodeTarget.Roles))!
            .GetCustomAttribute<OptionAttribute>()!
            .Summary;

        Assert.All(LabCatalog.Kinds.Roles, role => Assert.Contains(role, summary, StringComparison.Ordinal));
    }

    [Fact]
    public void An_unknown_role_that_resembles_none_gets_the_list_of_all_roles()
    {
        string text = ServedLoadTests.TextFor("kind: kv-store, protocol: raft", "register", "web");

        string problem = Assert
            .Throws<InvalidDataException>(() =>
                TestScenario.Load(text + "\nfaults: [{id: one, at: 1s, inject: crash, roles: [xylophone]}]")
            )
            .Message;

        Assert.Contains(
            $"valid names: {string.Join(", ", LabCatalog.Kinds.Roles)}",
            problem,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_unknown_role_gets_a_suggestion()
    {
        string text = ServedLoadTests.TextFor("kind: kv-store, protocol: primary-backup", "register", "web");

        string problem = Assert
            .Throws<InvalidDataException>(() =>
                TestScenario.Load(text + "\nfaults: [{id: one, at: 1s, inject: crash, roles: [bakcup]}]")
            )
            .Message;

        Assert.Contains("unknown role 'bakcup'", problem, StringComparison.Ordinal);
        Assert.Contains("did you mean 'backup'?", problem, StringComparison.Ordinal);
    }
}
