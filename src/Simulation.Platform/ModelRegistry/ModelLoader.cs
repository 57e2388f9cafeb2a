using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// A sidecar of a model server. It polls the registry, then loads and warms up the champion while the old
/// version keeps serving. Nothing changes if the registry is unreachable or the new version fails. A
/// challenger is loaded the same way, after the champion.
/// </summary>
internal sealed class ModelLoader(
    ProcessRef registry,
    ProcessRef replica,
    ServedModel served,
    RegistryOptions options,
    ModelEnvironment data,
    RegistryMeters meters
) : Process
{
    /// <summary>The poll interval while the server has no version to serve.</summary>
    private static readonly SimDuration InitialPollInterval = 1.Seconds;

    private readonly HashSet<int> _failedVersions = [];
    private ProcessTimer _pollTimer = null!;
    private ProcessTimer _loadTimer = null!;
    private LevelSeries _versionGauge = null!;
    private LevelSeries _memoryGauge = null!;
    private int? _loadingVersion;
    private int _championVersion = -1;
    private int _challengerVersion = -1;

    /// <summary>Whether the replica is a pod slot. The loader is then idle while the slot is empty.</summary>
    public bool IsInPod { get; init; }

    private bool IsSlotEmpty => IsInPod && !replica.IsAlive;

    /// <inheritdoc/>
    public override string Describe() =>
        served.Slot.Version is { } version ? data.VersionOf(version).Name : "no version";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _loadTimer = CreateTimer("load", OnLoaded);
        _pollTimer = CreateTimer("poll", Poll);
        served.Slot.OnReplicaStart = IsInPod ? OnPodStarted : _ => OnServerStarted();
        if (!IsInPod || served.Slot.IsReady || served.Slot.Bytes > 0)
        {
            UnloadAll();
            Poll();
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        Invariant.That(message is AliasPollReply);
        if (IsSlotEmpty)
        {
            return;
        }

        var answer = (AliasPollReply)message;
        _championVersion = data.NumberOf(answer.Version);
        _challengerVersion = answer.Challenger is { } name ? data.NumberOf(name) : -1;
        ApplyAliases();
    }

    /// <summary>Starts polling for a new pod. A pod that the run starts with already serves the champion.</summary>
    private void OnPodStarted(bool isWarm)
    {
        UnloadAll();
        int number = data.NumberOf(
            options.InitialAliases.First(one => one.Key == RegistryOptions.Champion).Value
        );
        if (isWarm && data.VersionOf(number).Options is { Broken: false } version)
        {
            served.Slot.Load(number, version.Memory.Bytes);
            served.Slot.SetServing(number);
            RecordMetrics();
        }

        _pollTimer.Set(SimDuration.Zero);
    }

    /// <summary>Loads the models again if the server has restarted without its node.</summary>
    private void OnServerStarted()
    {
        if (replica.Incarnation > replica.Node.Incarnation)
        {
            UnloadAll();
            _pollTimer.Set(SimDuration.Zero);
        }
    }

    private void UnloadAll()
    {
        served.Clear();
        _failedVersions.Clear();
        _loadingVersion = null;
        _loadTimer.Cancel();
        _versionGauge = meters.VersionGaugeFor(replica.Name);
        _memoryGauge = meters.MemoryGaugeFor(replica.Name);
        RecordMetrics();
    }

    /// <summary>Assigns roles to the warmed-up versions and loads the next missing one.</summary>
    private void ApplyAliases()
    {
        if (IsWarm(_championVersion) && served.Slot.Version != _championVersion)
        {
            served.Slot.SetServing(_championVersion);
            Announce(Registry.VersionServes, data.VersionOf(_championVersion).Name);
        }

        served.Slot.SetChallenger(
            IsWarm(_challengerVersion) && served.Slot.Version != _challengerVersion
                ? _challengerVersion
                : null
        );
        int next = NeedsLoading(_championVersion) ? _championVersion : _challengerVersion;
        if (_loadingVersion is null && NeedsLoading(next))
        {
            Load(next);
        }

        RecordMetrics();
    }

    private bool IsWarm(int number) => number != _loadingVersion && served.Slot.IsLoaded(number);

    private bool NeedsLoading(int number) =>
        number >= 0 && !served.Slot.IsLoaded(number) && !_failedVersions.Contains(number);

    private void Load(int number)
    {
        ModelVersionOptions version = data.VersionOf(number).Options;
        _loadingVersion = number;
        served.Slot.Load(number, version.Memory.Bytes);
        _loadTimer.Set((version.Load + served.Slot.WarmUp) * Address.Node.Slowness);
    }

    private void Poll()
    {
        if (IsSlotEmpty)
        {
            UnloadAll();
            return;
        }

        IReadOnlyList<long?> inputs = served.TakeInputs();
        string? failed = _failedVersions.Contains(_challengerVersion)
            ? data.VersionOf(_challengerVersion).Name
            : null;
        Send(registry, new AliasPoll(inputs, failed), inputs.Count * sizeof(long));
        _pollTimer.Set(
            served.Slot.IsReady || options.Poll < InitialPollInterval ? options.Poll : InitialPollInterval
        );
    }

    private void OnLoaded()
    {
        if (IsSlotEmpty)
        {
            return;
        }

        int number = _loadingVersion!.Value;
        _loadingVersion = null;
        if (data.VersionOf(number).Options.Broken)
        {
            _failedVersions.Add(number);
            served.Slot.Unload(number);
            Announce(Registry.VersionFailed, data.VersionOf(number).Name);
        }
        else if (number != _championVersion && number != _challengerVersion)
        {
            // The alias moved during loading. Serve this version anyway if the server has no other.
            if (served.Slot.IsReady)
            {
                served.Slot.Unload(number);
            }
            else
            {
                served.Slot.SetServing(number);
            }
        }

        ApplyAliases();
    }

    private void RecordMetrics()
    {
        _versionGauge.Set(served.Slot.Version + 1 ?? 0);
        _memoryGauge.Set(served.Slot.Bytes);
    }
}
