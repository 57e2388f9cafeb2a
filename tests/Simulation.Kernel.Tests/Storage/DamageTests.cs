using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Storage;

/// <summary>Tests the disk contents that a process finds after disk faults and a crash.</summary>
public sealed class DamageTests
{
    [Fact]
    public void Bit_rot_corrupts_records_and_is_detected_by_checksums()
    {
        DiskLog<int> log = LogAfterRestart(BitRot.Kind, new BitRotOptions { Share = Ratio.One }, written: 5);

        Assert.Equal([100, 101, 102, 103, 104], Enumerable.Range(0, 5).Select(place => log[place]));
        Assert.Equal(0, log.FirstDamaged);
        Assert.False(log.IsOnlyTorn);
        Assert.Empty(log.Sound());
    }

    [Fact]
    public void Lying_fsync_loses_acknowledged_writes()
    {
        DiskLog<int> log = LogAfterRestart(LyingFsync.Kind, new LyingFsyncOptions(), written: 5);

        Assert.Equal(0, log.End);
    }

    [Fact]
    public void Lost_write_leaves_damaged_records()
    {
        DiskLog<int> log = LogAfterRestart(LostWrite.Kind, new LostWriteOptions(), written: 5);

        Assert.Equal(5, log.End);
        Assert.Equal(5, log.CutDamaged());
    }

    [Fact]
    public void Misdirected_write_damages_its_record_and_the_previous_one()
    {
        DiskLog<int> log = LogAfterRestart(
            MisdirectedWrite.Kind,
            new MisdirectedWriteOptions { Share = Ratio.One },
            written: 2
        );

        Assert.True(log.IsDamaged(0));
        Assert.True(log.IsDamaged(1));
        Assert.Equal(1, log[0]);
    }

    [Fact]
    public void Failed_fsync_leaves_a_hole_although_the_next_fsync_succeeds()
    {
        DiskLog<int> log = LogAfterRestart(
            FsyncErrorThenClean.Kind,
            new FsyncErrorThenCleanOptions(),
            written: 3,
            crashes: false
        );

        Assert.True(log.FirstDamaged < log.End);
    }

    [Fact]
    public void Rewriting_a_damaged_record_repairs_it()
    {
        using var test = new TestWorld();
        DiskLog<int>? log = null;
        test.Add("a", process =>
        {
            log = process.Disk.OpenLog<int>("log", Corrupt);
            process.Synced = _ => { };
            if (log.CutDamaged() == 0)
            {
                log.Append(1);
            }

            process.Disk.Sync();
        });
        Schedule(test, BitRot.Kind, new BitRotOptions { Share = Ratio.One }, at: 1.Seconds);
        Schedule(test, Crash.Kind, new CrashOptions(), at: 2.Seconds);
        Schedule(test, Crash.Kind, new CrashOptions(), at: 4.Seconds);

        test.RunTo(6.Seconds);

        Assert.Equal([1], log!.Sound());
        Assert.Equal(log.End, log.FirstDamaged);
    }

    [Fact]
    public void Torn_write_keeps_a_prefix_and_damages_at_most_the_last_record()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            using var test = new TestWorld(seed);
            DiskLog<int>? log = null;
            bool isKnownAsTorn = true;
            test.Add("a", process =>
            {
                log = process.Disk.OpenLog<int>("log", Corrupt);
                isKnownAsTorn &= log.FirstDamaged == log.End || log.IsOnlyTorn;
                process.Synced = _ => { };
                Write(process, log, 4);
                process.RunAfter(999.Milliseconds + 500.Microseconds, () => Write(process, log, 6));
            });
            Schedule(test, TornWrite.Kind, new TornWriteOptions(), at: 500.Milliseconds);
            Schedule(test, Crash.Kind, new CrashOptions { RestartAfter = 1.Milliseconds }, at: 1.Seconds);

            test.RunTo(1001.Milliseconds);

