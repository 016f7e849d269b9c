namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// The overall direction that a paper can claim for a curve, read from left to right. <see cref="Shape"/> checks such a
/// claim against a computed curve.
/// </summary>
internal enum Course
{
    /// <summary>The curve never falls, and rises somewhere.</summary>
    Rises,

    /// <summary>The curve never rises, and falls somewhere.</summary>
    Falls,

    /// <summary>The curve neither rises nor falls.</summary>
    IsConstant,

    /// <summary>The curve rises to a single peak and then falls.</summary>
    RisesThenFalls,

    /// <summary>The curve falls to a single minimum and then rises.</summary>
    FallsThenRises,
}

/// <summary>The shape of a noise-free curve: its sequence of rising, falling and constant pieces.</summary>
/// <remarks>A step smaller than 1e-9 of the curve's largest magnitude counts as constant.</remarks>
internal sealed class Shape
{
    private const double RelativeTolerance = 1e-9;

    /// <summary>Minimum magnitude of Kendall's tau at which a curve has a rising or falling trend.</summary>
    private const double TrendTau = 0.8;

    /// <summary>Maximum number of pieces that are described one by one.</summary>
    private const int MaxPieces = 4;

    private readonly IReadOnlyList<(double X, double Y)> _points;
    private readonly double _tolerance;

    /// <summary>The maximal monotone pieces: direction (1, 0 or -1) and index of the last point.</summary>
    private readonly List<(int Sign, int End)> _pieces = [];

    /// <summary>Splits a curve into its pieces.</summary>
    /// <param name="points">At least 2 points with increasing x.</param>
    public Shape(IEnumerable<(double X, double Y)> points)
    {
        _points = [.. points];
        Require.That(_points.Count >= 2, $"{_points.Count} points have no shape");
        _tolerance = RelativeTolerance * _points.Max(point => Math.Abs(point.Y));
        for (var i = 1; i < _points.Count; i++)
        {
            var sign = Sign(i - 1, i);
            if (_pieces.Count > 0 && _pieces[^1].Sign == sign)
            {
                _pieces.RemoveAt(_pieces.Count - 1);
            }

            _pieces.Add((sign, i));
        }
    }

    /// <summary>
    /// Checks a claimed shape against the curve. The verdict is "reproduced" for an exact match, "trend only" for a
    /// rough match, and otherwise "contradicted".
    /// </summary>
    /// <param name="reading">The interpretation of the paper under which the curve was computed.</param>
    /// <param name="claimed">The shape that the paper claims.</param>
    public Finding Judge(string reading, Course claimed)
    {
        if (Has(claimed))
        {
            return new Finding(reading, ClaimVerdict.Reproduced, Words);
        }

        return new Finding(reading, HasTrend(claimed) ? ClaimVerdict.TrendOnly : ClaimVerdict.Contradicted, Words);
    }

    /// <summary>Returns whether the curve has exactly this shape.</summary>
    public bool Has(Course course)
    {
        var signs = GetDirections();
        return course switch
        {
            Course.Rises => signs.Length > 0 && signs.All(sign => sign > 0),
            Course.Falls => signs.Length > 0 && signs.All(sign => sign < 0),
            Course.IsConstant => signs.Length == 0,
            Course.FallsThenRises => signs is [-1, 1],
            _ => signs is [1, -1],
        };
    }

    /// <summary>
    /// Returns whether the curve roughly has this shape: by rank correlation for a rise or a fall, and by its last two
    /// directions for a peak or a minimum.
    /// </summary>
    public bool HasTrend(Course claimed) => claimed switch
    {
        Course.Rises => Tau() >= TrendTau,
        Course.Falls => Tau() <= -TrendTau,
        Course.RisesThenFalls => GetDirections() is [.., 1, -1],
        Course.FallsThenRises => GetDirections() is [.., -1, 1],
        _ => false,
    };

    /// <summary>A description of the curve in words and numbers.</summary>
    public string Words
    {
        get
        {
            if (_pieces is [(Sign: 0, End: _)])
            {
                return $"is constant at {FormatY(point: 0)}";
            }

            var start = $"from {FormatY(point: 0)} at {FormatX(point: 0)}";
            return _pieces.Count > MaxPieces
                ? $"goes up and down {start} to {FormatY(_points.Count - 1)} at {FormatX(_points.Count - 1)}"
                : string.Join(", ", _pieces.Select((piece, i) => Describe(piece, i == 0 ? $" {start}" : "")));
        }
    }

    /// <summary>Returns the directions of the pieces that are not constant.</summary>
    private int[] GetDirections() => [.. _pieces.Select(piece => piece.Sign).Where(sign => sign != 0)];

    /// <summary>
    /// Describes one piece by its direction and its end. Only the first piece gets a <c>start</c> text, such as " from
    /// 2 at 0.1".
    /// </summary>
    private string Describe((int Sign, int End) piece, string start) => piece.Sign == 0
        ? $"is constant{start} to {FormatX(piece.End)}"
        : $"{(piece.Sign > 0 ? "rises" : "falls")}{start} to {FormatY(piece.End)} at {FormatX(piece.End)}";

    private string FormatX(int point) => Papers.Judge.Text(_points[point].X);

    private string FormatY(int point) => Papers.Judge.Text(_points[point].Y, ChooseDigits());

    /// <summary>
    /// Returns the fewest significant digits, from 4 to 9, that distinguish the first y from the last; 4 if none do.
    /// </summary>
    private int ChooseDigits()
    {
        const int minDigits = 4, maxDigits = 9;
        for (var digits = minDigits; digits <= maxDigits; digits++)
        {
            if (Papers.Judge.Text(_points[0].Y, digits) != Papers.Judge.Text(_points[^1].Y, digits))
            {
                return digits;
            }
        }

        return minDigits;
    }

    /// <summary>Returns Kendall's tau of y against x.</summary>
    private double Tau()
    {
        var sum = 0;
        var pairs = 0;
        for (var i = 0; i < _points.Count; i++)
        {
            for (var j = i + 1; j < _points.Count; j++)
            {
                sum += Sign(i, j);
                pairs++;
            }
        }

        return (double)sum / pairs;
    }

    private int Sign(int from, int to)
    {
        var step = _points[to].Y - _points[from].Y;
        return Math.Abs(step) <= _tolerance ? 0 : Math.Sign(step);
    }
}
