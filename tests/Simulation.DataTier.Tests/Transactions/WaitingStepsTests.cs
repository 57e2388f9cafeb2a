using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Tests.Transactions;

public sealed class WaitingStepsTests
{
    [Theory]
    [InlineData(DeadlockRule.Detect)]
    [InlineData(DeadlockRule.WoundWait)]
    internal void A_release_retries_only_two_writers_of_a_hot_key(DeadlockRule rule)
    {
        Shard shard = new(rule, sharesQueues: true);
        ActiveTransaction[] writers = [.. Enumerable.Range(0, 500).Select(Transaction)];
        Array.ForEach(writers, writer => shard.Request(writer, "hot", TransactionFunction.Write));

        Array.ForEach(writers, shard.Commit);

        Assert.Equal(writers.Select(writer => $"{writer.Id} got hot"), shard.Log);
        Assert.InRange(shard.Attempts, writers.Length, 3 * writers.Length);
    }

    [Theory]
    [InlineData(DeadlockRule.Detect)]
    [InlineData(DeadlockRule.WoundWait)]
    [InlineData(DeadlockRule.WaitDie)]
    internal void Skipping_gives_the_same_grants_and_edges_as_retrying_every_step(DeadlockRule rule) =>
        Assert.Equal(
            RunRandomSteps(new Shard(rule, sharesQueues: false)),
            RunRandomSteps(new Shard(rule, sharesQueues: true))
        );

    private static List<string> RunRandomSteps(Shard shard)
    {
        Random random = new(1);
        ActiveTransaction[] open = [.. Enumerable.Range(0, 12).Select(Transaction)];
        for (int number = open.Length; number < 5_000; number++)
        {
            ref ActiveTransaction one = ref open[random.Next(open.Length)];
            shard.Log.Add($"{one.Id} waits for {string.Join(' ', one.WaitsFor.Select(holder => holder.Id))}");
            if (random.Next(3) == 0)
            {
                shard.Commit(one);
                one = Transaction(number);
            }
            else if (!one.IsWaiting)
            {
                shard.Request(
                    one,
                    $"k{random.Next(3)}",
                    random.Next(4) == 0 ? TransactionFunction.Read : TransactionFunction.Write
                );
            }
        }

        return shard.Log;
    }

    private static ActiveTransaction Transaction(int number) =>
        new(new TransactionStart(new TransactionId(number, 0, 0), number, 0, false), null!);

    private sealed class Shard(DeadlockRule rule, bool sharesQueues)
    {
        private readonly LockTable _locks = new();
        private bool _hasReleased;

        public List<string> Log { get; } = [];

        public int Attempts { get; private set; }

        private WaitingSteps Waiting => field ??= new(rule, _locks);

        private LockRequests Requests =>
            field ??= new(new DatabaseOptions { Deadlock = rule }, _locks, Release);

        public void Request(ActiveTransaction transaction, string key, TransactionFunction function)
        {
            WaitingStep step = new(
                transaction,
                new(transaction.Start, 0, 0, new(function, key, Value.Nil)),
                SimTime.Zero
            );
            if (IsBlocked(step))
            {
                Waiting.Add(step, sharesQueues);
            }

            Retry();
        }

        public void Commit(ActiveTransaction transaction)
        {
            Release(transaction);
            Retry();
        }

        private void Retry()
        {
            while (_hasReleased)
            {
                _hasReleased = false;
                Waiting.Retry(IsBlocked);
            }
        }

        private void Release(ActiveTransaction transaction)
        {
            _locks.ReleaseAll(transaction);
            Waiting.Remove(transaction.Id, transaction);
            _hasReleased = true;
        }

        private bool IsBlocked(WaitingStep step)
        {
            Attempts++;
            string key = step.Request.Step.Key;
            StepOutcome? outcome = step.Request.Step.IsWrite
                ? Requests.LockExclusive(step.Transaction, key)
                : Requests.LockShared(step.Transaction, key);
            if (outcome is null)
            {
                Log.Add($"{step.Transaction.Id} got {key}");
            }
            else if (outcome is StepOutcome.Fails)
            {
                Release(step.Transaction);
            }

            return outcome is StepOutcome.Waits;
        }
    }
}
