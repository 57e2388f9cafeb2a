using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Stores.MultiLeader;

namespace Simulation.Components.Tests.Workloads;

public sealed class WorkloadTests
{
    private static readonly SimTime Stop = StoreWorld.At(2_000);

    [Fact]
    public void Fingerprint_depends_only_on_the_seed()
    {
        ulong[] fingerprints = [Fingerprint(1), Fingerprint(1), Fingerprint(2)];

        Assert.Equal(fingerprints[0], fingerprints[1]);
        Assert.NotEqual(fingerprints[0], fingerprints[2]);
    }

    [Fact]
    public void Open_loop_load_is_independent_of_the_replies()
    {
        (ulong healthy, IReadOnlyList<Operation> answered) = LoadOf(ReplyMode.Done);
        (ulong silent, IReadOnlyList<Operation> lost) = LoadOf(ReplyMode.Nothing);

        Assert.Equal(healthy, silent);
        Assert.Equal(answered.Select(RequestOf), lost.Select(RequestOf));
        Assert.All(answered, operation => Assert.Equal(Outcome.Succeeded, operation.Outcome));
        Assert.All(lost, operation => Assert.Equal(Outcome.Lost, operation.Outcome));
    }

    [Fact]
    public void Definite_failure_is_recorded_as_refused()
    {
        (_, IReadOnlyList<Operation> refused) = LoadOf(ReplyMode.Refused);
        (_, IReadOnlyList<Operation> redirected) = LoadOf(ReplyMode.Redirect);

        Assert.All(refused, operation => Assert.Equal(Outcome.Refused, operation.Outcome));
        Assert.All(redirected, operation => Assert.Equal(Outcome.Refused, operation.Outcome));
    }

    [Fact]
    public void Refusal_after_an_unanswered_attempt_is_indeterminate()
    {
        (_, IReadOnlyList<Operation> operations) = LoadOf(
            ReplyMode.NothingThenRefused,
            new RetryPlan { Count = 1 }
        );

        Assert.All(operations, operation => Assert.Equal(Outcome.Lost, operation.Outcome));
    }

    [Fact]
    public void Retry_succeeds_after_an_unanswered_attempt()
    {
        (_, IReadOnlyList<Operation> operations) = LoadOf(
            ReplyMode.NothingThenDone,
            new RetryPlan { Count = 1 }
        );

        Assert.All(operations, operation => Assert.Equal(Outcome.Succeeded, operation.Outcome));
        Assert.All(operations, operation =>
            Assert.True(operation.Completed - operation.Invoked > 250.Milliseconds)
        );
    }

    [Theory]
    [InlineData(ReplyMode.Done)]
    [InlineData(ReplyMode.Nothing)]
    public void Operations_of_one_logical_process_never_overlap(ReplyMode replyMode)
    {
        (_, IReadOnlyList<Operation> operations) = LoadOf(replyMode);

        foreach (IGrouping<int, Operation> process in operations.GroupBy(operation => operation.Process))
        {
            Operation[] inOrder = [.. process.OrderBy(operation => operation.InvokedOrder)];
            for (int index = 1; index < inOrder.Length; index++)
            {
                Assert.True(inOrder[index - 1].CompletedOrder < inOrder[index].InvokedOrder);
            }
        }
    }

    [Fact]
    public void Written_values_are_unique_per_key_in_open_and_closed_loops()
    {
        foreach (
            Arrival arrival in new Arrival[]
            {
                new Arrival.Open(new UniformUpTo(5.Milliseconds), ClientSpread.RoundRobin),
                new Arrival.Closed(new UniformUpTo(5.Milliseconds)),
            }
        )
        {
            using var store = new StoreWorld(deployment => Deploy(deployment, ReplyMode.Done));
            store.Load(StoreWorld.Plan(Stop) with { Arrival = arrival });

            store.RunFor(4_000);

            Operation[] writes =
            [
                .. store.Operations.Where(operation =>
                    string.Equals(operation.Function, Functions.Write, StringComparison.Ordinal)
                ),
            ];
            Assert.True(writes.Length > 100);
            Assert.Equal(
                writes.Length,
                writes.Select(write => (write.Key, write.Argument)).Distinct().Count()
            );
        }
    }

