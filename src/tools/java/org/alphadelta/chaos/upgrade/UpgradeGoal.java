package org.alphadelta.chaos.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;

/** The end of an upgrade: the node runs its last pair, and has decided on each proposal once. */
public final class UpgradeGoal extends TrialGoal {
  private final LiveMember member;
  private final GenesisPairId source;

  /** The pair that it has to run in the end. */
  private final GenesisPairId last;

  public UpgradeGoal(LiveMember member, GenesisPairId source, GenesisPairId last, Path scratch) {
    super(member, source, scratch);
    this.member = member;
    this.source = source;
    this.last = last;
  }

  /** A newcomer has no upgrade to complete; it has decided on the proposal when it has synced. */
  @Override
  public boolean isReached() {
    boolean journaled = last.equals(source) ? decisions() > 0 : member.hasUpgraded();
    // After a restart the journal answers before the chains do.
    return journaled
        && proposals().isPresent()
        && member.ask("/network/alpha/height/latest").isPresent();
  }

  private Optional<JsonNode> proposals() {
    return member.ask("/v1/proposals?generation=" + source.generation());
  }

  @Override
  boolean leavesOldChains() {
    return !last.equals(source);
  }

  @Override
  public Optional<String> wrong() {
    JsonNode pair = member.status().orElseThrow().path("pair");
    if (!pair.path("alpha").asText().equals(last.alpha().hex())
        || !pair.path("delta").asText().equals(last.delta().hex())) {
      return Optional.of("found the pair " + pair + ", expected " + last);
    }
    int decisions = decisions();
    int proposals = proposals().orElseThrow().path("proposals").size();
    return decisions == proposals
        ? Optional.empty()
        : Optional.of(
            "found "
                + decisions
                + " decisions, expected one on each of "
                + proposals
                + " proposals");
  }

  private int decisions() {
    return member
        .ask("/v1/journal/streams/ratifier/events?from=1&limit=100")
        .map(page -> page.path("events").size())
        .orElse(0);
  }
}
