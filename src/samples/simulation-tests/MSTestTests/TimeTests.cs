using Microsoft.VisualStudio.TestTools.UnitTesting;
using Simlab.Testing;

[assembly: DoNotParallelize]

namespace MSTestTests;

[TestClass]
public sealed class TimeTests
{
    [TestMethod]
    public Task Delay_takes_exactly_its_simulated_time() => Simulate.Run(seeds: 3, static async lab =>
        {
            DateTime start = DateTime.UtcNow;
            await Task.Delay(TimeSpan.FromMinutes(5));
            Assert.AreEqual(TimeSpan.FromMinutes(5), DateTime.UtcNow - start);
        });

    [TestMethod]
    public async Task Failed_assertion_reports_its_seed()
    {
        SimulationException failure = await Assert.ThrowsAsync<SimulationException>(() =>
            Simulate.Run(seeds: 3, static lab => Task.Run(() => Assert.Fail("planted failure")))
        );

        Assert.Contains("planted failure", failure.Message);
        Assert.Contains("SIMLAB_SEED=1", failure.Message);
    }
}
