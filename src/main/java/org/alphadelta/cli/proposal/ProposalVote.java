package org.alphadelta.cli.proposal;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.validator.ValidatorText;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.Consequences;
import org.alphadelta.node.api.json.GovernanceApi.BallotJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.RequestApi.RecordedVoteJson;
import org.alphadelta.node.api.json.RequestApi.VoteRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeVoteRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.home.PreflightResult;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.operator.proposal.ProposedFiles;
import org.alphadelta.operator.proposal.ProvenProposal;
import org.alphadelta.operator.proposal.SentryAdvice;
import org.alphadelta.operator.proposal.VoteWait;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.disk.StoreDamage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code adn proposal vote}: votes on an upgrade or a validator change. */
@Command(
    name = "vote",
    description = {
      "Vote on a proposal of any kind. A Yes cannot be changed, so the command first shows what it agrees to.",
      "It waits until a block has counted the vote, unless a remote signer's operator must first approve it. Exits with 3 if voting has ended without the vote, and with 4 if the vote may still count.",
      "Before a Yes on an upgrade, it rebuilds the new genesis and runs the checks of 'adn upgrade preflight'. Exits with 3 if the genesis differs, 4 if it cannot be rebuilt yet, or 30 if a check fails.",
      "On a validator change, only governors vote, a No is final too, and the proposer's No withdraws it. --wait then waits until the change is effective on both chains.",
      "On an upgrade, you can switch between No and Abstain "
          + CastBallot.MAX_CHANGES
          + " times, and to Yes until voting ends."
    },
    footer = "  adn proposal vote 5f0c93ab yes --home " + "node1 --yes")
final class ProposalVote extends ProposalRequest {
  /** A node fetches the parameter files of a new proposal from its peers in a few seconds. */
  private static final int FILES_PATIENCE_SECONDS = 10;

  @Parameters(index = "0", paramLabel = "ID", description = "Proposal id, or its first digits.")
  private HashPrefix id = HashPrefix.UNSET;

  @Parameters(index = "1", paramLabel = "yes|no|abstain", description = "Your vote.")
  private Ballot ballot = Ballot.ABSTAIN;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Option(
      names = "--force",
      description =
          "Agree to a validator change even if the validators that this node has seen lately would not form a quorum. A chain without a quorum stalls. On an upgrade, skip the preflight, and vote Yes even if the genesis cannot be verified.")
  private boolean force;

  /** What the checks before a Yes on an upgrade have found. */
  private sealed interface Review {}

  /** A Yes would agree to this. */
  private record Agreement(String what) implements Review {}

