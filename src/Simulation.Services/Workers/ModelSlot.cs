using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Workers;

/// <summary>The role of the model version that processes a batch.</summary>
internal enum BatchRole
{
    /// <summary>The production version.</summary>
    Champion,

    /// <summary>A candidate version whose responses go to users.</summary>
    Canary,

    /// <summary>A candidate version that processes copies of requests that were already answered.</summary>
    Shadow,
}

/// <summary>A batch assigned to one model version.</summary>
internal readonly record struct ModelBatch(int Version, int Size, BatchRole Role);

/// <summary>
/// The model versions loaded on one replica. A separate process on the same node loads versions and selects
/// the one that serves.
/// </summary>
/// <param name="onServed">Called for each completed batch.</param>
internal sealed class ModelSlot(Action<ModelBatch> onServed)
{
    private readonly List<LoadedModel> _loadedModels = [];
    private LoadedModel? _servingModel;
    private LoadedModel? _challenger;

    /// <summary>
    /// The challenger's accumulated credit of canary and shadow requests, in millionths of a request.
    /// </summary>
    private (long Canary, long Shadow) _credit;

    /// <summary>The fraction of requests that the challenger serves.</summary>
    public Ratio Canary { get; init; }

    /// <summary>The fraction of the remaining requests that are copied to the challenger.</summary>
    public Ratio Shadow { get; init; }

    /// <summary>Whether a version is ready to serve.</summary>
    public bool IsReady => _servingModel is not null;

    /// <summary>The serving version, or null if there is none.</summary>
    public int? Version => _servingModel?.Version;

    /// <summary>The warm-up time of a loaded version, which the replica sets when it starts.</summary>
    public SimDuration WarmUp { get; set; }

    /// <summary>Called when a replica starts in this slot, with whether it skips its start-up time.</summary>
    public Action<bool>? OnReplicaStart { get; set; }

    /// <summary>The memory used by all loaded versions.</summary>
    public long Bytes { get; private set; }

    /// <summary>Returns a replica's slot, or null if its model is not managed.</summary>
    public static ModelSlot? Of(World world, ProcessRef replica) =>
        world.Installed<ModelSlot>(NameOf(replica));

    /// <summary>Registers the slot for a replica. Call this before the replica starts.</summary>
    public void InstallFor(World world, ProcessRef replica) => world.Install(NameOf(replica), this);

    /// <summary>Unloads all versions after a node or pod restart.</summary>
    public void Clear()
    {
        _loadedModels.Clear();
        _servingModel = null;
        _challenger = null;
        Bytes = 0;
    }

    /// <summary>Returns whether a version is loaded, even if it is only finishing its last batches.</summary>
    public bool IsLoaded(int version) => _loadedModels.Exists(model => model.Version == version);

    /// <summary>Loads a version in addition to those already in memory.</summary>
    public void Load(int version, long bytes)
    {
        _loadedModels.Add(new LoadedModel(version, bytes));
        Bytes += bytes;
    }

    /// <summary>Unloads a version that will not serve.</summary>
    public void Unload(int version) => Remove(Find(version));

    /// <summary>
    /// Sends new batches to a loaded and warmed-up version. The previous version is unloaded after its last
    /// batch.
    /// </summary>
    public void SetServing(int version)
    {
        LoadedModel? before = _servingModel;
        _servingModel = Find(version);
        _servingModel.IsWarm = true;
        UnloadIfUnused(before);
    }

    /// <summary>
    /// Makes a loaded and warmed-up version the challenger, or removes the challenger if null.
    /// </summary>
    public void SetChallenger(int? version)
    {
        LoadedModel? before = _challenger;
        _challenger = version is { } number ? Find(number) : null;
        _challenger?.IsWarm = true;
        UnloadIfUnused(before);
    }

    /// <summary>
    /// Starts a batch. It goes to the challenger if that has enough canary credit for the whole batch.
    /// </summary>
    public ModelBatch BeginBatch(int size)
    {
        _credit.Canary += _challenger is null ? 0 : (long)size * Canary.Millionths;
        long whole = (long)size * Ratio.One.Millionths;
        if (_challenger is null || _credit.Canary < whole)
        {
            return BeginBatch(_servingModel, size, BatchRole.Champion);
        }

        _credit.Canary -= whole;
        return BeginBatch(_challenger, size, BatchRole.Canary);
    }

    /// <summary>Ends a batch. Returns the shadow batch to process next, or null.</summary>
    public ModelBatch? EndBatch(ModelBatch batch)
    {
        LoadedModel model = Find(batch.Version);
        model.ActiveBatches--;
        onServed(batch);
        UnloadIfUnused(model);
        if (_challenger is null || batch.Role != BatchRole.Champion)
        {
            return null;
        }

        (long copies, _credit.Shadow) = Math.DivRem(
            _credit.Shadow + (long)batch.Size * Shadow.Millionths,
            Ratio.One.Millionths
        );
        return copies == 0 ? null : BeginBatch(_challenger, (int)copies, BatchRole.Shadow);
    }

    private static ModelBatch BeginBatch(LoadedModel? model, int size, BatchRole role)
    {
        Invariant.That(model is { IsWarm: true });
        model.ActiveBatches++;
        return new ModelBatch(model.Version, size, role);
    }

    private static string NameOf(ProcessRef replica) => "model of " + replica.Name;

    private LoadedModel Find(int version)
    {
        foreach (LoadedModel model in _loadedModels)
        {
            if (model.Version == version)
            {
                return model;
            }
        }

        throw new InvariantViolation($"model version {version} is not loaded");
    }

    private void UnloadIfUnused(LoadedModel? model)
    {
        if (model is { ActiveBatches: 0 } && model != _servingModel && model != _challenger)
        {
            Remove(model);
        }
    }

    private void Remove(LoadedModel model)
    {
        _loadedModels.Remove(model);
        Bytes -= model.Bytes;
    }

    private sealed class LoadedModel(int version, long bytes)
    {
        public int Version => version;

        public long Bytes => bytes;

        public bool IsWarm { get; set; }

        /// <summary>The number of batches in progress.</summary>
        public int ActiveBatches { get; set; }
    }
}
