package org.alphadelta.bench;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * The accounts that send, dealt out to the nodes. An account has one transfer under way, and always
 * at the same node, which has the transfers before. Any thread may call it.
 */
final class Senders {
  /** A transfer without a memo, whatever its sequence number, and room for the frame of one. */
  static final int LEAST_BYTES = 200;

  static final int MOST_BYTES = 1_024;

  private final ChainId chain;
  private final List<KeyPair> accounts;
  private final long[] sequences;
  private final List<Deque<Integer>> idle = new ArrayList<>();

  /** Offered again as they are: clients share the processors with the nodes. */
  private final Map<Integer, SignedTransaction> refused = new HashMap<>();

  private int turn;

  /** A transfer of the account with this number, for the node with that one. */
  record Transfer(int account, int node, SignedTransaction signed) {}

  Senders(ChainId chain, List<KeyPair> accounts, int nodes) {
    this.chain = chain;
    this.accounts = List.copyOf(accounts);
    this.sequences = new long[accounts.size()];
    for (int node = 0; node < nodes; node++) {
      idle.add(new ArrayDeque<>());
    }
    for (int account = 0; account < accounts.size(); account++) {
      idle.get(account % nodes).add(account);
    }
  }

  /** Accounts that every run of this benchmark has. */
  static List<KeyPair> accounts(int count) {
    return IntStream.range(0, count)
        .parallel()
        .mapToObj(i -> KeyPair.ofSeed(Sha256.plain(Bytes.utf8("sender " + i)).bytes()))
        .toList();
  }

  /** A transfer of so many bytes for the next node; empty when every account has one under way. */
  synchronized Optional<Transfer> next(int bytes) {
    for (int tried = 0; tried < idle.size(); tried++) {
      turn = (turn + 1) % idle.size();
      Integer account = idle.get(turn).poll();
      if (account != null) {
        SignedTransaction again = refused.remove(account);
        return Optional.of(
            new Transfer(account, turn, again == null ? sign(account, bytes) : again));
      }
    }
    return Optional.empty();
  }

  /** Lengths take a second byte from 128 on, so a few sizes are missed by one. */
  private SignedTransaction sign(int account, int bytes) {
    int memo = bytes - size(transfer(account, 0));
    while (size(transfer(account, memo)) > bytes) {
      memo--;
    }
    return SignedTransaction.sign(transfer(account, memo), accounts.get(account));
  }

  private static int size(Transaction transaction) {
    return new SignedTransaction(transaction, BenchChain.NONE).canonical().length();
  }

  private Transaction transfer(int account, int memoBytes) {
    PublicKey recipient =
        accounts.get((int) ((account + 1 + 31 * sequences[account]) % accounts.size())).publicKey();
    return new Transaction(
        chain,
        accounts.get(account).publicKey(),
        sequences[account],
        new Payload.TransferPublic(recipient, 1, Bytes.of(new byte[memoBytes])));
  }

  /** It is in a block; its account sends again after all others of its node. */
  synchronized void done(Transfer transfer) {
    sequences[transfer.account()]++;
    idle.get(transfer.node()).addLast(transfer.account());
  }

  /** No node holds it; it is the next for its node. */
  synchronized void takeBack(Transfer transfer) {
    refused.put(transfer.account(), transfer.signed());
    idle.get(transfer.node()).addFirst(transfer.account());
  }
}
