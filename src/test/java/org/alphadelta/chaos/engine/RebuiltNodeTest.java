package org.alphadelta.chaos.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulated validators that lose their node's disk and keep their remote signer (consensus rule
 * 31).
 */
@Tag("campaign")
class RebuiltNodeTest {
  private static Run run(int size, int heights, String text) {
    return Run.of(
            """
        network { block-interval = 100ms, delta-starts-at = never }
        load.transfers-per-second = 0
        calm = never
        """
                + "network.governors = "
                + size
                + ", end.height = "
                + heights
                + "\n"
                + text)
        .valid();
  }

  private static List<Vote> signed(Run run) {
    return run.events(Event.SignerSigned.class).stream()
        .map(Event.SignerSigned::message)
        .filter(OwnMessage.OfVote.class::isInstance)
        .map(own -> ((OwnMessage.OfVote) own).signed().vote())
        .toList();
  }

  /** Returns the validators in the order in which they propose, from round 0 of height 1. */
  private static List<String> proposers(int size) {
    return run(size, size, "").events(Event.MessageSent.class).stream()
        .map(Event.MessageSent::transmission)
        .filter(sent -> sent.kind() == MessageKind.PROPOSAL)
        .map(Transmission::from)
        .distinct()
        .toList();
  }

  /**
   * The proposer of round 2 never sees the polka of round 0, and the signer's last message is a nil
   * prevote of round 1.
   */
  @Test
  void keepsALockThatOnlyItsSignerRemembers() {
    List<String> order = proposers(4);
    Run run =
        run(
            4,
            1,
            """
            network.remote-signers = LOCKED
            faults = [
              { does = drop, kind = proposal, rounds = "0", to = OTHER }
              { does = drop, kind = proposal, rounds = "1" }
              { does = drop, kind = [prevote, polka], rounds = "0", from = LOCKED }
              { does = drop, kind = [repair, polka], to = THIRD, at { height = 1, signs = precommit, by = LOCKED } }
              { does = lost-disk, node = LOCKED, at { height = 1, round = 1, signs = prevote }, for = 10ms }
            ]
            """
                .replace("LOCKED", order.getFirst())
                .replace("THIRD", order.get(2))
                .replace("OTHER", order.getLast()));
    Optional<Hash> lock = signed(run).get(1).value();
    CommitCertificate commit =
        run.events(Event.BlockStored.class).getFirst().block().certificate().orElseThrow();
    assertThat(lock).isPresent().isNotEqualTo(Optional.of(commit.value()));
    assertThat(signed(run))
        .filteredOn(vote -> vote.type() == VoteType.PREVOTE && vote.round() == commit.round())
        .extracting(Vote::value)
        .containsExactly(Optional.empty());
  }

  /** The fault strikes before the signer's answer has reached the node. */
  @ParameterizedTest
  @ValueSource(strings = {"proposal", "prevote", "precommit"})
  void twoValidatorsGoOnAfterASignatureThatNoPeerSaw(String step) {
    Run run =
        run(
            2,
            4,
            """
            network.remote-signers = v1
            faults = [{ does = lost-disk, node = v1, at { height = 2, signs = STEP }, for = 1s }]
            """
                .replace("STEP", step));
    Run before = beforeTheLoss(run);
    Position last = before.events(Event.SignerSigned.class).getLast().message().position();
    assertThat(sentBy("v1", before)).doesNotContain(last);
    assertThat(sentBy("v1", run)).contains(last);
  }

  @Test
  void twoValidatorsGoOnAfterACommitCertificateThatNoPeerSaw() {
    Run run =
        run(
            2,
            4,
            """
            network.remote-signers = v1
            faults = [
              { does = drop, from = v1, at { height = 2, signs = precommit, by = v1 }, for = 3s }
              { does = lost-disk, node = v1, at { height = 3, signs = prevote }, for = 3s }
            ]
            """);
    assertThat(beforeTheLoss(run).events(Event.BlockStored.class))
        .filteredOn(stored -> stored.block().block().height() == 2)
        .extracting(Event.BlockStored::node)
        .containsExactly("v1");
  }

  /**
   * The proposer locks and loses its disk, while the only other holder of the block loses power.
   */
  @ParameterizedTest
  @ValueSource(strings = {"LOCKED", "[LOCKED, OTHER]"})
  void theLockedBlockSurvivesAtAPrevoter(String signers) {
    List<String> order = proposers(2);
    run(
        2,
        2,
        """
        network.remote-signers = SIGNERS
        faults = [
          { does = drop, kind = prevote, from = LOCKED, for = 1s }
          { does = lost-disk, node = LOCKED, at { height = 1, signs = precommit }, for = 1s }
          { does = power-loss, node = OTHER, at { height = 1, signs = precommit, by = LOCKED }, for = 1s }
        ]
        """
            .replace("SIGNERS", signers)
            .replace("LOCKED", order.getFirst())
            .replace("OTHER", order.getLast()));
  }

  @Test
  void repeatsALostQueryInTheRecalledRound() {
    run(
        2,
        1,
        """
        network.remote-signers = v1
        faults = [
          { does = drop, kind = proposal, rounds = "0" }
          { does = lost-disk, node = v1, at { height = 1, round = 1, signs = prevote }, for = 10ms }
          { does = drop, kind = repair, from = v1, at { height = 1, round = 1 }, for = 20s }
        ]
        """);
  }

  @Test
  void aDistantSignerMissesNoMoreHeightsThanADistantValidator() {
    int heights = 8;
    String paced = "network.block-interval = 500ms\n";
    Run signer =
        run(4, heights + 1, paced + "network { remote-signers = v1, signer-distance = 150ms }");
    Run validator =
        run(
            4,
            heights + 1,
            paced
                + "faults = [{ does = delay, by = 150ms, from = v1 }, { does = delay, by = 150ms, to = v1 }]");
    assertThat(precommitted(signer, heights))
        .isGreaterThanOrEqualTo(precommitted(validator, heights))
        .isGreaterThanOrEqualTo(heights - 1L);
    assertThat(failedRounds(signer)).isLessThanOrEqualTo(failedRounds(validator));
  }

  private static long precommitted(Run run, long last) {
    return sentBy("v1", run).stream()
        .filter(at -> at.step() == SigningStep.PRECOMMIT && at.height() <= last)
        .map(Position::height)
        .distinct()
        .count();
  }

  private static int failedRounds(Run run) {
    return run.events(Event.BlockStored.class).stream()
        .filter(stored -> stored.node().equals("v2"))
        .mapToInt(stored -> stored.block().certificate().orElseThrow().round())
        .sum();
  }

  private static Run beforeTheLoss(Run run) {
    return new Run(
        run.entries().stream()
            .takeWhile(entry -> !(entry.event() instanceof Event.NodeRebuilt))
            .toList(),
        run.result());
  }

  private static List<Position> sentBy(String node, Run run) {
    return run.events(Event.MessageSent.class).stream()
        .map(Event.MessageSent::transmission)
        .filter(sent -> sent.from().equals(node))
        .flatMap(sent -> sent.position().stream())
        .toList();
  }
}
