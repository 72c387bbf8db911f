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

/** Transactions of strangers who own credits; each account is used once. */
final class FloodTransactions {
  /** Accounts in the genesis of a flooded network. */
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

  static List<KeyPair> accounts(long seed) {
    Random random = new Random(seed);
    List<KeyPair> accounts = new ArrayList<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      byte[] bytes = new byte[KeyPair.SEED_LENGTH];
      random.nextBytes(bytes);
      accounts.add(KeyPair.ofSeed(Bytes.of(bytes)));
    }
    return accounts;
  }

  private KeyPair next() {
    return accounts.get(used++ % accounts.size());
  }

  /** Transfers that would apply, were it not for their signatures. */
  List<FloodBatch> badSignatures() {
    return frames(transfers(next(), 0, Limits.MAX_GOSSIPED_TRANSACTIONS)).stream()
        .map(
            gossip ->
                FloodBatch.forging(
                    gossip,
                    gossip.transactions().size(),
                    gossip.transactions().stream().map(SignedTransaction::signature).toList()))
        .toList();
  }

  /** Valid transfers of one account, in order. */
  List<FloodBatch> oneQueue() {
    return told(transfers(next(), 0, QUEUE));
  }

  /** As many valid transfers, of many accounts. */
  List<FloodBatch> manyAccounts() {
    List<SignedTransaction> all = new ArrayList<>();
    for (int i = 0; i < SENDERS; i++) {
      all.addAll(transfers(next(), 0, QUEUE / SENDERS));
    }
    return told(all);
  }

  /** Transfers with good signatures whose turn never comes. */
  List<FloodBatch> future() {
    return told(transfers(next(), FAR, QUEUE));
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

  private static List<FloodBatch> told(List<SignedTransaction> transactions) {
    return frames(transactions).stream()
        .map(
            gossip ->
                new FloodBatch(
                    FloodBatch.of(List.of(gossip)).bytes(),
                    gossip.transactions().size(),
                    new int[0]))
        .toList();
  }

  private static List<PeerMessage.TransactionGossip> frames(List<SignedTransaction> all) {
    return PeerMessage.TransactionGossip.batches(all);
  }
}
