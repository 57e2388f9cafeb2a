using System.Xml.Linq;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>Checks that a project file shows which product projects can use its internal members.</summary>
public sealed class FriendAssemblyTests
{
    private const string Grant = "InternalsVisibleTo";

    [Fact]
    public void Only_project_files_grant_access_to_product_projects()
    {
        string[] shared = ["Directory.Build.props", "Directory.Build.targets", "src/Directory.Build.props"];

        Assert.Empty(shared.SelectMany(file => ProductFriendsIn(Repository.PathOf(file))));
        Assert.DoesNotContain(Repository.SourceFiles, file =>
            Repository.Source(file).Contains(Grant, StringComparison.Ordinal)
        );
    }

    private static IEnumerable<string> ProductFriendsIn(string file) =>
        XDocument
            .Load(file)
            .Descendants(Grant)
            .SelectMany(item => item.Attribute("Include")!.Value.Split(';'))
            .Where(friend => !Directory.Exists(Repository.PathOf("tests", friend)));
}
