using Simulation.Components.Services.Policies;
using Simulation.Services.Policies;

namespace Simulation.Tests.Examples;

public sealed class CompiledPolicyTests
{
    private static string TestAssemblyPath { get; } = typeof(CompiledPolicyTests).Assembly.Location;

    [Fact]
    public void A_valid_policy_class_is_accepted() =>
        Assert.Empty(Problems(typeof(PatientCalls).FullName, TestAssemblyPath));

    [Fact]
    public void A_missing_assembly_is_reported_with_the_folder_searched()
    {
        (string key, string message) = Assert.Single(Problems("Shop.Calls", "no/such.dll"));

        Assert.Equal("assembly", key);
        Assert.StartsWith(
            $"there is no file 'no/such.dll' (from {Directory.GetCurrentDirectory()}",
            message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_file_that_is_not_an_assembly_is_rejected()
    {
        string file = Path.GetTempFileName();

        (string key, string message) = Assert.Single(Problems("Shop.Calls", file));

        File.Delete(file);
        Assert.Equal("assembly", key);
        Assert.EndsWith("is not a .NET assembly that can be loaded", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Simulation.Tests.Examples.PatientCall", "there is no class")]
    [InlineData("Simulation.Tests.Examples.SingleCopy", "is not a class that implements ICallPolicy")]
    public void An_invalid_class_name_suggests_the_valid_classes(string type, string expected)
    {
        (string key, string message) = Assert.Single(Problems(type, TestAssemblyPath));

        Assert.Equal("type", key);
        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.Contains("Simulation.Tests.Examples.PatientCalls", message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_class_without_a_parameterless_constructor_is_rejected() =>
        Assert.Equal(
            ("type", $"'{typeof(NeedsSomething).FullName}' has no public constructor without parameters"),
            Assert.Single(Problems(typeof(NeedsSomething).FullName, TestAssemblyPath))
        );

    [Fact]
    public void A_compiled_policy_requires_type_and_assembly_and_no_other_keys()
    {
        Assert.Equal("type", Assert.Single(Problems("Shop.Calls", null)).Key);
        Assert.Equal("assembly", Assert.Single(Problems(null, TestAssemblyPath)).Key);
        var both = new PolicyOptions
        {
            Type = typeof(PatientCalls).FullName,
            Assembly = TestAssemblyPath,
            Retry = new PolicyRetryOptions(),
        };
        Assert.Equal(
            ("type", "a compiled policy defines the whole pipeline: remove the other keys"),
            Assert.Single(both.Validate())
        );
    }

    private static IEnumerable<(string Key, string Message)> Problems(string? type, string? assembly) =>
        new PolicyOptions { Type = type, Assembly = assembly }.Validate();

    /// <summary>A policy without a parameterless constructor.</summary>
    public sealed class NeedsSomething(string something) : ICallPolicy
    {
        public void Build(
            Polly.ResiliencePipelineBuilder<Simulation.Components.Stores.KvReply?> pipeline,
            CallPolicyTools tools
        ) => pipeline.Name = something;
    }
}