            Assert.InRange(log!.End, 4, 14);
            Assert.True(log.FirstDamaged >= 4);
            Assert.True(isKnownAsTorn);
        }
    }

    [Fact]
    public void Stalled_disk_completes_syncs_only_after_the_stall()
    {
        using var test = new TestWorld();
        test.Add("a", process =>
        {
            process.Synced = _ => process.Log("synced");
            process.RunAfter(1500.Milliseconds, () =>
            {
                process.Disk.OpenLog<int>("log").Append(1);
                process.Disk.Sync();
            });
        });
        Schedule(test, DiskStall.Kind, new DiskStallOptions(), at: 1.Seconds);

        test.RunTo(5.Seconds);

        Assert.Equal(["2s a synced"], test.Lines);
    }

    [Fact]
    public void Mirrored_log_is_repaired_from_its_other_copy()
    {
        using var test = new TestWorld();
        DiskLog<int>? log = null;
        test.Add("a", process =>
        {
            log = process.Disk.OpenLog<int>("log", Corrupt, isMirrored: true);
            process.Synced = _ => { };
            Write(process, log, 3);
        });
        Schedule(test, BitRot.Kind, new BitRotOptions { Share = Ratio.One }, at: 1.Seconds);
        Schedule(test, Crash.Kind, new CrashOptions(), at: 2500.Milliseconds);

        test.RunTo(4.Seconds);

        Assert.Equal(log!.End, log.FirstDamaged);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Incomplete_sync_does_not_apply_a_pending_trim(bool isTorn)
    {
        using var test = new TestWorld();
        string found = "";
        bool isFirst = true;
        test.Add("a", process =>
        {
            DiskLog<int> log = process.Disk.OpenLog<int>("log", Corrupt);
            DiskCell<long> image = process.Disk.OpenCell("image", 0L);
            found = $"{log.First} to {log.End}, damaged from {log.FirstDamaged}, image {image.Value}";
            process.Synced = _ => { };
            if (isFirst)
            {
                isFirst = false;
                Write(process, log, 4);
                process.RunAfter(1999.Milliseconds + 500.Microseconds, () => Compact(process, log, image));
            }
        });
        Schedule(
            test,
            isTorn ? TornWrite.Kind : FsyncErrorThenClean.Kind,
            isTorn ? new TornWriteOptions() : new FsyncErrorThenCleanOptions(),
            at: 1500.Milliseconds
        );
        if (isTorn)
        {
            Schedule(test, Crash.Kind, new CrashOptions { RestartAfter = 1.Milliseconds }, at: 2.Seconds);
        }

        test.RunTo(4.Seconds);

        Assert.Equal("0 to 4, damaged from 4, image 0", found);
    }

    [Fact]
    public void Process_crash_during_a_failing_sync_keeps_writes_made_after_a_trim()
    {
        using var test = new TestWorld();
        string found = "";
        bool isFirst = true;
        ProcessRef owner = test.Add("a", process =>
        {
            DiskLog<int> log = process.Disk.OpenLog<int>("log", Corrupt);
            DiskCell<long> image = process.Disk.OpenCell("image", 0L);
            found = $"{log.First} to {log.End}, damaged from {log.FirstDamaged}, image {image.Value}";
            process.Synced = _ => { };
            if (isFirst)
            {
                isFirst = false;
                Write(process, log, 4);
                process.RunAfter(1600.Milliseconds, () => Compact(process, log, image));
                process.RunAfter(1600.Milliseconds + 200.Microseconds, () => Write(process, log, 2));
            }
        });
        Schedule(test, FsyncErrorThenClean.Kind, new FsyncErrorThenCleanOptions(), at: 1500.Milliseconds);

        test.RunTo(1600.Milliseconds + 500.Microseconds);
        owner.Node.Crash(losesUnsynced: false);
        owner.Node.Restart();
        test.RunTo(2.Seconds);

        Assert.Equal("3 to 8, damaged from 8, image 3", found);
    }

    [Fact]
    public void Torn_write_keeps_synced_records_when_a_trim_passes_in_flight_writes()
    {
        using var test = new TestWorld();
        string found = "";
        bool isFirst = true;
        test.Add("a", process =>
        {
            DiskLog<int> log = process.Disk.OpenLog<int>("log", Corrupt);
            found = $"{log.First} to {log.End}, damaged from {log.FirstDamaged}";
            process.Synced = _ => { };
            if (isFirst)
            {
                isFirst = false;
                Write(process, log, 2);
                process.RunAfter(999.Milliseconds + 500.Microseconds, () => Write(process, log, 4));
                process.RunAfter(999.Milliseconds + 700.Microseconds, () => log.TrimBefore(5));
            }
        });
        Schedule(test, TornWrite.Kind, new TornWriteOptions(), at: 500.Milliseconds);
        Schedule(test, Crash.Kind, new CrashOptions { RestartAfter = 1.Milliseconds }, at: 1.Seconds);

        test.RunTo(2.Seconds);

        Assert.Equal("0 to 2, damaged from 2", found);
    }

    /// <summary>
    /// Writes records under a fault, crashes the node and returns the log as found after restart.
    /// </summary>
    private static DiskLog<int> LogAfterRestart(
        FaultKind kind,
        object options,
        int written,
        bool crashes = true
    )
    {
        using var test = new TestWorld();
        DiskLog<int>? log = null;
        bool isFirst = true;
        test.Add("a", process =>
        {
            log = process.Disk.OpenLog<int>("log", Corrupt);
            process.Synced = _ => { };
            if (isFirst)
            {
                isFirst = false;
                SimDuration when = kind == BitRot.Kind ? 500.Milliseconds : 1500.Milliseconds;
                process.RunAfter(when, () => Write(process, log, written));
            }
        });
        Schedule(test, kind, options, at: 1.Seconds);
        if (crashes)
        {
            Schedule(test, Crash.Kind, new CrashOptions(), at: 1800.Milliseconds);
        }

        test.RunTo(4.Seconds);
        return log!;
    }

    /// <summary>Replaces the first three records with a snapshot and appends two more.</summary>
    private static void Compact(ScriptedProcess process, DiskLog<int> log, DiskCell<long> image)
    {
        image.Value = 3;
        log.TrimBefore(3);
        Write(process, log, 2);
    }

    private static void Write(ScriptedProcess process, DiskLog<int> log, int count)
    {
        for (int record = 0; record < count; record++)
        {
            log.Append(record);
        }

        process.Disk.Sync();
    }

    private static int Corrupt(int record) => record + 100;

    private static void Schedule(TestWorld test, FaultKind kind, object options, SimDuration at) =>
        ScheduledFault.Schedule(
            test.World,
            new PlannedFault(
                kind.Name + at,
                kind,
                options,
                SimTime.Zero + at,
                1.Seconds,
                null,
                SimDuration.Zero
            )
        );
}
