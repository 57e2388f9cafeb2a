using Simulation.Results.Running;

namespace Simulation.Reports.Topologies;

/// <summary>Draws the workloads and components as boxes, with an arrow for each call.</summary>
internal sealed class CallPanel(TopologyView view, DiagramCanvas canvas)
{
    private const int NameLengthMax = 26;
    private const double ArrowLength = 7;

    /// <summary>Returns the diagram.</summary>
    /// <param name="widthMax">The width above which the layout is from top to bottom.</param>
    /// <param name="layouts">The layouts computed so far, which designs with the same graph share.</param>
    public TopologyDiagram Draw(double widthMax, Dictionary<string, GraphLayout> layouts)
    {
        double[] widths = [.. Enumerable.Range(0, view.Members.Count).Select(WidthOf)];
        (int, int)[] arrows = [.. view.Calls.Select(call => (call.From, call.To))];
        string key = string.Join(' ', widths.Select(DiagramCanvas.Number)) + string.Concat(arrows);
        if (!layouts.TryGetValue(key, out GraphLayout? layout))
        {
            layout = layouts[key] = GraphLayout.Of(widths, arrows, widthMax);
        }

        foreach ((int index, TopologyCall call) in view.Calls.Index())
        {
            DrawArrow(call, layout.Curves[index]);
        }

        foreach ((int member, (double x, double y)) in layout.Centres.Index())
        {
            DrawBox(member, x, y, widths[member]);
        }

        bool hasControl = view.Calls.Any(call => call.Role == CallRole.Control);
        return new TopologyDiagram(
            TopologyView.List(view.Calls.Select(Describe), 20),
            $"{(hasControl ? "Dotted arrow: manages or monitors." : "")} {view.Omitted}".Trim(),
            (int)Math.Ceiling(layout.Width),
            (int)Math.Ceiling(layout.Height),
            canvas.ToString()
        );
    }

    private double WidthOf(int member)
    {
        double name =
            1.14 * DiagramCanvas.WidthOf(DiagramCanvas.Shorten(view.Members[member].Name, NameLengthMax));
        return Math.Ceiling(Math.Max(name, DiagramCanvas.WidthOf(CaptionOf(member))) + 14);
    }

    private string CaptionOf(int member) =>
        view.Members[member].Role == MemberRole.Clients
            ? Figures.Some(view.InitialCountOf(member), "client")
            : DiagramCanvas.Shorten(view.Members[member].Kind, NameLengthMax)
                + $" \u00d7{Figures.Count(view.InitialCountOf(member))}";

    private void DrawBox(int index, double x, double y, double width)
    {
        const double Height = GraphLayout.BoxHeight;
        TopologyMember member = view.Members[index];
        string tooltip = $"{member.Name} ({member.Kind}) {member.Description}".TrimEnd();
        (double left, double top, double radius) = (x - (width / 2), y - (Height / 2), width / 2);
        canvas.Open(TopologyView.StyleOf(member.Role), tooltip);
        if (member.Role == MemberRole.Stateful)
        {
            canvas.Path(
                $"M{left} {top + 4}a{radius} 4 0 0 1 {width} 0v{Height - 8}a{radius} 4 0 0 1 {-width} 0z",
                "shape"
            );
            canvas.Path($"M{left} {top + 4}a{radius} 4 0 0 0 {width} 0", "rim");
        }
        else
        {
            canvas.Box(left, top, width, Height, member.Role == MemberRole.Clients ? 18 : 6, "shape");
        }

        double middle = member.Role == MemberRole.Stateful ? y + 2.5 : y;
        canvas.Text(x, middle - 7, DiagramCanvas.Shorten(member.Name, NameLengthMax), "centre bold");
        canvas.Text(x, middle + 7, CaptionOf(index), "centre minor");
        canvas.Close();
    }

    private void DrawArrow(TopologyCall call, IReadOnlyList<(double X, double Y)> points)
    {
        (double x, double y) = points[^1];
        (double X, double Y) before = points.LastOrDefault(
            point => Math.Abs(point.X - x) + Math.Abs(point.Y - y) > ArrowLength,
            points[0]
        );
        double length = Math.Max(
            1,
            Math.Sqrt(((x - before.X) * (x - before.X)) + ((y - before.Y) * (y - before.Y)))
        );
        (double dx, double dy) = (
            (x - before.X) * ArrowLength / length,
            (y - before.Y) * ArrowLength / length
        );
        canvas.Open("call", Describe(call));
        canvas.Curve(points, call.Role == CallRole.Control ? "wire control" : "wire");
        canvas.Path($"M{x} {y}l{-dx - (dy / 2)} {-dy + (dx / 2)}l{dy} {-dx}z", "head");
        canvas.Close();
    }

    private string Describe(TopologyCall call)
    {
        string verb = call.Role switch
        {
            CallRole.Delivery => "delivers to",
            CallRole.Control => "manages or monitors",
            _ => "calls",
        };
        return $"{view.Members[call.From].Name} {verb} {view.Members[call.To].Name}";
    }
}
