using System.Text;
using Simulation.Experiments.Reference;
using Simulation.Kernel.Faults;
using Simulation.Language.Format;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for faults and their options.</summary>
internal static class FaultsPage
{
    public static ReferencePage Create(IReadOnlyList<FaultKind> faults)
    {
        StringBuilder text = new();
        foreach (FaultKind fault in faults)
        {
            text.Append($"- [`{fault.Name}`](#{fault.Name}): {fault.Summary}\n");
        }

        text.Append("\n## Keys of every fault\n\n")
            .Append(OptionSections.Format("fault", typeof(FaultOptions), 3));
        foreach (FaultKind fault in faults)
        {
            text.Append($"\n## {fault.Name}\n\n{fault.Summary}\n\n")
                .Append(OptionSections.Format(fault.Name, fault.OptionsType, 3));
        }

        return new ReferencePage(
            "faults.md",
            "Faults",
            "The faults that an entry of `faults:` can inject. Each takes the common keys and its "
                + "own options.",
            text.ToString()
        );
    }
}
