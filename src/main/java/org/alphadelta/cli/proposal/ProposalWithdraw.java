package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.proposal.ProvenProposal;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.storage.disk.StoreDamage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn proposal withdraw}: closes this validator's own upgrade proposal. */
@Command(
    name = "withdraw",
    description = "Withdraw this validator's own upgrade proposal before voting ends.",
    footer = "  adn proposal withdraw 5f0c93ab --home node1 " + "--yes")
final class ProposalWithdraw extends ProposalRequest {
  @Parameters(paramLabel = "ID", description = "Proposal id, or its first digits.")
  private HashPrefix id = HashPrefix.UNSET;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    NodeHttpClient admin = adminClient();
    Hash proposal = resolveProposalId(id);
    if (findValidatorChange(proposal).isPresent()) {
      throw OperatorError.usage(
          "Its proposer withdraws a validator change with 'adn proposal vote "
              + proposal.brief()
              + " no'.");
    }
    throwIfRefused(findRefusal(proposal));
    confirmation.warnAndConfirm(
        shell(), "Proposal " + proposal + " cannot be reopened once it is withdrawn.");
    return awaitIfAskedAndPrint(
        proposal, admin.postAndReturnId("/v1/admin/proposals/" + proposal + "/withdraw", Map.of()));
  }

  /**
   * A withdrawal needs only the admin port, so a failure of the public port or the home is ignored.
   */
  private Optional<Rejection> findRefusal(Hash proposal) {
    try {
      ProvenProposal proven = fetchProvenProposal(proposal);
      long next = proven.proof().height() + 1;
      return validatorNames()
          .ownKey(proven.source().members())
          .flatMap(own -> Governance.checkWithdrawal(proven.proposal(), own, next));
    } catch (OperatorError
        | ConfigException
        | IOException
        | UncheckedIOException
        | StoreDamage unread) {
      return Optional.empty();
    }
  }
}