    [Fact]
    public void Closed_loop_client_has_at_most_one_operation_in_flight()
    {
        using var store = new StoreWorld(deployment => Deploy(deployment, ReplyMode.Nothing));
        store.Load(
            StoreWorld.Plan(Stop, clients: 2) with
            {
                Arrival = new Arrival.Closed(new UniformUpTo(1.Milliseconds)),
            }
        );

        store.RunFor(4_000);

        Assert.Equal(4, store.Operations.Count);
        Assert.All(store.Operations, operation => Assert.NotNull(operation.Completed));
    }

    [Fact]
    public void CAS_expects_the_value_that_its_client_last_saw()
    {
        using var store = new StoreWorld(
            deployment => MultiLeaderStore.Deploy(deployment, new MultiLeaderOptions()),
            nodes: 1
        );
        Workload load = store.Load(
            StoreWorld.Plan(Stop, clients: 1) with
            {
                Mix = new OperationMix
                {
                    Read = Ratio.Zero,
                    Write = Ratio.Zero,
                    Cas = Ratio.One,
                },
            }
        );

        store.RunFor(4_000);

        Assert.True(store.Operations.Count(operation => operation.Outcome == Outcome.Succeeded) > 100);
        Assert.Equal("eu", load.Numbers.ClientOf(store.Operations[0].Process).Node.Place.Region);
    }

    private static (int, string, string?, SimTime) RequestOf(Operation operation) =>
        (operation.Index, operation.Function, operation.Key, operation.Invoked);

    private static ulong Fingerprint(ulong seed)
    {
        using var store = new StoreWorld(
            deployment => MultiLeaderStore.Deploy(deployment, new MultiLeaderOptions()),
            seed: seed
        );
        store.Load(StoreWorld.Plan(Stop));

        store.RunFor(3_000);

        return store.World.Trace.Fingerprint;
    }

    private static (ulong Fingerprint, IReadOnlyList<Operation> Operations) LoadOf(
        ReplyMode replyMode,
        RetryPlan? retry = null
    )
    {
        using var store = new StoreWorld(deployment => Deploy(deployment, replyMode));
        Workload load = store.Load(StoreWorld.Plan(Stop) with { Retry = retry, Timeout = 990.Milliseconds });

        store.RunFor(4_000);

        Assert.True(store.Operations.Count > 200);
        return (load.LoadFingerprint, store.Operations);
    }

    private static IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, ReplyMode replyMode) =>
        deployment.DeployReplicas((_, _) => new FakeReplica(replyMode));

    /// <summary>How a fake replica replies to every request.</summary>
    public enum ReplyMode
    {
        Done,
        Nothing,
        Refused,
        Redirect,
        NothingThenRefused,
        NothingThenDone,
    }

    private sealed class FakeReplica(ReplyMode replyMode) : Process
    {
        private static readonly HashSet<int> Seen = [];

        protected override void OnStart() => Seen.Clear();

        protected override void OnMessage(ProcessRef source, object message)
        {
            var request = (KvRequest)message;
            bool isFirst = Seen.Add(request.Operation);
            KvReply? reply = replyMode switch
            {
                ReplyMode.Done => KvReply.Done(request.Operation),
                ReplyMode.Refused => KvReply.Refused(request.Operation, "no"),
                ReplyMode.Redirect => KvReply.Redirect(request.Operation, null),
                ReplyMode.NothingThenRefused when !isFirst => KvReply.Refused(request.Operation, "no"),
                ReplyMode.NothingThenDone when !isFirst => KvReply.Done(request.Operation),
                _ => null,
            };
            if (reply is not null)
            {
                Send(source, reply);
            }
        }
    }
}
