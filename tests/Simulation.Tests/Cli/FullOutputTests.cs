using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Reports;

namespace Simulation.Tests.Cli;

public sealed class FullOutputTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Standard_output_on_a_full_disk_is_not_reported_as_a_bug(bool isErrorFull)
    {
        using FullWriter full = new();
        using StringWriter error = new();
        using Shell shell = InProcessCli.CreateShell(full, isErrorFull ? full : error);

        int exit = CommandLine.Run(["validate", "hello-partition"], shell, Laboratory.Create());

        Assert.Equal((int)ExitCode.CannotWrite, exit);
        Assert.Equal(isErrorFull ? "" : "simlab: cannot write the output: No space left\n", error.ToString());
    }

    private sealed class FullWriter : TextWriter
    {
        private const int NoSpaceErrorCode = 28;

        public override System.Text.Encoding Encoding => System.Text.Encoding.UTF8;

        public override void Write(char value) => throw new IOException("No space left", NoSpaceErrorCode);
    }
}
