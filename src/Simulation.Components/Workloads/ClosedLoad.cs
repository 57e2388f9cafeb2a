using Simulation.Components.Workloads.Generators;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>
/// A closed-loop load. Each client has its own random streams and an endless sequence of operations, unless the
/// plan selects a subset.
/// </summary>
internal sealed class ClosedLoad : LoadSource
{
    private readonly WorkloadPlan _plan;
    private readonly Arrival.Closed _arrival;
    private readonly RandomStream[] _thinkTimeRandom;
    private readonly RandomStream[] _roamRandom;
    private readonly Generator[] _generators;
    private readonly OperationFilter _operationFilter;
    private readonly long[] _nextIndexes;
    private readonly bool[] _isPlanned;
    private readonly int?[] _roamByClient;
    private bool _hasBegun;

    public ClosedLoad(WorkloadPlan plan, Arrival.Closed arrival, RandomStream root)
    {
        _plan = plan;
        _arrival = arrival;
        _operationFilter = new OperationFilter(plan.Only);
        int count = CountClients(plan);
        _isPlanned = new bool[count];
        _roamByClient = new int?[count];
        _nextIndexes = [.. Enumerable.Range(0, count).Select(client => (long)client)];
        _thinkTimeRandom = [.. Enumerable.Range(0, count).Select(client => Stream("think", client))];
        _roamRandom = [.. Enumerable.Range(0, count).Select(client => Stream("roaming", client))];
        KeyWindow? turns = plan.Share?.SharedKeyWindow
            ?? (plan.Shape.HasCommonKeys ? new KeyWindow(plan.KeyCount) : null);
        _generators =
        [
            .. Enumerable
                .Range(0, count)
                .Select(client =>
                    plan.Kind.Create(
                        new GeneratorSetting(
                            Spots.WithHotKeys(plan, client),
                            Stream("keys", client),
                            Stream("functions", client),
                            First: client,
                            Stride: count
                        )
                        {
                            Turns = turns,
                        }
                    )
                ),
        ];

        RandomStream Stream(string purpose, int client) =>
            root.Split($"workload/{plan.Name}/{purpose}/{client}");
    }

    internal override PlannedArrival? Next(int client)
    {
        if (_plan.RunsOnce)
        {
            // A client that restarts before the job has begun still runs it.
            return _hasBegun ? null : new PlannedArrival(SimTime.Zero, 0);
        }

        SimTime think = SimTime.Zero;
        while (!_operationFilter.IsPastLast(_nextIndexes[client]))
        {
            if (_isPlanned[client])
            {
                // Discard the planned operation that was never started.
                _generators[client].Next(client);
            }

            var thinkTime = new SimDuration(_arrival.Think.Draw(_thinkTimeRandom[client]));
            think += _generators[client].Pause ?? thinkTime;
            _roamByClient[client] = DrawRoam(_plan, _roamRandom[client]);
            _isPlanned[client] = true;
            bool isSelected = _operationFilter.Includes(_nextIndexes[client]);
            _nextIndexes[client] += _nextIndexes.Length;
            if (isSelected)
            {
                return new PlannedArrival(think, _nextIndexes[client]);
            }
        }

        return null;
    }

    /// <summary>
    /// Generates the operation only when it starts, so that it uses the key that is hot after the think time.
    /// </summary>
    internal override PlannedOperation Begin(int client, in PlannedArrival arrival)
    {
        _isPlanned[client] = false;
        _hasBegun = true;
        Question question = _generators[client].Next(client);
        return AddToFingerprint(client, new PlannedOperation(arrival.Due, question, _roamByClient[client]));
    }
}
