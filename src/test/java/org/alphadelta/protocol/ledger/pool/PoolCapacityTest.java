package org.alphadelta.protocol.ledger.pool;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;

/**
 * Tests the mempool limits that many senders reach together, or that one sender reaches through
 * many members.
 */
class PoolCapacityTest {
  private static final Hash PROPOSAL = Sha256.plain(Bytes.EMPTY);
  private static final Source MEMBER =
      new Source("member", true, new Share(Share.Kind.VALIDATOR, "member"));

  private final TestChains chains = new TestChains(committee(4, 0), 0);
  private final PoolCapacity room = new PoolCapacity(10 * PoolCapacity.MAX_PER_SENDER, 4);

  private PooledTransaction one(long sequence, Payload payload) {
    SignedTransaction signed =
        TestChains.sign(chains.alpha.chain(), Actors.pair(1), sequence, payload);
    return new PooledTransaction(signed, signed.canonical().length(), 0, MEMBER.share(), sequence);
  }

  @Test
  void aSendersQueueIsBoundedWhoeverBringsIt() {
    SenderQueue queue = new SenderQueue();
    for (int i = 0; i < PoolCapacity.MAX_PER_SENDER; i++) {
      assertThat(room.checkSender(false, queue)).isEmpty();
      queue.add(one(i, TestChains.pay(v(2), 1)));
    }
    assertThat(room.checkSender(false, queue)).isPresent();
    assertThat(room.checkSender(true, queue)).isPresent();
    assertThat(room.checkSender(false, new SenderQueue())).isEmpty();
  }

  @Test
  void governanceHasItsOwnTotalLimit() {
    PooledTransaction vote = one(0, new Payload.CastVote(PROPOSAL, Ballot.YES));
    for (int i = 0; i < PoolCapacity.MAX_GOVERNANCE; i++) {
      assertThat(room.checkSender(true, new SenderQueue())).isEmpty();
      room.onAdded(vote);
    }
    assertThat(room.checkSender(true, new SenderQueue())).isPresent();
    assertThat(room.checkSender(false, new SenderQueue())).isEmpty();
    room.onRemoved(vote);
    assertThat(room.checkSender(true, new SenderQueue())).isEmpty();
  }

  @Test
  void anIncludedVoteFreesItsSendersQuota() {
    SenderQueue queue = new SenderQueue();
    queue.add(one(0, new Payload.CastVote(PROPOSAL, Ballot.YES)));
    queue.add(one(1, TestChains.pay(v(2), 1)));
    queue.removeUsedAndUnfunded(new Account(10, 1));
    assertThat(queue.size()).isEqualTo(1);
    assertThat(queue.governanceCount()).isZero();
  }

  @Test
  void halfOfTheRoomOfGovernanceIsReservedForEachSendersFirstTransactions() {
    Payload vote = new Payload.CastVote(PROPOSAL, Ballot.YES);
    Collections.nCopies(PoolCapacity.MAX_GOVERNANCE / 2, one(0, vote)).forEach(room::onAdded);
    SenderQueue queue = new SenderQueue();
    for (int i = 0; i < PoolCapacity.RESERVED_GOVERNANCE; i++) {
      assertThat(room.checkSender(true, queue)).isEmpty();
      queue.add(one(i, vote));
    }
    assertThat(room.checkSender(true, queue)).isPresent();
  }
}
