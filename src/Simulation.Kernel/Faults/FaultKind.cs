namespace Simulation.Kernel.Faults;

/// <summary>An entry in the fault catalogue.</summary>
/// <param name="Name">The kebab-case name used with <c>inject:</c>.</param>
/// <param name="Summary">The description of the fault that users see.</param>
/// <param name="OptionsType">The options record that the scenario keys are read into.</param>
/// <param name="Create">Creates the fault from a validated options record.</param>
public sealed record FaultKind(string Name, string Summary, Type OptionsType, Func<object, Fault> Create)
{
    private readonly bool? _isOneOff;

    /// <summary>
    /// The category under which sweeps count the fault: a <see cref="FaultClass"/> constant or a custom name.
    /// </summary>
    public string Class { get; init; } = FaultClass.Other;

    /// <summary>The component kind that the fault targets, or null if it does not target a component.</summary>
    public string? ComponentKind { get; init; }

    /// <summary>The ability that a target of any kind needs. If none, <see cref="ComponentKind"/> decides.</summary>
    internal StoreAbilities Requires { get; init; }

    /// <summary>Whether the fault acts on the records of a simulated store, which a real server lacks.</summary>
    internal bool NeedsRecords { get; init; }

    /// <summary>The options that apply only to targets that are not of <see cref="ComponentKind"/>.</summary>
    internal IReadOnlyList<string> KeysOfOtherKinds { get; init; } = [];

    /// <summary>The events and metrics by which an expectation can test how the fault's action has ended.</summary>
    internal IReadOnlyList<string> CompletionNames { get; init; } = [];

    /// <summary>
    /// Returns the component that the options target, if a stuck action is a result that this component shows, as with
    /// a blocked drain. Null if an unfinished action tests nothing.
    /// </summary>
    internal Func<object, string>? MayStallIn { get; init; }

    /// <summary>Whether it is an action at one instant, with no state to heal. Default: whether it completes.</summary>
    internal bool IsOneOff
    {
        get => _isOneOff ?? CompletionNames.Count > 0;
        init => _isOneOff = value;
    }

    /// <summary>How a swarm (randomized fault testing) generates this fault, or null if swarms never use it.</summary>
    public SwarmShare? Swarm { get; init; }

    /// <summary>Returns the entry of a fault with typed options. Set further properties with <c>with</c>.</summary>
    /// <typeparam name="TOptions">The options record that the scenario keys are read into.</typeparam>
    /// <param name="name">The kebab-case name used with <c>inject:</c>.</param>
    /// <param name="summary">The description of the fault that users see.</param>
    /// <param name="create">Creates the fault from validated options.</param>
    public static FaultKind Define<TOptions>(string name, string summary, Func<TOptions, Fault> create)
        where TOptions : class => new(name, summary, typeof(TOptions), options => create((TOptions)options));
}
