package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.proposal.ProposalSource;
import org.alphadelta.operator.proposal.UpgradeDraft;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Base class of the commands that submit an upgrade proposal. */
@Command
public abstract class SubmittingCommand extends ProposalRequest {
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  /** Prints the review of a draft to stderr, and returns it. */
  protected final ProposalReview printReview(UpgradeDraft draft, ProposalSource source) {
    ProposalReview.droppedBalancesWarning(TermsJson.of(draft.terms())).ifPresent(this::printNote);
    progress().showActivity("Counting accounts");
    ProposalReview review = ProposalReview.ofDraft(draft, source, countingPatience(confirmation));
    progress().erase();
    printNamedNotes(
        review.formatForPrompt(
            ProposalText.formatDraft(draft.terms(), source), validatorNames()::isOwn));
    source
        .forecast()
        .formatEarliest(
            draft.terms().activationHeight(), source.parameters().minBlockIntervalMillis())
        .ifPresent(date -> printNote("note: under traffic, it can activate as early as " + date));
    return review;
  }

  /** Shows the review, asks, gives the node the files, and submits the proposal. */
  protected final int reviewAndSubmit(UpgradeDraft draft, ProposalSource source)
      throws IOException, ConfigException, InterruptedException {
    NodeHttpClient admin = adminClient();
    throwIfRefused(source.checkProposer(key -> validatorNames().isOwn(key)));
    ProposalReview review = printReview(draft, source);
    confirmation.warnAndConfirm(
        shell(),
        source
                .chains()
                .findPeriodWarning(draft.target().alpha().parameters())
                .map(warning -> warning + " ")
                .orElse("")
            + "The terms cannot be changed once they are submitted. To correct them, you must withdraw the proposal, and wait "
            + Parameter.RESUBMISSION_PAUSE.format(source.parameters())
            + ".");
    // The other validators fetch the accounts from this node, and cannot vote Yes without them.
    draft.copyAccounts(new HomeLayout(home()).state(), progress());
    for (ChainKind kind : ChainKind.values()) {
      GenesisParameters file = draft.target().of(kind).parameters();
      admin.post("/v1/admin/parameters", "application/octet-stream", file.canonical());
    }
    Hash transaction = postProposal(admin, draft.terms());
    printNote("submitted the proposal as transaction " + transaction);
    TransactionStatusJson status = awaitTransactionStatus(transaction);
    Optional<Hash> id = status.transaction().map(sent -> computeProposalId(draft.terms(), sent));
    Report report = new Report(id, transaction, status.height());
    print(
        List.of(
            "proposal    " + id.map(Hash::hex).orElse("see 'adn proposal list'"),
            report.line(),
            "Proposing is not voting. Every validator, this one too, now runs: adn proposal vote "
                + id.map(Hash::brief).orElse("ID")
                + " yes|no"),
        review.mergeIntoJson(report, validatorNames()::isOwn));
    return ExitCode.DONE;
  }

  /** Sends the terms to the node, and returns the id of their transaction. */
  protected Hash postProposal(NodeHttpClient admin, ProposalTerms terms) {
    return admin.postAndReturnId("/v1/admin/proposals", new ProposalRequestJson(terms.canonical()));
  }

  /** The id covers the transaction's sequence number, which the node has chosen. */
  private static Hash computeProposalId(ProposalTerms terms, TransactionJson sent) {
    ChainIdJson chain = sent.chain();
    return terms.id(
        new ChainId(chain.network(), chain.generation(), chain.chain(), chain.genesisHash()),
        sent.sender().key(),
        sent.sequence());
  }
}
