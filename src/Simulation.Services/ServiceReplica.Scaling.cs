using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Scaling;
using Simulation.Services.Workers;

namespace Simulation.Services;

/// <content>Starts and stops the replica as the autoscaler directs.</content>
internal sealed partial class ServiceReplica : IServiceProcess
{
    private readonly LoadSampler _load = new();

    /// <summary>Whether the replica rejects new requests while finishing its in-flight ones.</summary>
    public bool IsDraining =>
        Address.Node.IsDraining
        || !(options.Cold is null ? _isDesired : set!.IsDesired(number))
        || (set is not null && _startupTimer.IsSet);

    /// <summary>Whether the replica is not yet ready to serve.</summary>
    public bool IsStarting => _startupTimer.IsSet || _model?.IsReady == false;

    private void ReportLoad(ProcessRef scaler, LoadProbe probe)
    {
        if (probe.IsDesired && !_isDesired)
        {
            _startupTimer.Set(new SimDuration(Math.Max(1, options.Autoscale!.Startup.Draw(Random))));
        }

        _isDesired = probe.IsDesired;
        set!.SetReady(number, isReady: !_startupTimer.IsSet);
        (long Busy, long Occupied)? load = _load.Sample(_workers, Monotonic);
        Send(
            scaler,
            new LoadReport(probe.Round, number, IsDraining ? null : load?.Busy, load?.Occupied ?? 0)
        );
    }
}
