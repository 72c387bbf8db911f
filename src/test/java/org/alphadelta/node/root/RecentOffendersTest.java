package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.root.NodePort.Offence;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentOffendersTest {
  private long millis;

  @Test
  void aFormerHolderKeepsTheEvidenceForItsAlarm(@TempDir Path home) {
    StatusBoard board =
        new StatusBoard(
            SteeredNode.setup(
                home,
                Pairs.testnet(1),
                new FileDisk(),
                (node, environment) -> Optional.empty(),
                network -> {},
                stop -> {}));
    var none = new EvidenceKeeper.Notification(ChainKind.ALPHA, List.of());
    board.onEvidence(none);
    board.onEvidence(
        new EvidenceKeeper.Notification(
            ChainKind.ALPHA, List.of(new Samples(1).of(Evidence.DoubleVote.class))));

    board.resetForNewTerm(Optional.empty());
    board.onEvidence(none);

    assertThat(board.offences()).hasSize(1);
  }

  @Test
  void onlyEvidenceOfThisRunAndOfTheLastDayCounts() {
    Samples samples = new Samples(1);
    Offence old = new Offence.OnChain(ChainKind.ALPHA, samples.of(Evidence.DoubleVote.class));
    Offence fresh = new Offence.OnChain(ChainKind.ALPHA, samples.of(Evidence.DoubleVote.class));
    RecentOffenders offenders = new RecentOffenders(() -> millis * 1_000_000);

    offenders.recordOffences("alpha", List.of(old));
    assertThat(offenders.expireAndList()).isEmpty();
    offenders.recordOffences("alpha", List.of(old, fresh));
    assertThat(offenders.expireAndList()).containsExactly(fresh.offender());
    millis += RecentOffenders.RECENT.toMillis() + 1;
    assertThat(offenders.expireAndList()).isEmpty();

    offenders.expectReplay("alpha");
    offenders.recordOffences(
        "alpha",
        List.of(new Offence.OnChain(ChainKind.ALPHA, samples.of(Evidence.DoubleVote.class))));
    assertThat(offenders.expireAndList()).isEmpty();
  }
}
