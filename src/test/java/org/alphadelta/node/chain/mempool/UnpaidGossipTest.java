package org.alphadelta.node.chain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.pool.Share;
import org.junit.jupiter.api.Test;

class UnpaidGossipTest {
  private static final Share PEER = new Share(Share.Kind.UNTRUSTED, "peer");
  private static final long LATER = UnpaidGossip.DEFAULT_LASTS.toNanos();

  private final UnpaidGossip unpaid = new UnpaidGossip();

  private static PublicKey sender(int number) {
    return PublicKey.of(ByteBuffer.allocate(PublicKey.LENGTH).putInt(number).array());
  }

  @Test
  void onlyTheFirstTransfersOfASenderThatPaysHaveCredit() {
    unpaid.chargeUnpaidTransfer(PEER, sender(1), 0);

    assertThat(unpaid.isSenderExpectedToPay(sender(1), 0, LATER - 1)).isFalse();
    assertThat(unpaid.isSenderExpectedToPay(sender(1), 0, LATER)).isTrue();
    assertThat(unpaid.isSenderExpectedToPay(sender(2), UnpaidGossip.CREDIT - 1, 0)).isTrue();
    assertThat(unpaid.isSenderExpectedToPay(sender(2), UnpaidGossip.CREDIT, 0)).isFalse();
  }

  @Test
  void anAttackerRegainsNoCreditByUsingMoreAccountsThanAreRemembered() {
    for (int i = 0; i <= UnpaidGossip.MAX_DEFAULTERS; i++) {
      unpaid.chargeUnpaidTransfer(PEER, sender(i), 0);
    }

    assertThat(unpaid.isSenderExpectedToPay(sender(0), 0, LATER - 1)).isFalse();
    assertThat(unpaid.isSenderExpectedToPay(sender(0), 0, LATER)).isTrue();
  }
}
