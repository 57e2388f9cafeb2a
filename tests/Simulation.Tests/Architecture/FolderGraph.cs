using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Simulation.Tests.Architecture;

/// <summary>
/// The dependency graph between the folders of each project. Type names are resolved in the compiler's order: the
/// file's namespace, then enclosing namespaces, then imported namespaces.
/// </summary>
internal sealed class FolderGraph
{
    private readonly Dictionary<(string Namespace, string Type), string> _folders = [];
    private readonly SortedDictionary<string, SortedSet<string>> _uses = new(StringComparer.Ordinal);

    public FolderGraph(IReadOnlyList<(string File, SyntaxNode Root)> trees)
    {
        foreach ((string file, SyntaxNode root) in trees)
        {
            _uses.TryAdd(SourceTrees.FolderOf(file), new(StringComparer.Ordinal));
            foreach (MemberDeclarationSyntax type in TypesOf(root))
            {
                _folders[(NamespaceOf(root), NameOf(type))] = SourceTrees.FolderOf(file);
            }
        }

        foreach ((string file, SyntaxNode root) in trees)
        {
            AddUses(SourceTrees.FolderOf(file), root);
        }
    }

    /// <summary>Returns each group of folders that form a dependency cycle.</summary>
    public IReadOnlyList<IReadOnlyList<string>> FindCycles()
    {
        Dictionary<string, HashSet<string>> reached = _uses.Keys.ToDictionary(
            folder => folder,
            ReachableFrom,
            StringComparer.Ordinal
        );
        IEnumerable<string[]> cycles = _uses.Keys.Select(folder =>
            _uses
                .Keys.Where(other => reached[folder].Contains(other) && reached[other].Contains(folder))
                .ToArray()
        );
        return [.. cycles.Where(cycle => cycle.Length > 1).DistinctBy(cycle => cycle[0])];
    }

    private static IEnumerable<MemberDeclarationSyntax> TypesOf(SyntaxNode root) =>
        root.DescendantNodes(node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax)
            .OfType<MemberDeclarationSyntax>()
            .Where(member => member is BaseTypeDeclarationSyntax or DelegateDeclarationSyntax);

    private static string NameOf(MemberDeclarationSyntax type) =>
        type is DelegateDeclarationSyntax callback
            ? callback.Identifier.Text
            : ((BaseTypeDeclarationSyntax)type).Identifier.Text;

    private static string NamespaceOf(SyntaxNode root) =>
        root.ChildNodes().OfType<BaseNamespaceDeclarationSyntax>().FirstOrDefault()?.Name.ToString() ?? "";

    private static string ProjectOf(string folder) => folder.Split('/')[0];

    /// <summary>
    /// Returns whether a name is resolved by scope lookup rather than as a member of a qualifier.
    /// </summary>
    private static bool IsLookedUp(SimpleNameSyntax name) =>
        name.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Expression == name,
            QualifiedNameSyntax qualified => qualified.Left == name,
            NameColonSyntax or NameEqualsSyntax or MemberBindingExpressionSyntax => false,
            AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax } assignment => assignment.Right
                == name,
            _ => true,
        };

    private void AddUses(string folder, SyntaxNode root)
    {
        string own = NamespaceOf(root);
        List<string> visible = [own];
        for (int dot = own.LastIndexOf('.'); dot > 0; dot = own.LastIndexOf('.', dot - 1))
        {
            visible.Add(own[..dot]);
        }

        visible.AddRange(root.ChildNodes().OfType<UsingDirectiveSyntax>().Select(line => $"{line.Name}"));
        IEnumerable<string> names = root.DescendantNodes()
            .OfType<SimpleNameSyntax>()
            .Where(IsLookedUp)
            .Select(name => name.Identifier.Text)
            .Distinct(StringComparer.Ordinal);
        foreach (string name in names)
        {
            string? declaring = visible.Find(space => _folders.ContainsKey((space, name)));
            if (declaring is not null && ProjectOf(_folders[(declaring, name)]) == ProjectOf(folder))
            {
                _uses[folder].Add(_folders[(declaring, name)]);
            }
        }
    }

    private HashSet<string> ReachableFrom(string start)
    {
        HashSet<string> reached = new(StringComparer.Ordinal) { start };
        Stack<string> open = new([start]);
        while (open.TryPop(out string? folder))
        {
            foreach (string next in _uses[folder].Where(reached.Add))
            {
                open.Push(next);
            }
        }

        return reached;
    }
}
