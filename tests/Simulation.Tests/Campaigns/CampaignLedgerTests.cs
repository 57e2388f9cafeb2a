using Simulation.Campaigns;

namespace Simulation.Tests.Campaigns;

public sealed class CampaignLedgerTests
{
    [Fact]
    public void Each_trial_is_leased_once_and_lease_size_follows_slot_speed()
    {
        CampaignLedger ledger = CreateLedger(10_000);

        int[] unknownPace = ledger.CreateLease(0, slots: 2).Trials;
        int[] slow = ledger.CreateLease(60_000, slots: 2).Trials;
        int[] steady = ledger.CreateLease(10, slots: 2).Trials;
        int[] quick = ledger.CreateLease(1, slots: 2).Trials;

        Assert.Equal((1, 1, 20, 200), (unknownPace.Length, slow.Length, steady.Length, quick.Length));
        Assert.Equal(222, unknownPace.Concat(slow).Concat(steady).Concat(quick).Distinct().Count());
    }

    [Fact]
    public void Leases_shrink_when_few_trials_remain()
    {
        CampaignLedger ledger = CreateLedger(12);

        Assert.Equal(2, ledger.CreateLease(1, slots: 2).Trials.Length);
    }

    [Fact]
    public void Undelivered_trials_are_leased_again_unless_completed()
    {
        CampaignLedger ledger = CreateLedger(3);
        int[] undelivered = Take(ledger, 3);
        ledger.Apply(ledger.SelectNew([Held(1, "a")]));

        ledger.Requeue(undelivered);

        Assert.Equal([0, 2], Take(ledger, 3));
    }

    [Fact]
    public void Trials_of_a_lost_slot_are_retried_last_and_one_at_a_time()
    {
        CampaignLedger ledger = CreateLedger(4);
        int[] lost = Take(ledger, 2);
        ledger.Apply(ledger.SelectNew([Held(1, "a")]));

        ledger.RequeueAsSuspects(lost, wasAlone: false);

        Assert.Equal([2, 3, 0], Take(ledger, 4));
        ledger.RequeueAsSuspects([0], wasAlone: false);
        Assert.True(ledger.CreateLease(1, slots: 1).IsSuspect);
    }

    [Fact]
    public void A_trial_that_crashes_two_slots_on_its_own_is_poisoned()
    {
        CampaignLedger ledger = CreateLedger(1);

        Assert.Empty(ledger.RequeueAsSuspects(Take(ledger, 1), wasAlone: false));
        Assert.Empty(ledger.RequeueAsSuspects(Take(ledger, 1), wasAlone: true));
        Assert.Equal([0], ledger.RequeueAsSuspects(Take(ledger, 1), wasAlone: true));
    }

    [Fact]
    public void Trials_that_a_slot_already_holds_are_not_leased_again()
    {
        CampaignLedger ledger = CreateLedger(3);

        ledger.MarkLeased([0, 2, 99]);

        Assert.Equal([1], Take(ledger, 3));
    }

    [Fact]
    public void A_restored_ledger_keeps_results_and_leases_in_flight_trials_last()
    {
        CampaignLedger before = CreateLedger(5);
        Take(before, 3);
        before.Apply(before.SelectNew([Held(0, "a"), Failed(1)]));
        before.Apply(before.SelectNew([Held(0, "b")]));

        CampaignLedger after = new();
        after.Initialize(before.ToSnapshot("swarm", "brief"));

        Assert.Equal((5, 2, 1), (after.TrialCount, after.DoneCount, after.FailedCount));
        Assert.Equal(before.GetResults(0, 5), after.GetResults(0, 5));
        Assert.Equal([0], after.ContradictedTrials);
        Assert.Equal([3, 4, 2], Take(after, 5));
    }

    [Fact]
    public void Results_are_paged_to_fit_the_maximum_frame_size()
    {
        CampaignLedger ledger = CreateLedger(5);
        string because = new('ä', 300_000);
        ledger.Apply(
            ledger.SelectNew([
                .. new[] { 0, 2, 3, 4 }.Select(trial => Failed(trial) with { Because = because }),
            ])
        );

        CampaignResults first = ledger.GetResultsPage(0, 5);
        CampaignResults rest = ledger.GetResultsPage(first.Next, 5);

        Assert.Equal([0, 2], first.Recorded.Select(result => result.Trial));
        Assert.Equal([3, 4], rest.Recorded.Select(result => result.Trial));
        Assert.Equal((3, 5), (first.Next, rest.Next));
        Assert.InRange(new CampaignSerializer(null!).ToBinary(first).Length, 3_000_000, 8 << 20);
    }

    [Fact]
    public void A_result_from_a_discarded_plan_is_ignored()
    {
        CampaignLedger ledger = CreateLedger(2);

        Assert.Empty(ledger.SelectNew([Held(2, "a")]).Results);
    }

    [Fact]
    public void A_duplicate_result_is_counted_once()
    {
        CampaignLedger ledger = CreateLedger(2);
        ledger.Apply(ledger.SelectNew([Held(0, "a"), Held(0, "a")]));

        Recorded again = ledger.SelectNew([Held(0, "a")]);

        Assert.Empty(again.Results);
        Assert.Empty(again.Contradicted);
        Assert.Equal(1, ledger.DoneCount);
    }

    [Fact]
    public void A_different_fingerprint_on_rerun_is_a_contradiction()
    {
        CampaignLedger ledger = CreateLedger(2);
        ledger.Apply(ledger.SelectNew([Held(0, "a")]));

        Recorded again = ledger.SelectNew([Held(0, "b")]);
        ledger.Apply(again);

        Assert.Empty(again.Results);
        Assert.Equal([0], ledger.ContradictedTrials);
    }

    [Fact]
    public void An_unfinished_trial_is_not_a_contradiction()
    {
        CampaignLedger ledger = CreateLedger(2);
        ledger.Apply(ledger.SelectNew([Held(0, "a")]));

        Recorded again = ledger.SelectNew([new TrialResult(0, TrialVerdict.Unknown, "", "", "hung", "", 0)]);

        Assert.Empty(again.Contradicted);
    }

    /// <summary>Leases the next trials, one at a time.</summary>
    private static int[] Take(CampaignLedger ledger, int count) =>
        [.. Enumerable.Range(0, count).SelectMany(_ => ledger.CreateLease(0, slots: 1).Trials)];

    private static TrialResult Failed(int trial) => Held(trial, "f") with { Verdict = TrialVerdict.Failed };

    private static CampaignLedger CreateLedger(int trials)
    {
        var ledger = new CampaignLedger();
        ledger.Initialize(trials);
        return ledger;
    }

    private static TrialResult Held(int trial, string fingerprint) =>
        new(trial, TrialVerdict.Held, "r", fingerprint, "", "", 1);
}
