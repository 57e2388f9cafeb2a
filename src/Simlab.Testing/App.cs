namespace Simlab.Testing;

/// <summary>The settings of an application or a delegate in a <see cref="Lab"/>.</summary>
public sealed class App
{
    private readonly Lab _lab;
    private readonly AppSettings _settings;

    internal App(Lab lab, AppSettings settings) => (_lab, _settings) = (lab, settings);

    /// <summary>Sets an environment variable. The process inherits none from the test.</summary>
    /// <param name="name">The name, such as <c>ConnectionStrings__Ledger</c>.</param>
    /// <param name="value">
    /// The value. <c>{node}</c> becomes the host name, and <c>{{id}}</c> becomes <c>{id}</c>.
    /// </param>
    /// <returns>This instance.</returns>
    public App Env(string name, string value) => Change(() => _settings.Variables[name] = value);

    /// <summary>Sets the command-line arguments.</summary>
    /// <param name="arguments">The arguments, with the same placeholders as in <see cref="Env"/>.</param>
    /// <returns>This instance.</returns>
    public App Args(params string[] arguments) => Change(() => _settings.Arguments = [.. arguments]);

    /// <summary>Runs one instance on each of the given nodes, instead of on a dedicated node.</summary>
    /// <param name="nodes">The host names. Nodes are created as needed, and applications may share them.</param>
    /// <returns>This instance.</returns>
    public App On(params string[] nodes) =>
        Change(() =>
            _settings.Nodes =
                nodes.Length > 0
                    ? [.. nodes.Select(ScenarioBuilder.CheckName)]
                    : throw new SimulationException($"'{_settings.Name}' needs at least one node in On.")
        );

    /// <summary>Restarts an instance that has exited. By default, it starts again only if its node reboots.</summary>
    /// <param name="delay">The time between the exit and the next start, at least 100 ms.</param>
    /// <returns>This instance.</returns>
    public App RestartAfter(TimeSpan delay) => Change(() => _settings.RestartAfter = delay);

    /// <summary>Allows unhandled exceptions and exit codes other than 0, which otherwise fail the test.</summary>
    /// <returns>This instance.</returns>
    public App MayCrash() => Change(() => _settings.MayCrash = true);

    /// <summary>
    /// Requires every instance to exit with code 0. The run continues after the body has returned until they have, and
    /// fails at <see cref="Lab.TimeLimit"/> otherwise.
    /// </summary>
    /// <returns>This instance.</returns>
    public App MustFinish() => Change(() => _settings.MustFinish = true);

    /// <summary>Sets the number of processors that the process sees. The default is 4.</summary>
    /// <param name="count">The value of <see cref="Environment.ProcessorCount"/>, from 1 to 1,024.</param>
    /// <returns>This instance.</returns>
    public App Processors(int count) => Change(() => _settings.Processors = count);

    /// <summary>Sets the code in which the seed may switch threads. The default is <c>projects</c>.</summary>
    /// <param name="places">
    /// Any of <c>projects</c>, <c>packages</c> and single places from the log, such as <c>Bank.cs:12</c>. Without any,
    /// a thread runs until it waits.
    /// </param>
    /// <returns>This instance.</returns>
    public App ThreadSwitches(params string[] places) => Change(() => _settings.ThreadSwitches = [.. places]);

    private App Change(Action change)
    {
        _lab.Declare(_ => change());
        return this;
    }
}
