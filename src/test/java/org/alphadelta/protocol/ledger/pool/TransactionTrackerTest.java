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

/** The limits on the tracker's traffic and memory. */
class TransactionTrackerTest {
  private static final TransactionPool.Source PEER =
      new TransactionPool.Source("peer", false, new Share(Share.Kind.UNTRUSTED, "peer"));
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

  private List<SignedTransaction> offered(long second) {
    return tracker.takeDueRebroadcasts(second * 1_000).stream()
        .flatMap(offer -> offer.transactions().stream())
        .toList();
  }

  @Test
  void offersBackOffToALimit() {
    add(1, 0);

    assertThat(LongStream.range(0, 50).filter(second -> !offered(second).isEmpty()))
        .containsExactly(3L, 9L, 21L, 33L, 45L);
  }

  @Test
  void aClientThatSendsAgainAndAgainStarvesNobody() {
    List<SignedTransaction> firsts = new ArrayList<>();
    for (int sender = 0; sender < 9; sender++) {
      firsts.add(add(sender, 0));
      for (int sequence = 1; sequence < 120; sequence++) {
        add(sender, sequence);
      }
    }

    List<SignedTransaction> all = new ArrayList<>();
    for (long second = 3; second < 6; second++) {
      for (SignedTransaction eager : firsts.subList(0, 3)) {
        tracker.onSubmitted(eager, true, second * 1_000);
      }
      List<SignedTransaction> offered = offered(second);
      assertThat(offered).hasSize(TransactionTracker.MAX_OFFERED);
      all.addAll(offered);
    }

    assertThat(all).containsAll(firsts);
  }

  @Test
  void aLostTransferIsOfferedOnTimeAmongManyStuckOnes() {
    for (int sender = 1; sender <= 2_000; sender++) {
      add(sender, 0);
      add(sender, 1);
    }
    SignedTransaction lost = add(0, 0);

    assertThat(offered(3)).contains(lost).hasSizeLessThanOrEqualTo(TransactionTracker.MAX_OFFERED);
  }

  @Test
  void aLongQueueIsStuckOnlyIfBlocksTakeItTooSlowly() {
    List<SignedTransaction> queue = LongStream.range(0, 200).mapToObj(i -> add(1, i)).toList();
    queue.subList(0, 100).forEach(tracker::onIncluded);

    assertThat(tracker.stuckSenders(4_999)).isEmpty();
    assertThat(tracker.stuckSenders(5_000))
        .containsExactly(queue.getFirst().transaction().sender());
  }

  @Test
  void gossipDoesNotPushOutTheRecordOfAClient() {
    SignedTransaction local = add(0, 0);
    tracker.onSubmitted(local, false, 0);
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
