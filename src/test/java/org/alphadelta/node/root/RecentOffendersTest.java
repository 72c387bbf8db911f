package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.root.NodePort.Offence;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;

class RecentOffendersTest {
  private long millis;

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
  }
}
