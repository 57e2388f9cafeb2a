namespace Simulation.Components;

/// <summary>Defines one of simlab's own models. Audits, swarms and default places rely on how those behave.</summary>
/// <typeparam name="TOptions">The record that the scenario's keys are read into.</typeparam>
internal abstract class ModelDefinition<TOptions> : ComponentDefinition<TOptions>
    where TOptions : class
{
    internal sealed override bool IsBuiltIn => true;
}
