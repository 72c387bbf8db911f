package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.security.SecureRandom;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.operator.wallet.IdempotencyKey;
import org.alphadelta.operator.wallet.PaymentOrder;
import org.alphadelta.protocol.ledger.transaction.Payload;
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

  @Option(
      names = "--idempotency-key",
      paramLabel = "TEXT",
      description =
          "Name of this payment, such as an order number. The chain pays each name of a sender once, so the command is safe to repeat. It costs the fee of a new account.")
  private Optional<String> idempotencyKey = Optional.empty();

  @Option(
      names = "--last-valid-height",
      paramLabel = "HEIGHT",
      description =
          "Last block that may hold the transfer, or 0 for no limit (default: about an hour ahead, but no limit offline, with a remote signer, or for a validator's idempotent transfer).")
  private Optional<Long> lastValidHeight = Optional.empty();

  @Option(
      names = "--max-fee",
      paramLabel = "CREDITS",
      description =
          "Highest fee to accept, in case a vote raises the fees before a block holds the transfer (default: the present fee, or offline that of the genesis).")
  private Optional<Long> maxFee = Optional.empty();

  /**
   * Returns the transfer with its nonce, but without the defaults that depend on a chain. Fails
   * with exit code 2 if no chain could accept it.
   */
  Payload.TransferPublic buildPayload(SecureRandom random) {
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
    Bytes drawn = Bytes.random(Payload.TransferPublic.NONCE_BYTES, random);
    Bytes nonce = idempotencyKey.map(IdempotencyKey::new).map(IdempotencyKey::nonce).orElse(drawn);
    return new Payload.TransferPublic(
        to.orElseThrow().key(),
        amount,
        bytes,
        nonce,
        lastValidHeight.orElse(0L),
        idempotencyKey.isPresent(),
        maxFee.orElse(0L));
  }

  PaymentOrder toPaymentOrder() {
    return new PaymentOrder(
        chain, to.orElseThrow(), lastValidHeight, maxFee, idempotencyKey.map(IdempotencyKey::new));
  }
}
