package org.alphadelta.cli.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.pool.DropReasons;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for {@code --wait} and {@code --timeout}, in commands that send a transaction.
 */
public final class InclusionOption {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  @Option(
      names = "--wait",
      description =
          "Wait until the transaction is in a finalized block. Exits with 3 if another transaction took its sequence number, and with 4 if the node dropped it for another reason.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Time limit for waiting (default: 60). Exits with 4 if it is exceeded.")
  private int timeout = 60;

  /** Returns whether the user wants the command to wait for a block. */
  public boolean isWanted() {
    return wait;
  }

  /**
   * Polls a node until it has the transaction in a block or, without {@code --wait}, until it knows
   * the transaction. A standby machine knows it only from the block.
   */
  public TransactionStatusJson await(NodeHttpClient node, ChainKind chain, Hash id)
      throws InterruptedException {
    String path = "/network/" + chain.label() + "/transaction/" + id;
    return poll(id, () -> node.find(path, TransactionStatusJson.class));
  }

  /**
   * Like {@link #await(NodeHttpClient, ChainKind, Hash)}, but it outlasts a node that restarts or
   * switches chains.
   */
  public TransactionStatusJson await(Hash id, Supplier<Optional<TransactionStatusJson>> lookup)
      throws InterruptedException {
    return poll(
        id,
        () -> {
          try {
            return lookup.get();
          } catch (OperatorError failure) {
            if (failure.exitCode() == ExitCode.UNREACHABLE) {
              return Optional.empty();
            }
            throw failure;
          }
        });
  }

  private TransactionStatusJson poll(Hash id, Supplier<Optional<TransactionStatusJson>> lookup)
      throws InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.millis() + Duration.ofSeconds(timeout).toMillis();
    do {
      Optional<TransactionStatusJson> found = lookup.get();
      Optional<DropJson> drop = found.flatMap(TransactionStatusJson::dropped);
      if (drop.isPresent()) {
        throw dropped(id, drop.get());
      }
      if (found.isPresent() && (!wait || found.get().height().isPresent())) {
        return found.get();
      }
      Thread.sleep(POLL_INTERVAL);
    } while (clock.millis() <= end);
    throw new OperatorError(
        ExitCode.CANNOT_TELL,
        "Transaction "
            + id
            + " is not in a block after "
            + timeout
            + " s. It may still be included, so check before you send it again.");
  }

  /** Only a used sequence number proves that no node will include the transaction. */
  private static OperatorError dropped(Hash id, DropJson drop) {
    return new OperatorError(
        drop.reason().equals(DropReasons.SEQUENCE_USED.code()) ? ExitCode.NO : ExitCode.CANNOT_TELL,
        "Transaction " + id + " was " + explain(drop));
  }

  /** Says why a node dropped a transaction, and what to do. */
  public static String explain(DropJson drop) {
    String what = "dropped (" + drop.reason() + "). " + drop.detail();
    if (drop.reason().equals(DropReasons.CHAIN_LEFT.code())) {
      return what + " Keep its sequence number, so that it cannot count twice.";
    }
    return drop.reason().equals(DropReasons.SEQUENCE_USED.code()) ? what : what + " " + drop.note();
  }
}
