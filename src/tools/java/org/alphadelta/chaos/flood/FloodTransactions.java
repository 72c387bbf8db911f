package org.alphadelta.chaos.flood;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.PeerMessage;

/**
 * Creates the transfers for transaction floods. The senders are funded accounts outside the
 * committee. Each flood uses accounts that no earlier flood has used, until all accounts have had a
 * turn.
 */
final class FloodTransactions {
  /** The number of funded accounts in the genesis of a flooded network. */
  static final int ACCOUNTS = 400;

  private static final int QUEUE = 2_000;
  private static final int SENDERS = 40;
  private static final int FAR = 1_000;

  private final GenesisPairId pair;
  private final List<KeyPair> accounts;
  private int used;

  FloodTransactions(GenesisPairId pair, List<KeyPair> accounts) {
    this.pair = pair;
    this.accounts = List.copyOf(accounts);
  }

  static List<KeyPair> keys(long seed, int count) {
    Random random = new Random(seed);
    List<KeyPair> accounts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] bytes = new byte[KeyPair.SEED_LENGTH];
      random.nextBytes(bytes);
      accounts.add(KeyPair.ofSeed(Bytes.of(bytes)));
    }
    return accounts;
  }

  private KeyPair next() {
    return accounts.get(used++ % accounts.size());
  }

  /** Returns transfers that are valid except for their signatures. */
  List<FloodBatch> badSignatures() {
    return PeerMessage.TransactionGossip.batches(
            transfers(next(), 0, Limits.MAX_GOSSIPED_TRANSACTIONS))
        .stream()
        .map(
            gossip ->
                FloodBatch.forging(
                    gossip,
                    gossip.transactions().size(),
                    gossip.transactions().stream().map(SignedTransaction::signature).toList()))
        .toList();
  }

  /** Returns valid transfers from one account, in sequence order. */
  List<FloodBatch> oneQueue() {
    return batches(transfers(next(), 0, QUEUE));
  }

  /** Returns valid transfers that are spread over many accounts. */
  List<FloodBatch> manyAccounts() {
    List<SignedTransaction> all = new ArrayList<>();
    for (int i = 0; i < SENDERS; i++) {
      all.addAll(transfers(next(), 0, QUEUE / SENDERS));
    }
    return batches(all);
  }

  /** Returns correctly signed transfers whose sequence numbers are too high ever to apply. */
  List<FloodBatch> future() {
    return batches(transfers(next(), FAR, QUEUE));
  }

  private List<SignedTransaction> transfers(KeyPair from, long first, int count) {
    PublicKey to = accounts.getFirst().publicKey();
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                SignedTransaction.sign(
                    new Transaction(
                        pair.chain(ChainKind.ALPHA),
                        from.publicKey(),
                        first + i,
                        new Payload.TransferPublic(to, 1)),
                    from))
        .toList();
  }

  private static List<FloodBatch> batches(List<SignedTransaction> transactions) {
    return PeerMessage.TransactionGossip.batches(transactions).stream()
        .map(gossip -> FloodBatch.forging(gossip, gossip.transactions().size(), List.of()))
        .toList();
  }
}
