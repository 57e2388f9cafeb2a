namespace Simulation.Components;

/// <summary>Marks the options of a component that speaks a real protocol, which no workload does.</summary>
internal interface IServesOnlyApplications;
