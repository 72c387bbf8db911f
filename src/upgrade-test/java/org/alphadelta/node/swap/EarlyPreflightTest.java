package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.UpgradeProtocol.Foreseen;
import org.alphadelta.node.runtime.UpgradeProtocol.Supported;
import org.alphadelta.protocol.governance.Proposal;
import org.junit.jupiter.api.Test;

class EarlyPreflightTest {
  private static final SwapWorld WORLD = new SwapWorld();
  private static final Proposal OTHER = Records.with(WORLD.proposal, "id", SwapWorld.hash("other"));

  private final List<Hash> checked = new ArrayList<>();
  private Duration now = Duration.ZERO;
  private Duration takes = Duration.ZERO;
  private RebuiltPair found = new RebuiltPair.Obstructed(Obstacles.ofLowDiskSpace(100));
  private final EarlyPreflight foresight =
      new EarlyPreflight(
          (source, proposal) -> {
            checked.add(proposal.id());
            now = now.plus(takes);
            return found;
          },
          () -> now.toNanos());

  private Optional<List<String>> look(Proposal... undecided) {
    return foresight
        .runDueCheck(new Supported(WORLD.sourceId(), List.of(), List.of(undecided)))
        .map(Foreseen::obstacles);
  }

  @Test
  void anObstacleIsAWarningUntilItIsGone() {
    assertThat(look(WORLD.proposal).orElseThrow())
        .singleElement()
        .asString()
        .contains(WORLD.proposal.id().brief());
    found = new RebuiltPair.Ready(WORLD.target);
    assertThat(look(WORLD.proposal)).as("before the next check").isEmpty();

    now = now.plus(RetryBackoff.FIRST);

    assertThat(look(WORLD.proposal)).contains(List.of());
  }

  @Test
  void aWarningEndsWithTheVoteAndIgnoresOtherChains() {
    look(WORLD.proposal);

    assertThat(foresight.runDueCheck(new Supported(WORLD.targetId(), List.of(), List.of())))
        .isEmpty();
    assertThat(look()).contains(List.of());
  }

  @Test
  void nothingIsCheckedBesideAProposalWithAYes() {
    foresight.runDueCheck(
        new Supported(WORLD.sourceId(), List.of(WORLD.proposal.id()), List.of(OTHER)));

    assertThat(checked).isEmpty();
  }

  @Test
  void proposalsAreCheckedRoundRobinWithinOneTimeBudget() {
    takes = Duration.ofSeconds(2);
    look(WORLD.proposal, OTHER);
    look(WORLD.proposal, OTHER);
    assertThat(checked).hasSize(1);

    now = now.plus(RetryBackoff.minimumDelay(takes));
    look(WORLD.proposal, OTHER);

    assertThat(checked).containsExactlyInAnyOrder(WORLD.proposal.id(), OTHER.id());
  }
}
