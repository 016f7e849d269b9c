using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The former name of <see cref="GroupEarnings"/>.</summary>
[Obsolete("Use GroupEarnings.")]
public readonly record struct GroupFare(double SelectionRate, double Income)
{
    public static implicit operator GroupFare(GroupEarnings value) =>
        new(value.SelectionRate, value.Income);

    public static implicit operator GroupEarnings(GroupFare value) =>
        new(value.SelectionRate, value.Income);

    // Without these, comparing the two types would be ambiguous.
    [OverloadResolutionPriority(1)]
    public static bool operator ==(GroupFare left, GroupEarnings right) => (GroupEarnings)left == right;

    [OverloadResolutionPriority(1)]
    public static bool operator !=(GroupFare left, GroupEarnings right) => !(left == right);
}
