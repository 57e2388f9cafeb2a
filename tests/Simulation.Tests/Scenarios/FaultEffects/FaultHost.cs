using Simulation.Catalogue;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Faults;
using Simulation.Language.Options;
using Simulation.Platform.Clusters;
using Simulation.Testing;
using Simulation.Tests.Applications;

namespace Simulation.Tests.Scenarios.FaultEffects;

/// <summary>A small scenario with one component kind or product, into which any fault can be written.</summary>
internal sealed record FaultHost(string Name, string Template)
{
    private static readonly Dictionary<string, string[]> Sections = Read("hosts.txt")
        .Split("\n\n")
        .Skip(1)
        .Select(section => section.Trim().Split('\n'))
        .ToDictionary(lines => lines[0], lines => lines[1..], StringComparer.Ordinal);

    private static readonly Dictionary<string, string> FaultOptions = Read("faults.txt")
        .Trim()
        .Split('\n')
        .Skip(1)
        .Select(line => line.Split(':', 2))
        .ToDictionary(parts => parts[0], parts => "," + parts[1], StringComparer.Ordinal);

    /// <summary>The hosts of the simulated component kinds and of all products.</summary>
    public static IEnumerable<FaultHost> Models =>
        LabCatalog
            .Kinds.Components.SelectMany(kind => OfKind(kind.Name))
            .Concat(
                LabCatalog
                    .Kinds.Models.DistinctBy(product => product.Name, StringComparer.Ordinal)
                    .Select(product => new FaultHost(
                        product.Name,
                        TemplateOf("product")
                            .MustReplace("PRODUCT", $"{product.Name}, {product.Example}".TrimEnd(',', ' '))
                    ))
            );

    /// <summary>The hosts of applications and real servers, which run in worker processes.</summary>
    public static IEnumerable<FaultHost> Programs =>
        ApplicationWorkers
            .Kinds.Components.Where(kind => LabCatalog.Kinds.FindComponent(kind.Name) is null)
            .SelectMany(kind => OfKind(kind.Name));

    /// <summary>The number of the line that has the fault, starting at 1.</summary>
    public int FaultLine =>
        1 + Array.FindIndex(Template.Split('\n'), line => line.Contains("FAULT", StringComparison.Ordinal));

    public static FaultHost[] OfKind(string kind)
    {
        Assert.True(Sections.ContainsKey(kind), $"Add '{kind}' to tests/data/fault-matrix/hosts.txt.");
        return
        [
            .. Sections
                .Keys.Where(name => name.Split(' ')[0] == kind)
                .Select(name => new FaultHost(name, TemplateOf(name))),
        ];
    }

    /// <summary>Loads the scenario with a fault as its last, or without it if the fault is null.</summary>
    public LoadedScenario Load(FaultKind? fault)
    {
        // Building the AMQP client takes seconds, so only the host that needs it does that.
        string text = Template.Contains("RABBIT", StringComparison.Ordinal)
            ? Template.MustReplace("RABBIT", RabbitClients.Current)
            : Template;
        return ServerScenarios.Load(text.MustReplace("FAULT", fault is null ? "" : Write(fault)));
    }

    /// <summary>Returns the options that a fault requires, after a comma, or null if it requires none.</summary>
    public static string? OptionsOf(FaultKind fault) => FaultOptions.GetValueOrDefault(fault.Name);

    /// <summary>Returns an entry of <c>faults</c>.</summary>
    public static string Write(FaultKind fault, string schedule = "id: f, at: 3s, for: 1s")
    {
        string component =
            fault.ComponentKind == Cluster.PodsKind.Name ? ", component: it.web"
            : OptionProperty.Of(fault.OptionsType).Any(option => option.Key == "component")
                ? ", component: it"
            : "";
        return $"{{{schedule}, inject: {fault.Name}{component}{OptionsOf(fault)}}}";
    }

    private static string TemplateOf(string section) =>
        "scenario: v1\nname: matrix\n"
        + string.Join(
                '\n',
                Sections[section]
                    .Concat(Sections["defaults"])
                    .DistinctBy(line => line.Split(':')[0], StringComparer.Ordinal)
            )
            .Replace("APP", ApplicationScenarios.App, StringComparison.Ordinal);

    private static string Read(string file) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "fault-matrix", file)).ReplaceLineEndings("\n");
}
