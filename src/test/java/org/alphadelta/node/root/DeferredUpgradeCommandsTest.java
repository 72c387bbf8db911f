package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.junit.jupiter.api.Test;

class DeferredUpgradeCommandsTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final DeferredUpgradeCommands early = new DeferredUpgradeCommands();

  @Test
  void releasesDeferredCommandsOnceAndInOrder() {
    UpgradeProtocol.Notification first = new UpgradeProtocol.StartAlpha(PAIR, Optional.empty());
    UpgradeProtocol.Notification second = new UpgradeProtocol.StartDelta(PAIR.id());
    early.defer(first);
    early.defer(second);
    assertThat(early.drain()).containsExactly(first, second);
    assertThat(early.drain()).isEmpty();
  }

  /** Otherwise a validator could sign for two networks at once. */
  @Test
  void defersNewPairsAndHandoverUntilTheLastSignableHeightIsDurable() {
    List<UpgradeProtocol.Notification> orders =
        List.of(
            new UpgradeProtocol.StartAlpha(PAIR, Optional.empty()),
            new UpgradeProtocol.StartDelta(PAIR.id()),
            new UpgradeProtocol.HandOver(PAIR.alpha().hash()));
    assertThat(orders).noneMatch(order -> early.mustDefer(order, true));
    early.markLeaving(PAIR.id());
    assertThat(orders).allMatch(order -> early.mustDefer(order, true));
    assertThat(early.mustDefer(new UpgradeProtocol.RetireSource(PAIR.id(), 9), true)).isFalse();
    early.onLastSignableHeightStored(PAIR.id());
    assertThat(orders).noneMatch(order -> early.mustDefer(order, true));
  }

  @Test
  void throwsInsteadOfDroppingACommandAboveTheLimit() {
    List<UpgradeProtocol.Notification> kept = new ArrayList<>();
    for (int i = 0; i < DeferredUpgradeCommands.MAX_WAITING; i++) {
      kept.add(new UpgradeProtocol.HandOver(Sha256.plain(Bytes.utf8("proposal " + i))));
      early.defer(kept.getLast());
      early.defer(kept.getLast()); // only repeated
    }
    assertThatThrownBy(() -> early.defer(new UpgradeProtocol.StartDelta(PAIR.id())))
        .isInstanceOf(IllegalStateException.class);
    assertThat(early.drain()).isEqualTo(kept);
  }
}
