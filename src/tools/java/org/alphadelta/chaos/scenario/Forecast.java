package org.alphadelta.chaos.scenario;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.chain.NetworkId;

/**
 * The part of a {@link Stage} that only the explorer keeps, to choose the next operation of a
 * scenario. No verdict depends on it.
 *
 * @param past the operations that have succeeded
 * @param upgrade the upgrade that awaits its activation height
 * @param proposals the proposals since the last {@code activate}, which reports even those that are
 *     decided
 * @param trades whether a {@code settle} is due
 * @param lagging the observers that are cut off from their peers
 * @param keepers the founders that have every block since the first genesis of the present network
 */
public record Forecast(
    List<OperationCall> past,
    Optional<Vote> upgrade,
    int proposals,
    boolean trades,
    Set<String> lagging,
    Set<String> keepers) {
  /** The probable vote on an upgrade, with the committee that its genesis lists. */
  public record Vote(NetworkId target, List<String> yes, Scenario.Network listed, boolean passes) {}

  static Forecast first(List<String> founders) {
    return new Forecast(List.of(), Optional.empty(), 0, false, Set.of(), Set.copyOf(founders));
  }

  /** Returns whether no proposal awaits an {@code activate}. */
  public boolean hasNoPendingProposal() {
    return proposals == 0;
  }

  public boolean isUpgrading() {
    return upgrade.filter(Vote::passes).isPresent();
  }

  /** Returns whether a node has voted Yes on an upgrade to mainnet that will activate. */
  public boolean awaitsHandoverOf(String node) {
    return upgrade
        .filter(vote -> vote.passes && vote.target == NetworkId.MAINNET && vote.yes.contains(node))
        .isPresent();
  }

  /**
   * Returns whether there is time for another vote. Later, an upgrade might be certain before the
   * governors have voted.
   */
  public boolean hasTimeForAnotherVote() {
    return !isUpgrading() || past.getLast().upgrade().isPresent();
  }

  /** Returns whether a node has been through such a change, without a race. */
  public boolean hasChanged(Change.Kind kind, String node) {
    return past.stream()
        .filter(one -> !one.racesParameterVote())
        .flatMap(one -> one.change().stream())
        .anyMatch(change -> change.kind() == kind && change.node().equals(node));
  }

  /** Returns whether the newest chains have probably run long enough for a snapshot. */
  public boolean hasSnapshot() {
    return past.reversed().stream()
            .takeWhile(one -> one.upgrade().isEmpty() && !one.hasRequest(Request.Restart.class))
            .mapToLong(
                one ->
                    one.hasRequest(Request.NewParameters.class)
                        ? 25
                        : one.change().isPresent()
                            ? 15
                            : one.arguments().number("blocks").orElse(0))
            .sum()
        >= 25;
  }

  public Forecast withUpgrade(Optional<Vote> vote, int count) {
    return new Forecast(past, vote, count, trades, lagging, keepers);
  }

  /** An approved change of the committee or its parameters lapses the proposed upgrade. */
  public Forecast withLapsedUpgrade() {
    return withUpgrade(
        upgrade.map(vote -> new Vote(vote.target, vote.yes, vote.listed, false)), proposals);
  }

  public Forecast withTrading(boolean goesOn, Set<String> cutOff) {
    return new Forecast(past, upgrade, proposals, goesOn, Set.copyOf(cutOff), keepers);
  }

  Forecast withKeepers(Collection<String> nodes) {
    return new Forecast(past, upgrade, proposals, trades, lagging, Set.copyOf(nodes));
  }

  Forecast withPast(OperationCall operation) {
    return new Forecast(
        Stream.concat(past.stream(), Stream.of(operation)).toList(),
        upgrade,
        proposals,
        trades,
        lagging,
        keepers);
  }
}
