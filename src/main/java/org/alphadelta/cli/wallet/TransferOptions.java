package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.Payload;
import picocli.CommandLine.Option;

/** A picocli mixin for what a transfer pays, to whom, and on which chain. */
final class TransferOptions {
  @Option(
      names = "--chain",
      required = true,
      paramLabel = "alpha|delta",
      description = "Chain on which to transfer. Each chain has its own balances.")
  private ChainKind chain = ChainKind.ALPHA;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "ADDRESS",
      description = "Address of the recipient.")
  private Optional<Address> to = Optional.empty();

  @Option(
      names = "--amount",
      required = true,
      paramLabel = "CREDITS",
      description = "Number of credits to transfer, at least 1. The fee comes on top.")
  private long amount;

  @Option(
      names = "--memo",
      paramLabel = "TEXT",
      description = "Public text that is stored with the transfer. It may raise the fee.")
  private String memo = "";

  ChainKind chain() {
    return chain;
  }

  Address recipient() {
    return to.orElseThrow();
  }

  /** Returns the transfer. Fails with exit code 2 if no chain could accept it. */
  Payload.TransferPublic payload() {
    if (amount < 1) {
      throw OperatorError.usage("--amount must be at least 1 credit.");
    }
    Bytes bytes = Bytes.utf8(memo);
    if (bytes.length() > Payload.TransferPublic.MAX_MEMO_BYTES) {
      throw OperatorError.usage(
          lenientFormat(
              "--memo has %s bytes, but the limit is %s. Shorten it.",
              bytes.length(), Payload.TransferPublic.MAX_MEMO_BYTES));
    }
    return new Payload.TransferPublic(recipient().key(), amount, bytes);
  }

  /**
   * Fails with exit code 2 unless the recipient's address is for this chain's network. A signed
   * transfer holds only the recipient's key, so no node could notice the mistake.
   *
   * @param source the node or genesis file that named the chain
   */
  void requireNetwork(ChainId id, Object source) {
    if (recipient().network() != id.network()) {
      throw OperatorError.usage(
          lenientFormat(
              "--to is a %s address, but %s is on %s. Check the network, or ask the recipient for"
                  + " a %s address.",
              recipient().network(), source, id.network(), id.network()));
    }
  }
}
