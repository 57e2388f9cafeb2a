using System.Diagnostics;
using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Tests;

public sealed class LifeCycleTests
{
    [SlowFact]
    public void Draining_sends_SIGTERM_and_the_node_restart_starts_the_next_process() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, TestCluster.Conformance("graceful") with { RestartAfter = 1.Seconds });
            cluster.RunUntil(5);

            cluster.A.Drain();
            cluster.RunUntil(10);
            cluster.A.Crash(losesUnsynced: false);
            cluster.A.EndDrain();
            cluster.A.Restart();
            cluster.RunUntil(20);

            Assert.Equal(["a 0 started", "a 6 finally", "a 6 exit handler", "a 10 started"], cluster.Log);
            Assert.True(cluster.Host.Exits is [{ ExitCode: 0, WasTerminated: true }]);
        });

    [SlowFact]
    public void SIGTERM_without_a_handler_ends_the_process_in_a_slot() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            List<SlotExit> exits = [];
            Slot slot = cluster.World.AddSlot(cluster.A, "pod@a", exits.Add);
            cluster.RunUntil(0);
            slot.Start(() => cluster.Host.CreateProcess(TestCluster.Conformance("read-line")));
            cluster.RunUntil(5);

            slot.Stop(grace: 30.Seconds);
            cluster.RunUntil(6);

            Assert.Equal([SlotExit.Completed], exits);
            Assert.Equal(143, Assert.Single(cluster.Host.Exits).ExitCode);
            Assert.Empty(cluster.Log);
        });

    [SlowFact]
    public void An_unhandled_exception_is_reported_with_its_line_and_the_process_restarts() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, TestCluster.Conformance("unhandled") with { RestartAfter = 4.Seconds });

            cluster.RunUntil(10);

            Assert.Equal([0, 4, 8], cluster.Host.Exits.Select(exit => exit.Time.TotalSeconds));
            Assert.Contains(
                "Lifetime.cs:line",
                cluster.Host.Exits[0].UnhandledException,
                StringComparison.Ordinal
            );
        });

    [SlowFact]
    public void An_exit_does_not_dispose_the_shared_state_of_a_library() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () => Task.Run(SharedLibrary.UseAndExit));

            cluster.RunUntil(1);

            Assert.Equal(["a 0 own handler"], cluster.Log);
        });

    [SlowFact]
    public void A_crash_closes_files_and_finally_blocks_have_no_effect() =>
        Worker.Shared.Run(static () =>
        {
            string path = Path.GetTempFileName();
            using (var cluster = new TestCluster())
            {
                cluster.Start(cluster.A, TestCluster.Conformance("write-on-crash", path));
                cluster.RunUntil(1);
                cluster.A.Crash();
                cluster.A.Restart();
                cluster.RunUntil(2);
                Assert.Empty(cluster.Log);
            }

            Assert.Equal("flushed flushed ", File.ReadAllText(path));
            File.Delete(path);
        });

    [SlowFact]
    public void The_end_of_a_run_ends_all_threads() =>
        Worker.Shared.Run(static () =>
        {
            List<Thread> threads = [];
            using (var cluster = new TestCluster())
            {
                cluster.Start(cluster.A, () =>
                    Task.WhenAll(Enumerable.Range(0, 5).Select(_ => Task.Run(Block)))
                );
                cluster.RunUntil(1);
                Assert.Equal(6, cluster.Host.DescribeThreads().Count);
            }

            Assert.Equal([false, false, false, false, false], threads.Select(thread => thread.IsAlive));

            void Block()
            {
                threads.Add(Thread.CurrentThread);
                Thread.Sleep(Timeout.Infinite);
            }
        });

    [SlowFact]
    public void A_pause_delays_timers_while_the_clocks_advance() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () => PrintClocksAfter(TimeSpan.FromSeconds(2)));
            cluster.RunUntil(1);

            cluster.A.Pause();
            cluster.RunUntil(9);
            cluster.A.Resume();
            cluster.RunUntil(10);

            Assert.Equal(["a 9 wall 9, monotonic 9"], cluster.Log);
        });

    [SlowFact]
    public void The_monotonic_clock_drifts_but_does_not_jump() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.B.Clock.SetDrift(partsPerMillion: 1_000_000);
            cluster.Start(cluster.A, () => PrintClocksAfter(TimeSpan.FromSeconds(10)));
            cluster.Start(cluster.B, () => PrintClocksAfter(TimeSpan.FromSeconds(10)));
            cluster.RunUntil(1);

            cluster.A.Clock.Shift((-30).Seconds);
            cluster.RunUntil(20);

            Assert.Equal(["b 5 wall 10, monotonic 10", "a 10 wall -20, monotonic 10"], cluster.Log);
        });

    [SlowFact]
    public void Each_process_has_its_own_environment_and_inherits_nothing() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            ApplicationOptions options = ApplicationOptions.ForDelegate(PrintEnvironment) with
            {
                Environment = new Dictionary<string, string> { ["NAME"] = "x" },
                WorkingDirectory = "/srv",
            };
            cluster.Start(cluster.A, options);
            cluster.Start(cluster.B, options with { StartAfter = 1.Seconds });

            cluster.RunUntil(2);

            Assert.Equal(["a 0 a x  /srv/file", "b 1 b x  /srv/file"], cluster.Log);

            static Task PrintEnvironment()
            {
                string? name = Environment.GetEnvironmentVariable("NAME");
                string? path = Environment.GetEnvironmentVariable("PATH");
                Console.WriteLine($"{Environment.MachineName} {name} {path} {Path.GetFullPath("file")}");
                Environment.SetEnvironmentVariable("NAME", "changed");
                return Task.CompletedTask;
            }
        });

    [SlowFact]
    public void Random_values_and_the_order_of_work_depend_only_on_the_seed()
    {
        Func<string, string> run = static seed =>
        {
            using var cluster = new TestCluster(ulong.Parse(seed));
            cluster.Start(cluster.A, PrintRandomValues);
            cluster.RunUntil(1);
            return string.Join('\n', cluster.Log);
        };

        string[] first = Worker.Shared.Run(run, "1").Split('\n');
        string[] other = Worker.Shared.Run(run, "2").Split('\n');

        Assert.Equal(5, first.Length);
        Assert.Equal(first, Worker.Shared.Run(run, "1").Split('\n'));
        Assert.Empty(first.Intersect(other));
    }

    [SlowFact]
    public void The_watchdog_names_a_blocking_native_call()
    {
        Requirement.Unix("libc");
        using var worker = new Worker();
        worker.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, TestCluster.Conformance("native-sleep"));

            SimulationFailure failure = Assert.Throws<SimulationFailure>(() => cluster.RunUntil(1));

            string message = Assert.IsType<ApplicationBlockedException>(failure.InnerException).Message;
            Assert.StartsWith("app0@a: the thread 'Main' is blocked", message, StringComparison.Ordinal);
            Assert.Contains("sleep of libc in Lifetime.RunCase", message, StringComparison.Ordinal);
        });
    }

    [SlowFact]
    public void The_watchdog_ignores_a_thread_that_is_slow_but_running() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            var watchdog = new Watchdog();
            List<string?> diagnoses = [];
            cluster.Start(cluster.A, () =>
            {
                // The thread inspects itself, so it is running during each check, and makes no step.
                using var _ = Runtime.HookTable.Suspend();
                diagnoses.AddRange(Enumerable.Range(0, 30).Select(_ => watchdog.Check(SimThread.Current, 1)));
                return Task.CompletedTask;
            });

            cluster.RunUntil(1);

            Assert.Equal(new string?[30], diagnoses);
        });

    private static async Task PrintClocksAfter(TimeSpan delay)
    {
        (DateTime start, Stopwatch watch) = (DateTime.UtcNow, Stopwatch.StartNew());
        await Task.Delay(delay);
        Console.WriteLine(
            $"wall {(DateTime.UtcNow - start).TotalSeconds}, monotonic {watch.Elapsed.TotalSeconds}"
        );
    }

    private static async Task PrintRandomValues()
    {
        Console.WriteLine(Guid.NewGuid());
        Console.WriteLine(Random.Shared.Next());
        Console.WriteLine(System.Security.Cryptography.RandomNumberGenerator.GetHexString(16));
        Console.WriteLine(new object().GetHashCode());
        await Task.WhenAll(
            Enumerable.Range(0, 20).Select(index => Task.Run(() => Console.Write($"{index} ")))
        );
        Console.WriteLine();
    }

    private static class SharedLibrary
    {
        static SharedLibrary() =>
            AppDomain.CurrentDomain.ProcessExit += (_, _) => Console.WriteLine("shared handler");

        public static void UseAndExit()
        {
            AppDomain.CurrentDomain.ProcessExit += (_, _) => Console.WriteLine("own handler");
            Environment.Exit(0);
        }
    }
}
