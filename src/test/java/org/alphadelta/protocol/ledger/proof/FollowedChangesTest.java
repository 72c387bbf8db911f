package org.alphadelta.protocol.ledger.proof;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.ledger.SplitChains.ALPHA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.SignedHistory;
import org.junit.jupiter.api.Test;

/** {@link ChainTrust} and {@link BlockPin} on a chain whose founders 1 to 4 have all left. */
class FollowedChangesTest {
  private static final String OK = "ok";
  private static final SignedHistory FOUNDED =
      new SignedHistory(CHAINS.alphaBlocks.getFirst().block(), PAIR.committee());
  private static final SignedHistory REAL =
      FOUNDED.to(2, 3, 4, 5).to(3, 4, 5).to(4, 5).to(5).to(5, 6);

  private static String code(Optional<Rejection> rejection) {
    return rejection.map(Rejection::code).orElse(OK);
  }

  private static String follow(List<CommitteeChange> changes) {
    return code(FOUNDED.follow(changes).check(trust -> Optional.empty()));
  }

  private static String shown(Integer... indexes) {
    return follow(Stream.of(indexes).map(REAL.changes()::get).toList());
  }

  private static String judge(CertifiedBlock block) {
    return code(
        REAL.trust().checkHeader(block.block().header(), block.certificate(), Optional.empty()));
  }

  @Test
  void refusesOmittedReorderedAndRepeatedChanges() {
    assertThat(shown(0, 1, 2, 3, 4)).isEqualTo(OK);
    assertThat(List.of(shown(1), shown(0, 2), shown(1, 0))).containsOnly("wrong-committee");
    assertThat(shown(0, 0)).isEqualTo("change-out-of-order");

    List<CommitteeChange> back = FOUNDED.to(1, 2, 3, 4, 5).to(1, 2, 3, 4).changes();
    assertThat(follow(List.of(back.get(0), back.get(1), back.get(0))))
        .isEqualTo("change-out-of-order");
  }

  @Test
  void refusesForeignAndForgedChanges() {
    CommitteeChange first = REAL.changes().getFirst();
    Header header = first.header();
    var ofDelta = new SignedHistory(CHAINS.deltaBlocks.getFirst().block(), PAIR.committee());
    var byTwo =
        TestChains.commit(
            header.chain(),
            header.height(),
            0,
            header.hash(),
            PAIR.committee().keys().subList(0, 2));

    assertThat(follow(ofDelta.to(1, 2, 3).changes())).isEqualTo(ChainTrust.OTHER_CHAIN);
    assertThat(follow(List.of(with(first, "certificate", byTwo))))
        .isEqualTo("certificate-too-little-weight");
    assertThat(follow(List.of(with(first, "next", FOUNDED.to(1, 2, 3).committee()))))
        .isEqualTo("change-wrong");
  }

  @Test
  void aChangeAltersOneMemberAndNoKeyReturns() {
    assertThat(
            Stream.of(
                    FOUNDED.to(1, 2),
                    FOUNDED.to(1, 2, 3, 4),
                    FOUNDED.to(1, 2, 3, 5, 6),
                    FOUNDED.to(1, 2, 3).to(1, 2, 3, 4))
                .map(history -> follow(history.changes())))
        .containsOnly("change-wrong");
  }

  @Test
  void aChangeSetsTheParametersAloneOrKeepsThem() {
    Committee three = FOUNDED.to(1, 2, 3).committee();
    SignedHistory voted = FOUNDED.to(FOUNDED.committee().with(TestChains.PARAMETERS));

    assertThat(follow(voted.to(three.with(TestChains.PARAMETERS)).changes())).isEqualTo(OK);
    assertThat(
            Stream.of(
                    FOUNDED.to(three.with(TestChains.PARAMETERS)),
                    voted.to(three),
                    voted.to(FOUNDED.committee()))
                .map(history -> follow(history.changes())))
        .containsOnly("change-wrong");
  }

  @Test
  void eachCommitteeCertifiesOnlyItsOwnHeights() {
    assertThat(List.of(judge(FOUNDED.block(9)), judge(REAL.block(51)))).containsOnly(OK);
    assertThat(List.of(judge(FOUNDED.block(11)), judge(REAL.block(49))))
        .containsOnly("wrong-committee");
    assertThat(judge(FOUNDED.block(10))).isEqualTo("change-contradicted");
    assertThat(judge(FOUNDED.block(51))).isEqualTo(ChainTrust.SPLIT_UNKNOWN);
    assertThat(code(REAL.trust().checkSplit(ALPHA_SPLIT))).isEqualTo("split-wrong");
  }

  @Test
  void aPinAdmitsOnlyTheChangesAndTheBlockThatItNames() {
    BlockPin pin = REAL.pin(55);
    Header pinned = REAL.block(55).block().header();
    SignedHistory sameEnd = FOUNDED.to(1, 3, 4, 5).to(3, 4, 5).to(4, 5).to(5).to(5, 6);

    assertThat(pin.check(REAL.to(5, 6, 7).trust().history(Optional.empty()))).isEmpty();
    assertThat(pin.checkBlock(pinned)).isEmpty();
    assertThat(pin.check(FOUNDED.trust().history(Optional.empty()))).isPresent();
    assertThat(pin.check(sameEnd.trust().history(Optional.empty()))).isPresent();
    assertThat(pin.checkBlock(with(pinned, "stateRoot", hash("other")))).isPresent();
    assertThat(pin.checkBlock(ALPHA_SPLIT.header())).as("an earlier upgrade").isPresent();
  }

  @Test
  void aPinAfterAnUpgradeDemandsItsSplit() {
    Header split = ALPHA_SPLIT.header();
    History founded = History.of(split.chain());
    Header last = CHAINS.alphaBlocks.getLast().block().header();
    BlockPin pin =
        BlockPin.of(founded.withHeaderIfCommitteeChanges(split), last.height(), last.hash());

    assertThat(pin.check(founded.withHeaderIfCommitteeChanges(split))).isEmpty();
    assertThat(pin.check(founded)).isPresent();
    assertThat(pin.check(founded.withHeaderIfCommitteeChanges(with(split, "timeMillis", 7L))))
        .isPresent();
  }
}
