package org.alphadelta.operator.wallet;

import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Header;
import org.alphadelta.operator.client.ChainReader;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.storage.chain.records.Retention;

/**
 * Checks a node's claim that a transfer paid for no new account. A denied fee would make room to
 * hide a deposit of that size. Only the state before the block can tell. Not thread-safe.
 */
final class FeeCheck {
  private Optional<Header> lastParent = Optional.empty();

  /**
   * Returns whether the recipient is proven to have had an account before a transaction of a
   * verified block. Fails with exit code 3 if it is proven to have had none.
   */
  boolean tryProveAccountExisted(PublicKey recipient, ProvenChain chain, Block block, int index) {
    if (block.transactions().stream()
        .limit(index)
        .anyMatch(
            earlier ->
                earlier.transaction().sender().equals(recipient)
                    || AccountIndex.parties(earlier).contains(recipient))) {
      return true;
    }
    if (block.height() == 1
        || chain.heightCappedAtSplit() - block.height() >= Retention.STANDARD.states()) {
      return false;
    }
    ChainReader reader = chain.reader();
    try {
      Header parent =
          lastParent
              .filter(last -> last.hash().equals(block.header().previous()))
              .orElseGet(() -> reader.fetchVerifiedParent(block.header()));
      lastParent = Optional.of(parent);
      if (reader.fetchProvenValue(reader.accountKey(recipient), parent).isPresent()) {
        return true;
      }
    } catch (OperatorError failure) {
      if (failure.exitCode() != ExitCode.CANNOT_TELL) {
        throw failure;
      }
      return false;
    }
    throw reader.falseAnswerError(
        "false-fee", "The feed denies the fee for a new account in block " + block.height() + ".");
  }
}
