package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.client.Watch;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.governance.ProposalStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal tally}: prints the count of an upgrade's votes, or the votes themselves. */
@Command(
    name = "tally",
    description =
        "Show the vote count, the approval rules, rival proposals, and how many faulty validators each chain would tolerate after the upgrade.",
    footer = {
      "  adn proposal tally 5f0c93ab --home node1",
      "  adn proposal tally 5f0c93ab --home node1 --votes",
      "  adn proposal tally 5f0c93ab --home node1 --watch"
    })
final class ProposalTally extends AdnCommand {
  @Parameters(paramLabel = "ID", description = "Proposal id, or its first digits.")
  private HashPrefix id = HashPrefix.UNSET;

  @Mixin private final NodeOption node = new NodeOption();

  @Option(names = "--votes", description = "List each validator's vote and readiness instead.")
  private boolean listsVotes;

  @Option(
      names = "--watch",
      description = "Print the count whenever it changes, until the proposal is decided.")
  private boolean watches;

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    if (listsVotes && watches) {
      throw OperatorError.usage("Give --votes or --watch, not both.");
    }
    ProposalLookup proposals = new ProposalLookup(node.publicClient(context()));
    Hash proposal = proposals.resolveId(id);
    if (watches) {
      watchTally(proposals, proposal);
    } else if (listsVotes) {
      VotesJson json = proposals.fetchSubresource(proposal, "/votes", VotesJson.class);
      print(ProposalText.formatVotes(json, validatorNames()), json);
    } else {
      TallyJson json = proposals.fetchSubresource(proposal, "/tally", TallyJson.class);
      printTally(proposals, json);
    }
    return ExitCode.DONE;
  }

  private void printTally(ProposalLookup proposals, TallyJson tally) {
    print(
        ProposalText.formatTally(
            tally, proposals.fetchRivals(tally), proposals.fetchForecast(tally.height())),
        tally);
  }

  private void watchTally(ProposalLookup proposals, Hash proposal)
      throws IOException, InterruptedException {

    AtomicBoolean isStored = new AtomicBoolean();
    Watch.pollAndPrintChanges(
        tally -> tally.filter(json -> json.status() == ProposalStatus.OPEN).isEmpty(),
        () -> proposals.findSubresource(proposal, "/tally", TallyJson.class),
        tally -> tally.map(ProposalTally::watchedFields).orElse(List.of()),
        tally -> {
          tally.ifPresent(json -> printTally(proposals, json));
          isStored.set(tally.isPresent());
        });
    if (!isStored.get()) {
      UpgradeCertificateJson done =
          proposals
              .findUpgradeCertificate(proposal)
              .orElseThrow(() -> proposals.missingProposalError(proposal));
      print(
          ProposalLookup.describeActivation(done),
          JsonShape.mergeWithNullDefaults(
              TallyJson.class,
              Map.of(
                  "proposal_id",
                  proposal,
                  "status",
                  ProposalStatus.APPROVED,
                  "activation_height",
                  done.activationHeight())));
    }
  }

  /** Returns the parts of a tally that do not change with every block. */
  private static List<Object> watchedFields(TallyJson tally) {
    return List.of(
        tally.status(),
        tally.governors(),
        tally.publics(),
        tally.committed(),
        tally.divergent(),
        Json.mapList(
            tally.rivals().orElse(List.of()), one -> List.of(one.proposalId(), one.wouldWin())));
  }
}
