using System.Diagnostics;
using System.Runtime.CompilerServices;
using Simulation.Components.Scripts;

namespace Simulation.Scripts.Tests.Interpreting;

/// <summary>Each test repeats itself in a process with a 1 GB heap, where a failure harms no other test.</summary>
public sealed class LimitTests
{
    private const string Isolated = "SIMLAB_TEST_ISOLATED";

    private static readonly (string Body, string Text)[] Runaways =
    [
        ("try { for (;;) {} } catch {}", "statements"),
        ("for (;;) await null;", "statements"),
        ("for (;;) await sleep(0);", "statements"),
        ("for (;;) db.put(key, 1);", "statements"),
        ("const f = () => Promise.resolve().then(f); f();", "statements"),
        ("const a = Array(1e6).fill(0); for (;;) a.indexOf(1);", "no simulated time"),
        ("const f = n => f(n); f(1);", "nested"),
        ("const f = async n => 1 + await f(n); await f(1);", "nested"),
        ("const o = {get a() { return this.a + 1; }}; o.a;", "nested"),
        ("const o = {toString() { return `${this}`; }}; `${o}`;", "nested"),
        ("const o = {toJSON: () => [o]}; JSON.stringify(o);", "nested"),
        ("let a = []; for (let i = 0; i < 1e5; i++) a = [a]; JSON.stringify(a);", "nested"),
        ("let a = []; for (let i = 0; i < 1e5; i++) a = [a]; `${a}`;", "nested"),
        ("let a = [1].values(); for (let i = 0; i < 1e5; i++) a = a.drop(0); a.next();", "nested"),
        ("const e = new Error(); e.message = e; `${e}`;", "nested"),
        ("const f = () => Array.from(new Set([1]), f); f();", "nested"),
        ("function* f() { new Map(f()); } [...f()];", "nested"),
        ("const f = () => { const [a = f()] = new Set(); }; f();", "nested"),
        ("'x'.repeat(1e9);", "characters"),
        ("'x'.padStart(1e9);", "characters"),
        ("Array(1e4).fill('x'.repeat(1e6)).join();", "characters"),
        ("db.put(key, 'x'.repeat(2e6));", "characters"),
        ("let a = [1]; for (let i = 0; i < 30; i++) a = [a, a]; db.put(key, a);", "characters"),
        ("let s = 'x'; for (;;) s += s;", "memory"),
        ("let s = 'x'; for (;;) { s = s + s; await sleep(1); }", "memory"),
        ("let a = [1]; for (;;) a = a.concat(a);", "memory"),
        ("Array(1e9).fill(0);", "memory"),
        ("Array.from({length: 1e9});", "memory"),
        ("let n = 3n; for (;;) n *= n;", "bits"),
        ("3n ** 1000000000n;", "bits"),
        ("BigInt('9'.repeat(1e7));", "bits"),
        ("/(a+)+$/u.test('a'.repeat(50) + 'b');", "regular expression"),
        ("'a'.repeat(500).split(new RegExp('a*.*a*.*a*.*a*[0-9]'));", "regular expression"),
        (new string('(', 50_000), "nested"),
        (string.Join('+', new int[50_000]), "nested"),
        (string.Concat(Enumerable.Repeat("String(", 150)) + "await 1" + new string(')', 150), "nested"),
    ];

    [SlowFact]
    public Task A_runaway_script_ends_with_a_position_and_cannot_catch_that() =>
        IsolateAsync(() => Assert.All(Runaways, runaway =>
            {
                string code = FakeWorld.Script($"try {{ {runaway.Body} }} catch {{}}");
                ScriptException stop = Assert.Throws<ScriptException>(() => new FakeWorld(code).Run());
                Assert.Contains(runaway.Text, stop.Problem, StringComparison.Ordinal);
                Assert.Equal(2, stop.Site.Line);
            }));

    [SlowFact]
    public Task Memory_does_not_grow_with_the_number_of_requests() =>
        IsolateAsync(() =>
        {
            var world = new FakeWorld(
                FakeWorld.Script(
                    "await db.transaction(tx => tx.put(key, {[key]: 1})); sleep(1).then(() => fail(key));"
                )
            );
            long warm = MemoryAfter(world, 10_000);
            Assert.InRange(MemoryAfter(world, 50_000) - warm, long.MinValue, 400_000);
            GC.KeepAlive(world);
        });

    [Fact]
    public void A_huge_script_is_refused() =>
        Assert.Contains(
            "250,000",
            Assert.Throws<ScriptException>(() => new FakeWorld(new string(';', 250_001))).Problem,
            StringComparison.Ordinal
        );

    private static long MemoryAfter(FakeWorld world, int requests)
    {
        for (int index = 0; index < requests; index++)
        {
            world.Start(key: $"{requests}-{index}");
            world.Finish();
            world.Calls.Clear();
            world.Log.Clear();
        }

        return GC.GetTotalMemory(forceFullCollection: true);
    }

    private static async Task IsolateAsync(Action test, [CallerMemberName] string name = "")
    {
        if (Environment.GetEnvironmentVariable(Isolated) is not null)
        {
            Exception? failure = null;
            var smallStack = new Thread(() => failure = Record.Exception(test), maxStackSize: 1 << 20);
            smallStack.Start();
            smallStack.Join();
            Assert.True(failure is null, failure?.Message);
            return;
        }

        var start = new ProcessStartInfo(Environment.ProcessPath!, ["--filter-method", $"*.{name}"]);
        start.Environment[Isolated] = "true";
        start.Environment["DOTNET_GCHeapHardLimit"] = "0x40000000";
        start.Environment.Remove("TESTINGPLATFORM_EXITCODE_IGNORE");
        (int exit, string output) = await ExternalProgram.RunAsync(start);
        Assert.True(exit == 0, output);
    }
}
