package org.alphadelta.operator.wallet;

import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;

/**
 * Asks a node about an account. The answers are proven if {@code trusted} is present, and believed
 * otherwise.
 */
public final class AccountLookup {
  private AccountLookup() {}

  /**
   * Returns empty if the chain has not started on the node, or lacks a validator change of the
   * other chain. Fails with exit code 3 if a proof is false.
   */
  public static Optional<Balance> readBalance(
      NodeHttpClient client, Optional<RemoteProofs> trusted, ChainKind kind, Address address) {

    try {
      if (trusted.isPresent()
          && isInheritingChainWithoutBlocks(client, trusted.get().client().pair(), kind)) {
        return Optional.empty();
      }
      return Optional.of(
          trusted.isPresent()
              ? Balance.fetchVerified(trusted.get(), kind, address)
              : Balance.fetchUnverified(client, kind, address));
    } catch (OperatorError failure) {
      if (failure.hasCode("chain-not-open") || isCausedByCommitteeLag(failure, trusted, kind)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /**
   * Returns the address of a validator's present key, or fails with exit code 3. With pins, the
   * name must be proven too. Otherwise a node could prove anybody's balance for it.
   */
  public static Address resolveName(
      String account, NodeHttpClient client, Optional<RemoteProofs> trusted, NetworkId network) {
    Committee committee =
        trusted
            .map(AccountLookup::fetchProvenCommittee)
            .orElseGet(
                () ->
                    RemoteGenesis.decode(
                        client
                            .get("/network/alpha/committee/latest", CommitteeAtJson.class)
                            .canonical(),
                        Committee.CODEC));
    return committee
        .findByName(account)
        .map(member -> new Address(network, member.key()))
        .orElseThrow(
            () ->
                OperatorError.no(
                    "No validator has the name "
                        + account
                        + ". 'adn validator list' shows the names. For your own account, give its key file."));
  }

  private static Committee fetchProvenCommittee(RemoteProofs proofs) {
    Committee founders = proofs.client().pair().committee();
    return proofs.isInheritingChainWithoutBlocks(ChainKind.ALPHA)
        ? founders
        : proofs
            .findLastCommitteeChange(proofs.fetchProvenHead(ChainKind.ALPHA))
            .map(CommitteeChange::next)
            .orElse(founders);
  }

  /** A stalled Delta must not hide the balance on Alpha. */
  private static boolean isCausedByCommitteeLag(
      OperatorError failure, Optional<RemoteProofs> trusted, ChainKind kind) {
    return failure.exitCode() == ExitCode.CANNOT_TELL
        && trusted.flatMap(proofs -> proofs.client().checkNotBehindOtherChain(kind)).isPresent();
  }

  /** Only block 1 certifies the balances that a chain has inherited. */
  private static boolean isInheritingChainWithoutBlocks(
      NodeHttpClient client, GenesisPair pair, ChainKind kind) {
    return pair.of(kind).header().inheritsAccounts()
        && client.get("/network/" + kind + "/height/latest", HeadJson.class).height() == 0;
  }
}
