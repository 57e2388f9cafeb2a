using Simulation.Components;

namespace Simulation.Platform.Clusters;

/// <summary>Options of a component or fault that can change the version of a deployment's pods.</summary>
internal interface IVersionSource
{
    /// <summary>Returns each version with the full name of its deployment, such as <c>shop.web</c>.</summary>
    IEnumerable<(string Deployment, string Version)> VersionsIn(ScenarioOutline scenario);
}
