package org.alphadelta.node.voting;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;

class SentTransactionsTest {
  private final SentTransactions sent = new SentTransactions();

  @Test
  void aTransactionIsDueAtFirstAndAgainAfterFourBlocks() {
    assertThat(sent.isSendDue(vote(0), 10)).isTrue();
    sent.recordSent(vote(0), 10);
    assertThat(sent.isSendDue(vote(0), 13)).isFalse();
    assertThat(sent.isSendDue(vote(0), 14)).isTrue();
    assertThat(sent.isSendDue(vote(1), 13)).isTrue();
  }

  @Test
  void remembersNoMoreThanAThousandAndTwentyFour() {
    for (int i = 0; i <= 1_024; i++) {
      sent.recordSent(vote(i), 10);
    }
    assertThat(sent.isSendDue(vote(0), 10)).as("the oldest is forgotten").isTrue();
    assertThat(sent.isSendDue(vote(1), 10)).isFalse();
  }

  private static Payload vote(int proposal) {
    Hash id = Sha256.plain(Bytes.utf8("proposal " + proposal));
    return new Payload.CastVote(id, Ballot.YES);
  }
}
