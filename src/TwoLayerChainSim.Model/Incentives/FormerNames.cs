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

    // Each type converts to the other, so comparing a GroupFare with a GroupEarnings would be ambiguous. The next two
    // operators resolve that: their priority 1 ranks above the default priority 0.
    [OverloadResolutionPriority(1)]
    public static bool operator ==(GroupFare left, GroupEarnings right) => (GroupEarnings)left == right;

    [OverloadResolutionPriority(1)]
    public static bool operator !=(GroupFare left, GroupEarnings right) => !(left == right);
}
