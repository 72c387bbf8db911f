package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * Looks for the receipt of an idempotency key, also where the chain's own rule does not reach:
 * under a validator's other keys, before upgrades that did not inherit the accounts, and on the
 * other chain.
 *
 * @param since the earliest generation in which the key may have been used
 */
record ReceiptSearch(ProvenChains chains, List<PublicKey> senders, Bytes nonce, int since) {
  /**
   * Searches beyond the running chain. Fails with exit code 4 unless every predecessor is accounted
   * for.
   */
  Optional<TxOutcome> findOnEarlierOrOtherChain(ChainKind kind) {
    return findBeforeAccountResets(kind).or(() -> findOnOtherChain(kind));
  }

  Optional<TxOutcome> findOnChain(ProvenChain chain) {
    return senders.stream()
        .<TxOutcome>flatMap(
            sender ->
                chain
                    .fetchProvenReceipt(sender, nonce)
                    .map(found -> new TxOutcome.KeyUsed(chain, sender, found))
                    .stream())
        .findFirst();
  }

  private Optional<TxOutcome> findBeforeAccountResets(ChainKind kind) {
    List<GenesisHeader> line = chains.fetchGenesisLineage();
    for (int i = 0; i < line.size() && line.get(i).generation() > since; i++) {
      GenesisHeader genesis = line.get(i);
      if (i + 1 == line.size()) {
        if (!genesis.inheritsAccounts() || genesis.generation() - 1 > since) {
          throw cannotTellError(genesis, chains.node() + " does not know the earlier chains.");
        }
      } else if (line.get(i + 1).network() != genesis.network()) {
        break;
      } else if (!genesis.inheritsAccounts()) {
        Optional<TxOutcome> found = findOnEndedSourceChain(line.get(i + 1), kind, genesis);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<TxOutcome> findOnEndedSourceChain(
      GenesisHeader source, ChainKind kind, GenesisHeader target) {
    try {
      GenesisPair pair =
          RemoteGenesis.fetchEarlierPair(chains.node(), source.network(), source.generation())
              .filter(one -> one.alpha().header().equals(source))
              .orElseThrow(() -> chains.reader(source.chain()).missingDataError("the blocks"));
      ProvenChain old = chains.fetchProvenHead(pair.id().chain(kind));
      if (old.splitHeader().isEmpty()) {
        throw old.reader().missingDataError("the last block");
      }
      return findOnChain(old);
    } catch (OperatorError unproven) {
      throw cannotTellError(target, unproven.lines().getFirst());
    }
  }

  private static OperatorError cannotTellError(GenesisHeader genesis, String why) {
    return OperatorError.cannotTell(
        lenientFormat(
            "Cannot tell whether the idempotency key has paid before generation %s. %s If the key was not used before that upgrade, add --key-since %s.",
            genesis.generation(), why, genesis.generation()));
  }

  /**
   * This only catches a mistake, so a chain that is stalled or not open must not stop the payment.
   */
  private Optional<TxOutcome> findOnOtherChain(ChainKind kind) {
    try {
      return findOnChain(
          chains.fetchProvenHead(
              chains.runningChain(kind == ChainKind.ALPHA ? ChainKind.DELTA : ChainKind.ALPHA)));
    } catch (OperatorError unavailable) {
      return Optional.empty();
    }
  }
}
