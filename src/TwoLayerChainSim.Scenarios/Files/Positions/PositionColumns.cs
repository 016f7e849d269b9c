namespace TwoLayerChainSim.Scenarios.Files.Positions;

/// <summary>The indices of the columns that hold latitude and longitude in a CSV list of sites or devices.</summary>
/// <remarks>
/// The two indices are equal if one column holds both, such as <c>31.2/121.4</c> in the Shanghai Telecom data set.
/// </remarks>
internal sealed record PositionColumns(int Latitude, int Longitude)
{
    private static readonly string[] LatitudeWords = ["lat", "latitude", "纬度"];

    // "lontitude" is the spelling of the Shanghai Telecom data set.
    private static readonly string[] LongitudeWords = ["lon", "lng", "long", "longitude", "lontitude", "经度"];

    /// <summary>True if one column holds both coordinates, with the longitude first.</summary>
    private bool IsLongitudeFirst { get; init; }

    /// <summary>Finds the columns in a row of headings; returns null if the row does not name both.</summary>
    /// <param name="fileAndLine">The row's location, with which an error message begins.</param>
    /// <exception cref="FormatException">Several columns could hold the same coordinate.</exception>
    public static PositionColumns? Find(string[] headings, string fileAndLine)
    {
        var latitudes = FindCandidates(headings, LatitudeWords);
        var longitudes = FindCandidates(headings, LongitudeWords);
        if (latitudes.Length == 0 || longitudes.Length == 0)
        {
            return null;
        }

        if (latitudes.Length > 1 || longitudes.Length > 1)
        {
            var shortenedHeadings =
                latitudes.Union(longitudes).Order().Select(column => UserText.Quote(headings[column]));
            throw new FormatException(
                $"{fileAndLine}: the columns {string.Join(", ", shortenedHeadings)} give several positions; "
                + "keep one latitude and one longitude");
        }

        var columns = new PositionColumns(latitudes[0], longitudes[0]);
        if (columns.Latitude != columns.Longitude)
        {
            return columns;
        }

        // A shared heading must have the form "latitude/longitude" or the reverse. Any other text with both words is a
        // title, or a row that was split at the wrong separator.
        var parts = headings[columns.Latitude].Split('/');
        if (parts.Length != 2)
        {
            return null;
        }

        var latitudeParts = FindCandidates(parts, LatitudeWords);
        var longitudeParts = FindCandidates(parts, LongitudeWords);
        var namesEachOnce =
            latitudeParts.Length == 1 && longitudeParts.Length == 1 && latitudeParts[0] != longitudeParts[0];
        return namesEachOnce ? columns with { IsLongitudeFirst = longitudeParts[0] == 0 } : null;
    }

    /// <summary>Returns the texts of a row's latitude and longitude; each is empty if the row lacks it.</summary>
    public (string Latitude, string Longitude) GetTexts(string[] cells)
    {
        var latitude = cells.ElementAtOrDefault(Latitude) ?? "";
        if (Latitude != Longitude)
        {
            return (latitude, cells.ElementAtOrDefault(Longitude) ?? "");
        }

        var parts = latitude.Split('/', count: 2, StringSplitOptions.TrimEntries);
        var second = parts.ElementAtOrDefault(1) ?? "";
        return IsLongitudeFirst ? (second, parts[0]) : (parts[0], second);
    }

    /// <summary>
    /// Returns the columns whose whole heading is one of the words or, if there are none, those whose heading contains
    /// one, such as "site_lat" or "Latitude (deg)".
    /// </summary>
    private static int[] FindCandidates(string[] headings, string[] words)
    {
        var columns = Enumerable.Range(0, headings.Length).ToArray();
        var exact = Array.FindAll(columns, column => words.Contains(headings[column].ToLowerInvariant()));
        return exact.Length > 0
            ? exact
            : Array.FindAll(columns, column => ColumnHeading.SplitWords(headings[column]).Intersect(words).Any());
    }
}
