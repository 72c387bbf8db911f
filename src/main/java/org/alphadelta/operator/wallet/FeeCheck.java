package org.alphadelta.operator.wallet;

import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Header;
import org.alphadelta.operator.client.ChainReader;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.storage.chain.records.Retention;

/**
 * Checks a node's claim that a transfer paid for no new account. A denied fee would make room to
 * hide a deposit of that size. Only the state before the block can tell. Not thread-safe.
 */
final class FeeCheck {
  private final ProvenTransfers transfers;
  private Optional<Header> lastParent = Optional.empty();
  private boolean hasDoubt;

  FeeCheck(ProvenTransfers transfers) {
    this.transfers = transfers;
  }

  /**
   * Returns whether the recipient is proven to have had an account before a transaction of a
   * verified block. Fails with exit code 3 if it is proven to have had none. After the first doubt,
   * no block is fetched only to avoid another.
   */
  boolean tryProveAccountExisted(PublicKey recipient, ProvenChain chain, Header block, int index) {
    Optional<Boolean> existed = findWhetherExistedBefore(block, recipient, chain);
    if (existed.orElse(false)
        || ((existed.isPresent() || !hasDoubt) && isUsedEarlier(recipient, chain, block, index))) {
      return true;
    }
    if (existed.isEmpty()) {
      hasDoubt = true;
      return false;
    }
    throw chain
        .reader()
        .falseAnswerError(
            "false-fee",
            "The feed denies the fee for a new account in block " + block.height() + ".");
  }

  private boolean isUsedEarlier(PublicKey recipient, ProvenChain chain, Header block, int index) {
    return transfers.fetchBlock(chain, block.height()).transactions().stream()
        .limit(index)
        .anyMatch(
            earlier ->
                earlier.transaction().sender().equals(recipient)
                    || AccountIndex.parties(earlier).contains(recipient));
  }

  /** Returns empty if the node no longer has the state before the block. */
  private Optional<Boolean> findWhetherExistedBefore(
      Header block, PublicKey account, ProvenChain chain) {
    if (block.height() == 1
        || chain.heightCappedAtSplit() - block.height() >= Retention.STANDARD.states()) {
      return Optional.empty();
    }
    ChainReader reader = chain.reader();
    try {
      Header parent =
          lastParent
              .filter(last -> last.hash().equals(block.previous()))
              .orElseGet(() -> reader.fetchVerifiedParent(block));
      lastParent = Optional.of(parent);
      return Optional.of(reader.fetchProvenValue(reader.accountKey(account), parent).isPresent());
    } catch (OperatorError failure) {
      if (failure.exitCode() != ExitCode.CANNOT_TELL) {
        throw failure;
      }
      return Optional.empty();
    }
  }
}
