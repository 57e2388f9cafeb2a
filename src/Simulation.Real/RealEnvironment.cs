using System.Globalization;
using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;
using Simulation.Scenarios.Loading;

namespace Simulation.Real;

/// <summary>The real systems of a run, and the guard process that cleans up after them.</summary>
internal sealed class RealEnvironment : IAsyncDisposable
{
    private static int _instanceCount;

    private readonly ScenarioCell _cell;
    private readonly Guard _guard;
    private readonly List<RealSystem> _systems = [];
    private readonly ProblemList _problems = new();

    private readonly string _name;

    private RealEnvironment(ScenarioCell cell, Guard guard, string name)
    {
        _cell = cell;
        _guard = guard;
        _name = name;
    }

    /// <summary>The systems that are ready for load.</summary>
    public IReadOnlyList<RealSystem> Systems => _systems;

    /// <summary>The problems of the systems that could not be opened.</summary>
    public IReadOnlyList<Problem> Problems => _problems.Sorted();

    /// <summary>
    /// The run's unique name, which prefixes every folder, schema, key and queue that it creates.
    /// </summary>
    public string Name => _name;

    /// <summary>Starts a scenario's servers, and checks that its existing systems allow test load.</summary>
    /// <param name="options">The options of the run.</param>
    /// <param name="consent">Decides which hosts may be contacted.</param>
    /// <param name="plans">The workloads, each with its target component.</param>
    public static async Task<RealEnvironment> Open(
        ScenarioCell cell,
        RealWishes options,
        Consent consent,
        IReadOnlyList<(string Target, WorkloadPlan Plan)> plans
    )
    {
        string name = string.Create(
            CultureInfo.InvariantCulture,
            $"simlab_{DateTime.UtcNow:yyyyMMdd_HHmmss}_"
                + $"{Environment.ProcessId}_{Interlocked.Increment(ref _instanceCount)}"
        );
        string? journal = options.Journals is { } journals
            ? Path.Combine(Path.GetFullPath(journals), name + GuardDuty.JournalEnding)
            : null;
        RunContext run = new(name, cell, options.ServerFolder ?? Path.GetTempPath());
        var environment = new RealEnvironment(cell, await Guard.Launch(options.Guard(), journal), name);
        try
        {
            foreach (KeyValuePair<string, RealOptions> named in cell.Options.Real)
            {
                await environment.Open(named, run, consent, plans);
            }

            return environment;
        }
        catch
        {
            await environment.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the product and version that replaces a component.</summary>
    public string ProductOf(string component) => _systems.First(system => system.Component == component).Name;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (RealSystem system in _systems)
        {
            await system.DisposeAsync();
        }

        await _guard.DisposeAsync();
    }

    private async Task Open(
        KeyValuePair<string, RealOptions> named,
        RunContext run,
        Consent consent,
        IReadOnlyList<(string Target, WorkloadPlan Plan)> plans
    )
    {
        WorkloadPlan[] workloads = [.. plans.Where(one => one.Target == named.Key).Select(one => one.Plan)];
        try
        {
            _systems.Add(await RealSystem.Open(named, workloads, run, _guard, consent));
        }
        catch (RealSystemException failure)
        {
            _problems.Add(
                RealValidator.ToProblem(_cell, named.Key, failure.Node ?? named.Value.Nodes[0].Key, failure)
            );
        }
    }
}