  /** Voting is proven to be over. A node that lags behind the proof would still sign a Yes. */
  private record Closed(Rejection why) implements Review {}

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
          ValidatorText.formatSummary(
              awaitChangeIncludedOrEffective(change).change(), HeightForecast.NONE),
          JsonShape.mergeWithNullDefaults(Report.class, Map.of("proposal_id", change)));
      return ExitCode.DONE;
    }
    if (ballot == Ballot.YES && before.change().status() != ChangeStatus.OPEN) {
      return printChangeVote(before, validatorNames()::isOwn, Optional.empty());
    }
    if (ballot == Ballot.YES) {
      printNamedNotes(ValidatorText.formatDetail(before, fetchForecast(before.height())));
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
      if (sent.needsApproval().orElse(false) && !shouldWait()) {
        print(waiting.line(), waiting);
        return ExitCode.DONE;
      }
      printNote(waiting.line());
    }
    Predicate<PublicKey> voter = sent.sender().key()::equals;
    ChangeDetailJson detail =
        awaitChangeIncludedOrEffective(
            change,
            now -> findCountedHeight(now, voter).isPresent() || now.status() != ChangeStatus.OPEN,
            VoteWait.describeUncounted(change, ballot, true));
    return printChangeVote(detail, voter, sent.transaction());
  }

  private Optional<Long> findCountedHeight(ChangeJson change, Predicate<PublicKey> voter) {
    return change.votes().stream()
        .filter(vote -> voter.test(vote.voter().key()) && vote.ballot() == ballot)
        .map(vote -> vote.height())
        .findFirst();
  }

  private int printChangeVote(
      ChangeDetailJson detail, Predicate<PublicKey> voter, Optional<Hash> transaction)
      throws IOException, ConfigException {
    ChangeJson after = detail.change();
    Optional<Long> height = findCountedHeight(after, voter);
    print(
        ValidatorText.formatSummary(after, fetchForecast(detail.height())),
        new Report(Optional.of(after.changeId()), transaction, height, Optional.empty()));
    if (height.isEmpty() && after.status().isApproved() != (ballot == Ballot.YES)) {
      printNote(
          "The vote came too late and was not counted. The change is " + after.status() + ".");
      return ExitCode.NO;
    }
    return ExitCode.DONE;
  }

  private int confirmAndVoteOnUpgrade(NodeHttpClient admin, Hash proposal)
      throws IOException, ConfigException, InterruptedException {
    VoteWait wait =
        new VoteWait(
            NodeLink.dialLater(this::publicClient, OperatorErrors::of),
            proposal,
            ballot,
            ProposalRequest::throwIfDroppedOrAfterSplit);
    if (ballot != Ballot.YES) {
      tryLoadConfig().flatMap(SentryAdvice::findStayBehindWarning).ifPresent(this::printNote);
    } else {
      switch (checkAndReview(admin, proposal)) {
        case Agreement(String what) ->
            confirmation.warnAndConfirm(shell(), "A Yes vote cannot be changed. " + what);
        case Closed(Rejection why) -> {
          return printCounted(
              proposal,
              wait.findCounted(validatorNames()::isOwn)
                  .orElseThrow(() -> OperatorError.no("Sent no vote. " + why.sentence())));
        }
      }
    }
    RecordedVoteJson sent;
    try {
      sent =
          admin.post(
              "/v1/admin/votes",
              "application/json",
              Json.write(new VoteRequestJson(proposal, ballot)),
              RecordedVoteJson.class);
    } catch (OperatorError refused) {
      return printCounted(proposal, wait.findCountedAtEnd(refused, validatorNames()::isOwn));
    }
    Report waiting =
        new Report(Optional.of(proposal), sent.id(), Optional.empty(), sent.waitsFor());
    if (sent.needsApproval().orElse(false) && !shouldWait()) {
      print(waiting.line(), waiting);
      return ExitCode.DONE;
    }
    sent.waitsFor().ifPresent(any -> printNote(waiting.line()));
    progress().showActivity("Waiting for a block");
    BallotJson counted = wait.awaitCounted(sent, startDeadline());
    printCounted(proposal, counted);
    printNote(
        "Your vote is "
            + ballot
            + (ballot == Ballot.YES
                ? ". If the proposal is approved, this validator leaves the old chains."
                : ". If the proposal is approved, this validator stays on the old chains, unless it votes yes before voting ends."));
    return ExitCode.DONE;
  }

  private int printCounted(Hash proposal, BallotJson counted) {
    Report report =
        new Report(Optional.of(proposal), counted.transaction(), Optional.of(counted.height()));
    print(report.line(), report);
    return ExitCode.DONE;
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

  /** Prints the checks and the review of an upgrade. */
  private Review checkAndReview(NodeHttpClient admin, Hash id)
      throws IOException, InterruptedException {
    try {
      return verifyAndReview(id);
    } catch (OperatorError
        | ConfigException
        | IOException
        | UncheckedIOException
        | StoreDamage failure) {
      OperatorError error = OperatorErrors.of(failure);
      if (force || hasJournaledYes(admin, id)) {
        printNote("warning: " + error.lines().getFirst());
        return new Agreement(reviewUnverified(id));
      }
      boolean isFinal = error.exitCode() == ExitCode.NO;
      throw new OperatorError(
          error.exitCode(),
          "Sent no vote. "
              + error.lines().getFirst()
              + (isFinal
                  ? " Do not vote Yes before you know why."
                  : " Repeat the command when that is resolved, or add --force to vote anyway."));
    }
  }

  /** A check that fails now cannot take an earlier Yes back, so it must not refuse the repeat. */
  private boolean hasJournaledYes(NodeHttpClient admin, Hash id) throws IOException {
    try {
      Optional<String> own =
          admin.get("/v1/admin/status", StatusJson.class).validator().map(key -> key.key().hex());
      String path =
          "/v1/journal/events?type=vote-cast,yes-dismissed&limit=1&fields=true&subject=" + id;
      JsonNode last = publicClient().get(path).at("/events/0/fields");
      return last.path("ballot").asString("").equals(Ballot.YES.label())
          && own.equals(Optional.of(last.path("voter").asString("")));
    } catch (OperatorError | ConfigException unread) {
      return false;
    }
  }

  private Review verifyAndReview(Hash id)
      throws IOException, ConfigException, InterruptedException {
    ProposalLookup lookup = proposalLookup();
    progress().showActivity("Verifying");
    ProvenProposal proven = fetchProvenProposal(id);
    Proposal proposal = proven.proposal();
    Optional<Rejection> closed = Governance.checkVotingOpen(proposal, proven.proof().height() + 1);
    if (closed.isPresent()) {
      progress().erase();
      return new Closed(closed.get());
    }
    TermsJson terms = TermsJson.of(proposal.terms());
    ProposedFiles files = lookup.parameterFileSources(id, Optional.empty(), readableHome());
    GenesisPair rebuilt = awaitFilesAndRebuild(proven, files);
    progress().erase();
    ProposalReview.droppedBalancesWarning(terms).ifPresent(this::printNote);
    printNote(proven.describeVerification());
    if (!force) {
      runPreflight(proposal);
    }
    return new Agreement(
        printReview(
            lookup,
            ProposalJson.of(proposal),
            files,
            counts -> ProposalReview.of(terms, proven.source(), rebuilt, counts)));
  }

  /** A vote needs only the admin port, so {@code --force} works without the public one. */
  private String reviewUnverified(Hash id) throws IOException {
    try {
      ProposalLookup lookup = proposalLookup();
      ProposalJson proposal = lookup.fetchSubresource(id, "", ProposalJson.class);
      ProposedFiles files = lookup.parameterFileSources(id, Optional.empty(), readableHome());
      ProposalReview.droppedBalancesWarning(proposal.terms()).ifPresent(this::printNote);
      return printReview(
          lookup,
          proposal,
          files,
          counts ->
              ProposalReview.of(proposal.terms(), OptionalLong.empty(), lookup, files, counts));
    } catch (OperatorError | ConfigException unread) {
      return "Proposal "
          + id
          + " cannot be shown, and may drop all balances. If it is approved, this validator leaves its current chains.";
    }
  }

  private GenesisPair awaitFilesAndRebuild(ProvenProposal proven, ProposedFiles files)
      throws IOException, InterruptedException {
    ProposalTerms terms = proven.proposal().terms();
    Deadline deadline = new Deadline(force ? 0 : FILES_PATIENCE_SECONDS);
    do {
      try {
        return proven.rebuildGenesis(
            files.readParameters(ChainKind.ALPHA, terms.alphaParams()),
            files.readParameters(ChainKind.DELTA, terms.deltaParams()));
      } catch (OperatorError error) {
        if (error.exitCode() != ExitCode.CANNOT_TELL) {
          throw error;
        }
      }
    } while (deadline.awaitNextPoll());
    throw OperatorError.cannotTell(
        "parameters-missing: the node has not yet fetched the proposal's parameter files from its peers or IPFS gateways.");
  }

  /** Only a failure counts. A check that cannot run yet must not cost a validator its vote. */
  private void runPreflight(Proposal proposal)
      throws IOException, ConfigException, InterruptedException {
    if (readableHome().isEmpty()) {
      printNote(
          "warning: this user cannot read the home, so the machine was not checked. Its owner should run 'adn upgrade preflight "
              + proposal.id().brief()
              + "'.");
      return;
    }
    progress().showActivity("Checking this machine");
    PreflightResult result = context().preflight().run(context(), home(), proposal);
    progress().erase();
    Table table = new Table();
    result.checks().forEach(one -> table.row(one.answer().label(), one.name(), one.detail()));
    table.lines().forEach(this::printNote);
    List<String> failed = Json.mapList(result.checksThat(Answer.FAILS), Check::name);
    if (!failed.isEmpty()) {
      throw new OperatorError(
          ExitCode.PREFLIGHT_FAILS,
          "This machine could not carry out the upgrade; see the failed checks above: "
              + String.join(", ", failed)
              + ".");
    }
  }

  private String printReview(
      ProposalLookup lookup,
      ProposalJson proposal,
      ProposedFiles files,
      Function<AccountCounts, ProposalReview> compare) {
    progress().showActivity("Counting accounts");
    Optional<TallyJson> tally =
        lookup.findSubresource(proposal.proposalId(), "/tally", TallyJson.class);
    HeightForecast forecast =
        tally.map(now -> lookup.fetchForecast(now.height())).orElse(HeightForecast.NONE);
    ProposalReview review =
        compare
            .apply(
                files.createAccountCounter(
                    Optional.of(lookup.node()), countingPatience(confirmation)))
            .withRivals(tally.map(TallyJson::rivals).orElse(List.of()));
    progress().erase();
    TermsJson terms = proposal.terms();
    printNamedNotes(
        review.formatForPrompt(
            ProposalText.tabulateTerms(terms, forecast)
                .row(
                    "voting ends",
                    "at Alpha height " + forecast.format(proposal.votingEndsHeight()))
                .lines(),
            validatorNames()::isOwn));
    return lenientFormat(
        "If proposal %s is approved, this validator leaves its current chains at height %s%s.",
        proposal.proposalId(),
        forecast.format(terms.activationHeight()),
        Consequences.isFinal(terms) ? ", for a mainnet that can never be upgraded" : "");
  }
}
