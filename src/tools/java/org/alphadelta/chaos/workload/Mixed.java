package org.alphadelta.chaos.workload;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.alphadelta.chaos.check.Books;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The default workload. Nearly every call has a valid transfer, because transfers drive Alpha in a
 * scenario with operations.
 */
public final class Mixed implements Workload {
  /** So few that each client repeats some, also on later chains. */
  private static final int IDEMPOTENCY_KEYS = 3;

  /** What a client sends besides its valid transfer. */
  private enum Extra {
    OVERDRAFT,
    LOW_FEE,
    EXPIRED,
    GAP,
    OLD_SEQUENCE,
    REPLAY,
    FORGED,
    OTHER_CHAIN,
    DUPLICATE,
    RIVAL,
    SUCCESSOR,
    DOUBLE_SPEND,
    SAME_KEY
  }

  /** The fields of a transfer, while they are drawn. */
  private static final class Terms {
    PublicKey recipient;
    long amount = 1;
    Bytes memo = Bytes.EMPTY;
    Bytes nonce = Bytes.EMPTY;
    long lastValidHeight;
    boolean idempotent;
    long maxFee = Long.MAX_VALUE;

    Terms(PublicKey recipient) {
      this.recipient = recipient;
    }

    TransferPublic build() {
      return new TransferPublic(
          recipient,
          Math.max(1, amount),
          memo,
          nonce,
          lastValidHeight,
          idempotent,
          Math.max(0, maxFee));
    }
  }

  private final Table<ChainId, PublicKey, SignedTransaction> previous = HashBasedTable.create();

  @Override
  public String description() {
    return "Draws every field of a transfer from the seed, often at its limit, and adds invalid, repeated and conflicting transfers. This is the default.";
  }

  @Override
  public List<SignedTransaction> next(Client client) {
    Draws draws = client.draws();
    TransferPublic terms = drawTerms(client, draws.of("first")).build();
    SignedTransaction first = client.sign(terms);
    SignedTransaction old =
        previous.put(client.books().chainId(), client.keys().publicKey(), first);
    if (!client.books().findTransactionDefects(first, client.books().height()).isEmpty()) {
      return List.of(first, client.sign(new TransferPublic(terms.recipient(), 1)));
    }
    return draws.of("has extra").chance(0.4)
        ? withEdgeCaseTransfer(client, first, Objects.requireNonNullElse(old, first))
        : List.of(first);
  }

  private static Terms drawTerms(Client client, Draws draws) {
    Books books = client.books();
    Terms terms = new Terms(drawRecipient(client, draws.of("recipient")));
    int most = TransferPublic.MAX_MEMO_BYTES;
    terms.memo =
        drawBytes(
            draws.of("memo"),
            draws.of("length").among(List.of(0, 0, 0, 0, 1, 32, draws.below(most), most)));
    if (draws.of("has nonce").chance(0.4)) {
      terms.idempotent = draws.of("idempotent").chance(0.6);
      Draws key = draws.of("key");
      terms.nonce =
          drawBytes(
              key.of("known").chance(0.7) ? new Draws(key.below(IDEMPOTENCY_KEYS)) : key,
              TransferPublic.NONCE_BYTES);
    }
    if (draws.of("expires").chance(0.3)) {
      terms.lastValidHeight =
          LongMath.saturatedAdd(
              books.height(),
              draws.of("blocks").among(List.of(1L, 2L, 3L, 4L, 20L, Long.MAX_VALUE)));
    }
    long fee = books.fee(terms.build());
    terms.maxFee =
        LongMath.saturatedAdd(fee, draws.of("fee").among(List.of(0L, 0L, 1L, Long.MAX_VALUE)));
    long all = client.account().credits() - fee;
    List<Long> amounts = new ArrayList<>(List.of(1L, 2L, fee, (long) draws.below(1_000_000)));
    // Large amounts stay with the clients, and seldom leave the sender without credits.
    if (terms.recipient.equals(client.keys().publicKey())) {
      amounts.addAll(List.of(all, all, all - 1));
    } else if (client.clients().contains(terms.recipient)) {
      amounts.addAll(
          List.of(
              all / 2,
              all / 3,
              1L << 31,
              1L << 32,
              draws.of("drains").among(List.of(all, all - 1, all / 4))));
    }
    terms.amount = Math.min(all, draws.of("amount").among(amounts));
    return terms;
  }

