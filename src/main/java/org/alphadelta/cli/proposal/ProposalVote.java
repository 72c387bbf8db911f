package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.alphadelta.access.AdminAccess;
import org.alphadelta.access.HashPrefix;
import org.alphadelta.access.HomeFiles;
import org.alphadelta.access.OperatorErrors;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeVoteRequestJson;
import org.alphadelta.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.cli.validator.ValidatorText;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.CastBallot;
import org.alphadelta.governance.ChangeStatus;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.ProposalLookup;
import org.alphadelta.proposal.ProposedFiles;
import org.alphadelta.proposal.SentryAdvice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal vote}: votes on an upgrade or a validator change. */
@Command(
    name = "vote",
    description = {
      "Vote on a proposal of any kind. A Yes cannot be changed, so the command first shows what it agrees to.",
      "On a validator change, only governors vote, a No is final too, and the proposer's No withdraws it. --wait then waits until the change is effective on both chains.",
      "On an upgrade, you can switch between No and Abstain "
          + CastBallot.MAX_CHANGES
          + " times, and to Yes until voting ends."
    },
    footer = "  adn proposal vote 5f0c93ab yes --home " + "node1 --yes")
final class ProposalVote extends ProposalRequest {
  @Parameters(index = "0", paramLabel = "ID", description = "Proposal id, or its first digits.")
  private HashPrefix id = HashPrefix.UNSET;

  @Parameters(index = "1", paramLabel = "yes|no|abstain", description = "Your vote.")
  private Ballot ballot = Ballot.ABSTAIN;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Option(
      names = "--force",
      description =
          "Agree to a validator change even if the validators that this node has seen lately would not form a quorum. A chain without a quorum stalls.")
  private boolean force;

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    NodeHttpClient admin = adminClient();
    Hash proposal = resolveProposalId(id);
    Optional<ChangeDetailJson> change = findValidatorChange(proposal);
    return change.isPresent()
        ? confirmAndVoteOnChange(change.get())
        : confirmAndVoteOnUpgrade(admin, proposal);
  }

  private int confirmAndVoteOnChange(ChangeDetailJson before)
      throws IOException, ConfigException, InterruptedException {
    Hash change = before.change().changeId();
    if (ballot == Ballot.ABSTAIN) {
      throw OperatorError.usage("A validator change takes only yes or no.");
    }
    if (ballot == Ballot.YES && before.change().status().isApproved()) {
      printNote("The change is approved already, and needs no more votes.");
      print(
          ValidatorText.formatSummary(awaitChangeIncludedOrEffective(change, now -> true).change()),
          JsonShape.mergeWithNullDefaults(Report.class, Map.of("proposal_id", change)));
      return ExitCode.DONE;
    }
    if (ballot == Ballot.YES && before.tally().isPresent()) {
      ValidatorText.formatDetail(before)
          .forEach(line -> printNote(validatorNames().nameAddressesIn(line)));
      confirmation.warnAndConfirm(
          shell(),
          "A Yes cannot be taken back. It agrees to "
              + validatorNames().nameFullAddressesIn(before.change().summary())
              + ".");
    }
    return sendAndAwaitChangeVote(change);
  }

  private int sendAndAwaitChangeVote(Hash change)
      throws IOException, ConfigException, InterruptedException {
    SubmittedChangeJson sent =
        sendChangeRequest(
            "/changes/" + change + "/vote",
            Json.write(new ChangeVoteRequestJson(ballot, Optional.of(force))));
    if (sent.waitsFor().isPresent()) {
      Report waiting =
          new Report(Optional.of(change), Optional.empty(), Optional.empty(), sent.waitsFor());
      if (!shouldWait()) {
        print(waiting.line(), waiting);
        return ExitCode.DONE;
      }
      printNote(waiting.line());
    }
    Function<ChangeJson, Optional<Long>> counted =
        now ->
            now.votes().stream()
                .filter(vote -> vote.voter().equals(sent.sender()) && vote.ballot() == ballot)
                .map(vote -> vote.height())
                .findFirst();
    ChangeJson after =
        awaitChangeIncludedOrEffective(
                change, now -> counted.apply(now).isPresent() || now.status() != ChangeStatus.OPEN)
            .change();
    Optional<Long> height = counted.apply(after);
    print(
        ValidatorText.formatSummary(after),
        new Report(Optional.of(change), sent.transaction(), height, Optional.empty()));
    if (height.isEmpty() && after.status().isApproved() != (ballot == Ballot.YES)) {
      printNote(
          "The vote came too late and was not counted. The change is " + after.status() + ".");
      return ExitCode.NO;
    }
    return ExitCode.DONE;
  }

  private int confirmAndVoteOnUpgrade(NodeHttpClient admin, Hash proposal)
      throws IOException, ConfigException, InterruptedException {
    if (ballot == Ballot.YES) {
      printUpgradeReview(proposal);
      confirmation.warnAndConfirm(
          shell(),
          "A Yes vote cannot be changed. If proposal "
              + proposal
              + " is approved, this validator leaves its current chain at the activation height.");
    } else {
      tryLoadConfig().flatMap(SentryAdvice::findStayBehindWarning).ifPresent(this::printNote);
    }
    return sendAndPrintVote(admin, proposal, ballot);
  }

  /**
   * Returns empty if the configuration is invalid or unreadable, which must not keep a running node
   * from voting.
   */
  private Optional<NodeConfig> tryLoadConfig() {
    try {
      return Optional.of(HomeFiles.loadConfig(HomeFiles.requireHome(home()), context()));
    } catch (ConfigException | OperatorError invalid) {
      return Optional.empty();
    }
  }

  /** A vote needs only the admin port, so a failure of the public port is only a warning. */
  private void printUpgradeReview(Hash proposal) throws IOException {
    ProposalLookup node;
    TermsJson terms;
    try {
      node = proposalLookup();
      terms = node.fetchSubresource(proposal, "", ProposalJson.class).terms();
    } catch (OperatorError | ConfigException unread) {
      printNote(
          "warning: cannot tell whether this proposal drops all balances: "
              + OperatorErrors.of(unread).lines().getFirst());
      return;
    }
    ProposalReview.droppedBalancesWarning(terms).ifPresent(this::printNote);
    tryLoadConfig()
        .flatMap(
            config ->
                SentryAdvice.findYesVoteWarning(config, terms.targetNetwork(), context()::canRun))
        .ifPresent(this::printNote);
    progress().showActivity("Counting accounts");
    ProposedFiles files =
        node.parameterFileSources(
            proposal,
            Optional.empty(),
            Optional.of(home()).filter(path -> !AdminAccess.hasOnlyTokenAccess(path, shell())));
    boolean asks = !confirmation.isGiven() && shell().terminal().isPresent();
    AccountCounts counts =
        files.createAccountCounter(
            Optional.of(node.node()), asks ? AccountCounts.THOROUGH : AccountCounts.BRIEF);
    List<String> lines =
        ProposalReview.of(terms, OptionalLong.empty(), node, files, counts)
            .appendToLines(List.of());
    progress().erase();
    lines.forEach(line -> printNote(validatorNames().nameAddressesIn(line)));
  }
}
