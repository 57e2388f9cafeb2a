using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>An immutable model version, with the distribution of its training data.</summary>
internal sealed record ModelVersion(string Name, ModelVersionOptions Options, InputDistribution TrainedOn);

/// <summary>
/// The ground truth for a batch of one version's predictions, which becomes available at <c>KnownAt</c>.
/// </summary>
internal readonly record struct Labels(SimTime KnownAt, int Version, int Answers, int Correct);

/// <summary>A change to user inputs.</summary>
/// <param name="Shift">The shift of the mean, in millionths of a standard deviation.</param>
/// <param name="Missing">The increase in the fraction of missing inputs, in millionths.</param>
internal readonly record struct InputChange(long Shift, int Missing);

/// <summary>
/// The model state that no crash affects: user inputs, ground truth labels and all registered versions.
/// </summary>
internal sealed class ModelEnvironment
{
    private const int Millionths = 1_000_000;

    /// <summary>The distance assigned to a missing input, in millionths of a standard deviation.</summary>
    private const long MissingDistance = 3 * Millionths;

    private readonly World _world;
    private readonly DriftOptions _driftOptions;
    private readonly RandomStream _inputRandom;
    private readonly RandomStream _correctnessRandom;
    private readonly List<ModelVersion> _versions;
    private SimTime _lastInputFaultAt;
    private long _meanShift;
    private int _missingMillionths;

    /// <summary>Creates the state and installs it under the registry's name, for faults to find.</summary>
    public ModelEnvironment(World world, string name, RegistryOptions options)
    {
        _world = world;
        _driftOptions = options.Drift;
        _inputRandom = world.Random.Split($"inputs/{name}");
        _correctnessRandom = world.Random.Split($"labels/{name}");
        _versions =
        [
            .. options.Versions.Select(version => new ModelVersion(
                version.Key,
                version.Value,
                _driftOptions.InitialDistribution
            )),
        ];
        world.Install(PartName(name), this);
    }

    /// <summary>Labels that have not been processed yet, in order of availability.</summary>
    public Queue<Labels> Labels { get; } = new();

    /// <summary>The number of scheduled alias moves that have been applied.</summary>
    public int AliasMoveCount { get; set; }

    /// <summary>The master of the training pipeline, or null if there is none.</summary>
    public ProcessRef? Trainer { get; set; }

    /// <summary>The trained versions, by run number.</summary>
    public Dictionary<int, ModelVersion> TrainedVersionsByRun { get; } = [];

    /// <summary>The runs whose version has been given an alias.</summary>
    public HashSet<int> ReleasedRuns { get; } = [];

    /// <summary>The time of the latest change to the input data.</summary>
    public SimTime ChangedAt =>
        _driftOptions.From is { } from && HasScheduledDriftBegun && SimTime.Zero + from > _lastInputFaultAt
            ? SimTime.Zero + from
            : _lastInputFaultAt;

    private bool HasScheduledDriftBegun =>
        _driftOptions.From is { } from && _world.Loop.Now >= SimTime.Zero + from;

    private InputDistribution CurrentDistribution =>
        (
            HasScheduledDriftBegun ? _driftOptions.DriftedDistribution : _driftOptions.InitialDistribution
        ).ShiftedBy(_meanShift);

    /// <summary>Returns the state of the named registry, or null.</summary>
    public static ModelEnvironment? Find(World world, string name) =>
        world.Installed<ModelEnvironment>(PartName(name));

    /// <summary>Returns the version at a zero-based index.</summary>
    public ModelVersion VersionOf(int number) => _versions[number];

    /// <summary>Returns the index of a version, or -1 for an unknown name.</summary>
    public int NumberOf(string name) => _versions.FindIndex(version => version.Name == name);

    /// <summary>Adds a version under an unused name.</summary>
    public ModelVersion Register(ModelVersionOptions options, InputDistribution trainedOn)
    {
        int number = _versions.Count + 1;
        while (NumberOf($"v{number}") >= 0)
        {
            number++;
        }

        var version = new ModelVersion($"v{number}", options, trainedOn);
        _versions.Add(version);
        return version;
    }

    /// <summary>Applies a change to all future inputs.</summary>
    public void ApplyInputChange(InputChange change)
    {
        _meanShift += change.Shift;
        _missingMillionths += change.Missing;
        _lastInputFaultAt = _world.Loop.Now;
    }

    /// <summary>
    /// Returns whether inputs are missing, or their mean is over 0.1 standard deviations from the training
    /// data.
    /// </summary>
    public bool HasDrifted(ModelVersion version) =>
        _missingMillionths > 0 || CurrentDistribution.DistanceFrom(version.TrainedOn) > Millionths / 10;

    /// <summary>Draws a user input. Null represents a missing value.</summary>
    public long? DrawInput() =>
        new Ratio(Math.Min(_missingMillionths, Millionths)).Happens(_inputRandom)
            ? null
            : CurrentDistribution.Draw(_inputRandom);

    /// <summary>Draws whether a version's prediction is correct.</summary>
    public bool DrawIsCorrect(ModelVersion version, bool isMissing)
    {
        long distance = isMissing ? MissingDistance : CurrentDistribution.DistanceFrom(version.TrainedOn);
        long lost = (long)((Int128)_driftOptions.Loss.Millionths * distance / Millionths);
        long quality = Math.Max(0, version.Options.Quality.Millionths - lost);
        return new Ratio((int)quality).Happens(_correctnessRandom);
    }

    private static string PartName(string name) => "model data " + name;
}
