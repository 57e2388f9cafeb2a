using System.Reflection;
using System.Runtime.Loader;
using Mono.Cecil;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

public sealed class LoadContextTests
{
    [Theory]
    [InlineData(9, false)]
    [InlineData(99, true)]
    public void Framework_assembly_is_loaded_separately_if_its_api_uses_a_newer_package(
        int major,
        bool isSeparate
    )
    {
        Requirement.Linux("the application runtime");
        using var folder = new TemporaryFolder();
        using (
            var package = AssemblyDefinition.CreateAssembly(
                new AssemblyNameDefinition("System.Text.Json", new Version(major, 0)),
                "Json",
                ModuleKind.Dll
            )
        )
        {
            package.Write(Path.Combine(folder.Path, "System.Text.Json.dll"));
        }

        var context = ApplicationLoadContext.For(
            TestPackage.AddTo(folder.Path, "runtime", "System.Text.Json.dll")
        );
        bool IsSeparate(string name) =>
            AssemblyLoadContext.GetLoadContext(context.LoadFromAssemblyName(new AssemblyName(name)))
            == context;

        Assert.Equal(
            (isSeparate, false),
            (IsSeparate("System.Net.Http.Json"), IsSeparate("System.Net.Http"))
        );
    }
}
