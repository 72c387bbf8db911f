package org.alphadelta.chaos.workload;

import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Gives a few accounts queues of transfers, beside the traffic of {@link Mixed}. */
public final class HotAccounts implements Workload {
  public static final String NAME = "hot-accounts";

  /** One client in so many is hot. */
  private static final int HOT_EVERY = 4;

  private static final List<Integer> QUEUE_LENGTHS = List.of(2, 3, 8, 24);

  private final Mixed others = new Mixed();

  @Override
  public String description() {
    return "Lets every fourth client send up to 24 transfers to one account without waiting for a block. The others send as in 'mixed'.";
  }

  @Override
  public List<SignedTransaction> next(Client client) {
    if (client.clients().indexOf(client.keys().publicKey()) % HOT_EVERY != 0) {
      return others.next(client);
    }
    Draws draws = client.draws();
    long first = client.account().nextSequence();
    TransferPublic transfer = new TransferPublic(client.clients().getFirst(), 1);
    return LongStream.range(first, first + draws.of("queue").among(QUEUE_LENGTHS))
        .mapToObj(sequence -> client.sign(transfer, sequence))
        .toList();
  }
}
