using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Causes;

namespace Simulation.Scenarios.Running;

/// <summary>Records the fingerprint, the traffic and the load on shards in each step of a run.</summary>
internal sealed class ActivityRecorder
{
    private readonly World _world;
    private readonly TopologyMembers _members;
    private readonly FlowCounter _flows;
    private readonly int _stepCount;
    private readonly List<ulong> _hashes = [];
    private readonly OrderedDictionary<(int Member, int Shard), ShardActivity> _shards = [];
    private readonly List<Action<int>> _samplers = [];
    private int _seriesCount;

    public ActivityRecorder(World world, TopologyMembers members, SimDuration duration)
    {
        (_world, _members) = (world, members);
        Step = ActivityOutcome.StepFor(duration);
        _stepCount = ActivityOutcome.CountSteps(duration, Step);
        _flows = new FlowCounter(world, members, _stepCount);
        world.Network.MessageSent = _flows.Count;
    }

    public SimDuration Step { get; }

    /// <summary>Completes the current step, unless the run's last step is already complete.</summary>
    public void EndStep()
    {
        if (_hashes.Count == _stepCount)
        {
            return;
        }

        while (_seriesCount < _world.Metrics.Series.Count)
        {
            Observe(_world.Metrics.Series[_seriesCount++]);
        }

        _samplers.ForEach(sample => sample(_hashes.Count));
        _hashes.Add(_world.Trace.Fingerprint);
        _flows.Step = _hashes.Count;
    }

    /// <summary>Stops recording and returns the steps so far.</summary>
    public ActivityOutcome Finish(
        IEnumerable<TopologyCall> calls,
        IEnumerable<ResourceHistory.Track> resources
    )
    {
        EndStep();
        _world.Network.MessageSent = null;
        return new ActivityOutcome(Step, [.. _hashes], _flows.Along(calls), [.. _shards.Values])
        {
            FullResources = [.. resources.SelectMany(PeriodsOf)],
        };
    }

    private void Observe(MetricSeries series)
    {
        if (
            series.Identity.Metric is not ("reads" or "writes" or "queue")
            || !int.TryParse(series.Identity.Label("shard"), CultureInfo.InvariantCulture, out int number)
            || _members.FindComponent(series.Identity.Component) is not { } member
        )
        {
            return;
        }

        if (!_shards.TryGetValue((member, number), out ShardActivity? shard))
        {
            _shards[(member, number)] = shard = new(
                member,
                number,
                new long[_stepCount],
                new long[_stepCount]
            );
        }

        if (series is LevelSeries queue)
        {
            _samplers.Add(step => shard.Queue[step] += queue.Value);
        }
        else if (series is CountSeries requests)
        {
            long counted = 0;
            _samplers.Add(step =>
            {
                shard.Requests[step] += requests.Total - counted;
                counted = requests.Total;
            });
        }
    }

    private List<FullResource> PeriodsOf(ResourceHistory.Track track)
    {
        Resource resource = track.Resource;
        Node? node = resource.Node ?? resource.Process?.Node;
        int? member =
            resource.Component is { } name ? _members.FindComponent(name)
            : resource.Process is { } process ? _members.Of(process)
            : null;
        string owner = member is { } index ? _members.All[index].Name : resource.Location ?? node?.Name ?? "";
        List<FullResource> periods = [];
        foreach (ResourceInterval interval in track.Full)
        {
            if (periods is [.., var last] && last.End == interval.Start)
            {
                periods[^1] = last with { End = interval.End };
                continue;
            }

            periods.Add(
                new FullResource(resource.Kind, owner, member, node?.Index, interval.Start, interval.End)
                {
                    Shard = resource.OwningShard ?? resource.Process?.Shard,
                }
            );
        }

        return periods;
    }
}
