using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Simulation.Applications.Hooks;
using Simulation.Applications.Processes;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simlab.Testing.Host;

/// <summary>
/// Finds a failed assertion that does not reach the test body, because a web server has caught it or because no code
/// awaits its task.
/// </summary>
internal sealed class AssertionMonitor
{
    /// <summary>The base types of the assertion failures of xUnit, MSTest, NUnit, TUnit and Shouldly.</summary>
    private static readonly string[] AssertionTypes =
    [
        "Xunit.Sdk.XunitException",
        "Microsoft.VisualStudio.TestTools.UnitTesting.AssertFailedException",
        "NUnit.Framework.AssertionException",
        "NUnit.Framework.MultipleAssertException",
        "TUnit.Assertions.Exceptions.AssertionException",
        "Shouldly.ShouldAssertException",
    ];

    /// <summary>The prefixes of the assemblies that catch the exceptions of handlers, services and actors.</summary>
    private static readonly string[] Servers =
    [
        "Microsoft.AspNetCore.",
        "Grpc.AspNetCore.",
        "Microsoft.Extensions.Hosting,",
        "Akka,",
    ];

    private readonly World _world;
    private readonly List<(Exception Failure, string Text, SimTime Time)> _thrownInBody = [];

    public AssertionMonitor(World world)
    {
        _world = world;
        AppDomain.CurrentDomain.FirstChanceException += OnThrown;
    }

    /// <summary>The first such assertion, or null if there was none.</summary>
    public (string Place, string Exception, SimTime Time)? First { get; private set; }

    /// <summary>Stops watching the nodes, and checks whether a server in the body has caught an assertion.</summary>
    public void Stop()
    {
        AppDomain.CurrentDomain.FirstChanceException -= OnThrown;
        if (
            _thrownInBody.Find(thrown => HasReachedServer(thrown.Failure)) is ({ }, var text, var time)
            && !(First?.Time <= time)
        )
        {
            First = ("an assertion in a server of the test body", text, time);
        }
    }

    /// <summary>Checks the tasks of the test body. Must be called on its thread, when it has returned.</summary>
    public void CheckUnawaitedTasks()
    {
        if (
            TaskHooks.UnobservedExceptionsOf(ApplicationProcess.Current).FirstOrDefault(IsAssertion) is
            { } failure
        )
        {
            First ??= ("a task that the test body did not await", failure.ToString(), _world.Loop.Now);
        }
    }

    private static bool IsAssertion(Exception exception)
    {
        Type? type = exception.GetType();
        while (type is not null && !AssertionTypes.Contains(type.FullName))
        {
            type = type.BaseType;
        }

        return type is not null;
    }

    private static bool HasReachedServer(Exception failure) =>
        new StackTrace(failure)
            .GetFrames()
            .Select(frame => frame.GetMethod()?.Module.Assembly.FullName ?? "")
            .Any(assembly => Servers.Any(server => assembly.StartsWith(server, StringComparison.Ordinal)));

    /// <summary>Records an assertion of a node. The body may catch its own assertions, for example to retry.</summary>
    private void OnThrown(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (
            First is not null
            || ApplicationProcess.CurrentOrNull is not { HasEnded: false } process
            || !IsAssertion(thrown.Exception)
        )
        {
            return;
        }

        Exception failure = thrown.Exception;
        string text = $"{failure.GetType()}: {failure.Message}\n{new StackTrace(fNeedFileInfo: true)}";
        if (process.Ref.Name == BodyProtocol.Node)
        {
            _thrownInBody.Add((failure, text, _world.Loop.Now));
        }
        else
        {
            First = ($"an assertion in {process.Ref.Name}", text, _world.Loop.Now);
        }
    }
}
