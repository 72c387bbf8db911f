package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;

/**
 * The expected outcome of a fault test during an upgrade. The node must run the expected chains,
 * and its journal must hold exactly one decision for each upgrade proposal. New chains that inherit
 * their accounts must have the right balances.
 */
public final class UpgradeGoal extends TrialGoal {
  /** The Alpha and Delta chains that the node must run in the end. */
  private final GenesisPairId last;

  private final Optional<InheritedBalances> balances;

  /** Creates a goal that does not check any balance. */
  public UpgradeGoal(LiveMember member, GenesisPairId source, GenesisPairId last, Path scratch) {
    this(member, source, last, scratch, Optional.empty());
  }

  UpgradeGoal(
      LiveMember member,
      GenesisPairId source,
      GenesisPairId last,
      Path scratch,
      Optional<InheritedBalances> balances) {
    super(member, source, scratch);
    this.balances = balances;
    this.last = last;
  }

  /**
   * Returns whether the node has completed the upgrade. A node that stays on the pre-upgrade chains
   * has nothing to complete, so it only needs to have the upgrade decision in its journal.
   */
  @Override
  public boolean isReached() {
    boolean journaled = last.equals(source) ? decisions() > 0 : member.hasUpgraded();
    // After a restart, the journal routes respond before the chain routes do.
    return journaled
        && proposals().isPresent()
        && member.ask("/network/alpha/height/latest").isPresent()
        && balances.stream().allMatch(inherited -> inherited.areServedBy(member));
  }

  private Optional<ProposalsJson> proposals() {
    return member.ask("/v1/proposals?generation=" + source.generation(), ProposalsJson.class);
  }

  @Override
  boolean leavesOldChains() {
    return !last.equals(source);
  }

  @Override
  public Optional<String> wrong() {
    Optional<PairJson> pair = member.status().orElseThrow().pair();
    if (!pair.equals(Optional.of(PairJson.of(last)))) {
      return Optional.of("found the pair " + pair + ", expected " + last);
    }
    int decisions = decisions();
    int proposals = proposals().orElseThrow().proposals().size();
    return decisions == proposals
        ? balances.flatMap(inherited -> inherited.wrongAt(member))
        : Optional.of(
            "found %s decisions, expected one on each of %s proposals"
                .formatted(decisions, proposals));
  }

  private int decisions() {
    return (int) member.events("ratifier").count();
  }
}
