package org.alphadelta.protocol.ledger.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Test;

/** The tracker's repeats, and the limits on its memory. */
class TransactionTrackerTest {
  private static final Source PEER =
      new Source("peer", false, new Share(Share.Kind.UNTRUSTED, "peer"));
  private static final SignedTransaction MODEL =
      TestChains.sign(
          new TestChains(Actors.committee(4, 0), 0).alpha,
          Actors.pair(1),
          TestChains.pay(Actors.v(2), 1));

  private final TransactionTracker tracker = new TransactionTracker(600_000, change -> {});

  /** Adds a transfer at time 0. The tracker verifies no signature. */
  private SignedTransaction add(int sender, long sequence) {
    PublicKey key = PublicKey.of(ByteBuffer.allocate(PublicKey.LENGTH).putInt(sender).array());
    Transaction model = MODEL.transaction();
    var signed =
        new SignedTransaction(
            new Transaction(model.chain(), key, sequence, model.payload()), MODEL.signature());
    tracker.onAdded(signed, PEER, 0);
    return signed;
  }

  private List<SignedTransaction> repeated(long second) {
    return tracker.takeDueRepeats(second * 1_000).stream()
        .flatMap(repeat -> repeat.transactions().stream())
        .toList();
  }

  @Test
  void repeatsAllTransactionsOfEverySenderEveryThreeSeconds() {
    List<SignedTransaction> all = new ArrayList<>();
    for (int sender = 0; sender < 9; sender++) {
      for (int sequence = 0; sequence < 500; sequence++) {
        all.add(add(sender, sequence));
      }
    }

    for (int second = 0; second < 20; second++) {
      assertThat(repeated(second)).isEqualTo(second > 0 && second % 3 == 0 ? all : List.of());
    }
  }

  /** A dishonest entry could otherwise keep a sender by passing on one transfer now and then. */
  @Test
  void aBlockThatTakesOnlyTheFirstTransferDoesNotPostponeTheRepeat() {
    SignedTransaction first = add(1, 0);
    SignedTransaction second = add(1, 1);
    assertThat(repeated(2)).isEmpty();

    tracker.onIncluded(first);

    assertThat(repeated(3)).containsExactly(second);
  }

  @Test
  void gossipDoesNotPushOutTheRecordOfAClient() {
    SignedTransaction local = add(0, 0);
    tracker.onSubmitted(local, 0);
    tracker.onDropped(local, DropReasons.EXPIRED, 0);
    List<SignedTransaction> gossip =
        LongStream.rangeClosed(0, TransactionTracker.MAX_DROPPED_OF_PEERS)
            .mapToObj(sequence -> add(1, sequence))
            .toList();

    gossip.forEach(signed -> tracker.onDropped(signed, DropReasons.EXPIRED, 0));

    assertThat(tracker.fate(local.id(), 0)).isPresent();
    assertThat(tracker.fate(gossip.get(0).id(), 0)).isEmpty();
    assertThat(tracker.fate(gossip.get(1).id(), 0)).isPresent();
  }

  @Test
  void aDroppedTransactionThatAnotherNodeIncludesIsNoLongerDropped() {
    SignedTransaction signed = add(0, 0);
    tracker.onDropped(signed, DropReasons.EXPIRED, 0);

    tracker.onIncluded(signed);

    assertThat(tracker.fate(signed.id(), 0)).isEmpty();
  }
}
