using Simulation.Kernel.Time;
using Simulation.Services.Workers;

namespace Simulation.Platform.ModelRegistry;

/// <summary>Tracks one replica's inputs and prediction accuracy.</summary>
internal sealed class ServedModel
{
    private readonly ModelEnvironment _environment;
    private readonly DriftOptions _driftOptions;
    private readonly RegistryMeters _meters;
    private readonly Func<SimTime> _now;
    private readonly Queue<long?> _recentInputs = new();

    public ServedModel(
        ModelEnvironment environment,
        RegistryOptions options,
        RegistryMeters meters,
        Func<SimTime> now
    )
    {
        _environment = environment;
        _driftOptions = options.Drift;
        _meters = meters;
        _now = now;
        Slot = new ModelSlot(OnServed) { Canary = options.Canary, Shadow = options.Shadow };
    }

    /// <summary>The versions loaded on the replica.</summary>
    public ModelSlot Slot { get; }

    /// <summary>Resets the state after a node or pod restart.</summary>
    public void Clear()
    {
        Slot.Clear();
        _recentInputs.Clear();
    }

    /// <summary>Returns and clears the inputs received since the last call.</summary>
    public IReadOnlyList<long?> TakeInputs()
    {
        long?[] inputs = [.. _recentInputs];
        _recentInputs.Clear();
        return inputs;
    }

    private void OnServed(ModelBatch batch)
    {
        (int number, int size, BatchRole role) = batch;
        ModelVersion version = _environment.VersionOf(number);
        int right = 0;
        for (int count = 0; count < size; count++)
        {
            long? input = _environment.DrawInput();
            right += _environment.DrawIsCorrect(version, input is null) ? 1 : 0;
            if (role != BatchRole.Shadow)
            {
                _recentInputs.Enqueue(input);
            }

            if (_recentInputs.Count > _driftOptions.Window)
            {
                _recentInputs.Dequeue();
            }
        }

        _environment.Labels.Enqueue(new Labels(_now() + _driftOptions.LabelDelay, number, size, right));
        if (role == BatchRole.Shadow)
        {
            _meters.ShadowPredictions.Add(size);
            return;
        }

        _meters.Predictions.Add(size);
        _meters.CorrectPredictions.Add(right);
        if (role == BatchRole.Canary)
        {
            _meters.CanaryPredictions.Add(size);
        }
    }
}