  private static PublicKey drawRecipient(Client client, Draws draws) {
    Draws which = draws.of("which");
    Books books = client.books();
    return switch (draws.below(8)) {
      case 0 -> client.keys().publicKey();
      case 1 -> Roster.deriveKeys("recipient " + which.below(1_000)).publicKey();
      case 2 -> which.among(books.validators().isEmpty() ? client.clients() : books.validators());
      case 3, 4 ->
          IntStream.range(0, 8)
              .mapToObj(i -> which.of(i).among(client.clients()))
              .min(Comparator.comparingLong(one -> books.account(one).credits()))
              .orElseThrow();
      default -> which.among(client.clients());
    };
  }

  private static List<SignedTransaction> withEdgeCaseTransfer(
      Client client, SignedTransaction valid, SignedTransaction old) {
    Draws draws = client.draws().of("extra");
    Books books = client.books();
    TransferPublic first = (TransferPublic) valid.transaction().payload();
    Terms other = drawTerms(client, draws.of("terms"));
    long credits = client.account().credits();
    long sequence = client.account().nextSequence();
    boolean barely = draws.of("barely").chance(0.7);
    return switch (draws.among(List.of(Extra.values()))) {
      case OVERDRAFT -> {
        // If credits arrive and make it valid, they are not lost.
        other.recipient = client.keys().publicKey();
        other.amount = barely ? credits - books.fee(other.build()) + 1 : Long.MAX_VALUE;
        yield List.of(client.sign(other.build()), valid);
      }
      case LOW_FEE -> {
        other.maxFee = barely ? books.fee(other.build()) - 1 : 0;
        yield List.of(client.sign(other.build()), valid);
      }
      case EXPIRED -> {
        other.lastValidHeight = barely ? books.height() : 1;
        yield List.of(client.sign(other.build()), valid);
      }
      case GAP ->
          List.of(client.sign(other.build(), barely ? sequence + 1 : Long.MAX_VALUE), valid);
      case OLD_SEQUENCE ->
          List.of(client.sign(other.build(), barely ? Math.max(0, sequence - 1) : 0), valid);
      case REPLAY -> List.of(old, valid);
      case FORGED ->
          List.of(
              new SignedTransaction(client.sign(other.build()).transaction(), valid.signature()),
              valid);
      case OTHER_CHAIN -> {
        ChainId own = books.chainId();
        ChainId foreign =
            new ChainId(
                own.network(),
                own.generation() + (barely ? 0 : 1),
                own.kind(),
                barely ? valid.id() : own.genesis());
        yield List.of(
            SignedTransaction.sign(
                new Transaction(foreign, client.keys().publicKey(), sequence, first),
                client.keys()),
            valid);
      }
      case DUPLICATE -> List.of(valid, valid);
      case RIVAL -> List.of(valid, client.sign(other.build()));
      case SUCCESSOR -> List.of(valid, client.sign(other.build(), sequence + 1));
      case DOUBLE_SPEND -> {
        other.recipient = client.keys().publicKey();
        other.amount =
            credits
                - books.fee(other.build())
                - first.amount()
                - books.fee(first)
                + (barely ? 1 : 0);
        yield List.of(valid, client.sign(other.build(), sequence + 1));
      }
      case SAME_KEY -> {
        other.nonce = drawBytes(draws, TransferPublic.NONCE_BYTES);
        other.idempotent = true;
        other.maxFee = Long.MAX_VALUE;
        yield List.of(client.sign(other.build()), client.sign(other.build(), sequence + 1));
      }
    };
  }

  private static Bytes drawBytes(Draws draws, int length) {
    byte[] bytes = new byte[length];
    new Random(draws.state()).nextBytes(bytes);
    return Bytes.of(bytes);
  }
}
