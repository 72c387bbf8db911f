package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;

/** A validator's Yes and its readiness are on the chain, each decided and signed once. */
final class VoteGoal extends TrialGoal {
  private static final String STREAM = "governor";
  private static final List<String> ONCE =
      List.of("vote-cast", "vote-recorded", "readiness-attested", "readiness-recorded");

  private final LiveMember member;
  private final String proposal;

  VoteGoal(LiveMember member, GenesisPairId source, String proposal, Path scratch) {
    super(member, source, scratch);
    this.member = member;
    this.proposal = proposal;
  }

  /** An operator votes again as long as the node has not taken the vote. */
  @Override
  void pursue() {
    if (member.status().isEmpty() || member.has(STREAM, "vote-cast")) {
      return;
    }
    try {
      OperatorCommands.run(
          List.of(
              "proposal", "vote", proposal, "yes", "--home", member.home().toString(), "--yes"));
    } catch (IllegalStateException unanswered) {
      // The node may end at any moment, or not be ready yet.
    }
  }

  @Override
  boolean isReached() {
    return member.has(STREAM, "readiness-recorded") && member.has("succession", "preflighted");
  }

  @Override
  Optional<String> wrong() {
    List<String> events =
        member
            .ask("/v1/journal/streams/" + STREAM + "/events?from=1&limit=500")
            .orElseThrow()
            .findValuesAsText("manifest");
    return ONCE.stream()
        .filter(one -> events.stream().filter(event -> event.contains(one)).count() != 1)
        .findFirst()
        .map(one -> "found " + events + ", expected " + one + " once");
  }
}
