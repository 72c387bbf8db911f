package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The choices of a payer that must be compared with a chain, or completed from it.
 *
 * @param lastValidHeight 0 for no limit, or empty for the default
 * @param maxFee the highest fee in credits, or empty for the expected fee
 */
public record PaymentOrder(
    ChainKind chain,
    Address recipient,
    Optional<Long> lastValidHeight,
    Optional<Long> maxFee,
    Optional<IdempotencyKey> key) {
  /**
   * The default validity lasts this long at the chain's block interval: twice a mempool's patience.
   */
  private static final Duration VALIDITY = Duration.ofHours(1);

  /** Traffic makes blocks come faster than the interval, so the default is at least this many. */
  private static final long MIN_VALID_BLOCKS = 1_000;

  /** Returns the user's last valid height, or the default for a chain at this height. */
  long chooseLastValidHeight(long height, ChainParameters parameters) {
    return lastValidHeight.orElse(
        LongMath.saturatedAdd(
            height,
            Math.max(MIN_VALID_BLOCKS, VALIDITY.toMillis() / parameters.blockIntervalMillis())));
  }

  /**
   * Fails with exit code 2 unless the recipient's address is for this chain's network. A signed
   * transfer holds only the recipient's key, so no node could notice the mistake.
   *
   * @param source the node or genesis file that named the chain
   */
  public void requireNetwork(ChainId id, Object source) {
    if (recipient().network() != id.network()) {
      throw OperatorError.usage(
          lenientFormat(
              "--to is a %s address, but %s is on %s. Check the network, or ask the recipient for"
                  + " a %s address.",
              recipient().network(), source, id.network(), id.network()));
    }
  }

  /** Signs without a node. The default fee limit is that of the genesis for a new recipient. */
  public SignedTransaction signOffline(
      GenesisPair pair, Payload.TransferPublic terms, long sequence, KeyPair sender) {
    key.ifPresent(IdempotencyKey::requireVisible);
    Fee fee = Fee.of(pair.of(chain).parameters().chain(), terms, true);
    Payload payload = terms.withMaxFee(maxFee.orElse(fee.credits()));
    return SignedTransaction.sign(
        new Transaction(pair.id().chain(chain), sender.publicKey(), sequence, payload), sender);
  }
}
