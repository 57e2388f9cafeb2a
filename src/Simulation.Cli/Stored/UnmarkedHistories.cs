using Simulation.Catalogue;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Reports.Files;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Stored;

/// <summary>Marks the scripted histories of a run that was stored before their files had a mark.</summary>
internal static class UnmarkedHistories
{
    /// <summary>Marks a history according to the scenario beside its file. No user code runs.</summary>
    public static History WithMark(History history, string path)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        string name = HistoryFiles.UncompressedName(Path.GetFileName(path));
        if (
            history.WhyUncheckable is not null
            || StorageManifest.Read(folder)?.Histories.FirstOrDefault(one => one.File == name)
                is not { } entry
            || StoredFiles.InScenario(folder, ScriptReader.Key) is null
        )
        {
            return history;
        }

        string file = Path.Combine(folder, StoredResult.ScenarioFile);
        LoadOptions options = new()
        {
            Kinds = LabCatalog.Kinds,
            ReadFile = _ => null,
            ExtensionsRefused = "a stored history is only read",
            IsScriptTrusted = _ => true,
            IsStored = true,
        };
        return history with
        {
            // If the scenario needs the user's assemblies, the script may have reached any workload.
            WhyUncheckable = ScenarioLoader.Load(file, File.ReadAllText(file), options).Cells
                is [var cell, ..]
                ? ScriptedHistories.MarkOf(cell, entry.Workload)
                : ScriptedHistories.Mark,
        };
    }
}
