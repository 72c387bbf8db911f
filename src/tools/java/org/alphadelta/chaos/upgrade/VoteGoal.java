package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.JournalApi.EventJson;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;

/**
 * The expected outcome of a fault test during voting. The validator's Yes vote and its statement of
 * readiness for the upgrade must be on the chain. Each must appear exactly once in the node's
 * journal.
 */
final class VoteGoal extends TrialGoal {
  private static final String STREAM = "governor";
  private static final List<String> ONCE =
      List.of("vote-cast", "vote-recorded", "readiness-attested", "readiness-recorded");

  private final String proposal;

  VoteGoal(LiveMember member, GenesisPairId source, String proposal, Path scratch) {
    super(member, source, scratch);
    this.proposal = proposal;
  }

  /** Repeats the vote until the node has accepted it, as an operator would. */
  @Override
  void pursue() {
    if (member.status().isPresent() && !member.has(STREAM, "vote-cast")) {
      // This may fail, because the node may exit at any moment, or may not be ready yet.
      OperatorCommands.succeeds("proposal vote %s yes --home %s --yes", proposal, member.home());
    }
  }

  @Override
  boolean isReached() {
    return member.has(STREAM, "readiness-recorded") && member.has("succession", "preflighted");
  }

  @Override
  Optional<String> wrong() {
    List<String> events = member.events(STREAM).map(EventJson::manifest).toList();
    return ONCE.stream()
        .filter(one -> events.stream().filter(event -> event.contains(one)).count() != 1)
        .findFirst()
        .map(one -> "found " + events + ", expected " + one + " once");
  }
}
