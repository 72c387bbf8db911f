package org.alphadelta.actor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.actor.node.NodePort.Offence;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.wire.Samples;
import org.junit.jupiter.api.Test;

class RecentOffendersTest {
  private long millis;

  @Test
  void onlyEvidenceOfThisRunAndOfTheLastDayCounts() {
    Samples samples = new Samples(1);
    Offence old = new Offence.OnChain(ChainKind.ALPHA, samples.of(Evidence.DoubleVote.class));
    Offence fresh = new Offence.OnChain(ChainKind.ALPHA, samples.of(Evidence.DoubleVote.class));
    RecentOffenders offenders = new RecentOffenders(() -> millis * 1_000_000);

    offenders.kept("alpha", List.of(old));
    assertThat(offenders.now()).isEmpty();
    offenders.kept("alpha", List.of(old, fresh));
    assertThat(offenders.now()).containsExactly(fresh.offender());
    millis += RecentOffenders.RECENT.toMillis() + 1;
    assertThat(offenders.now()).isEmpty();

    offenders.expectReplay("alpha");
    offenders.kept(
        "alpha",
        List.of(new Offence.OnChain(ChainKind.ALPHA, samples.of(Evidence.DoubleVote.class))));
    assertThat(offenders.now()).isEmpty();
  }
}
