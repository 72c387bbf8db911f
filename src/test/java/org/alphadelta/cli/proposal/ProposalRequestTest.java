package org.alphadelta.cli.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.operator.client.Deadline;
import org.junit.jupiter.api.Test;

class ProposalRequestTest {
  @Test
  void aWaitOutlastsANodeThatIsAway() throws InterruptedException {
    TransactionStatusJson included = TransactionStatusJson.pruned(7, Optional.empty());
    AtomicBoolean isAway = new AtomicBoolean(true);

    TransactionStatusJson found =
        ProposalRequest.awaitTransactionStatus(
            Sha256.plain(Bytes.EMPTY),
            true,
            new Deadline(60),
            () -> {
              if (isAway.getAndSet(false)) {
                throw new OperatorError(ExitCode.UNREACHABLE, "The node restarts.");
              }
              return Optional.of(included);
            });

    assertThat(found).isEqualTo(included);
  }
}
