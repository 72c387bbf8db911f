package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.access.InputFile;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.TransactionJson;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.founding.AccountsFile;
import org.alphadelta.founding.GenesisAccounts;
import org.alphadelta.founding.ShortPeriods;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.ParameterFiles;
import org.alphadelta.proposal.ProposalLookup;
import org.alphadelta.proposal.ProposedFiles;
import org.alphadelta.proposal.SourcePair;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal submit}: uploads the parameter files, and proposes an upgrade. */
@Command(
    name = "submit",
    description = "Submit an upgrade proposal. The node gets the parameter files first.",
    footer = "  adn proposal submit upgrade.terms --home node1 --params next")
final class ProposalSubmit extends ProposalRequest {
  @Parameters(paramLabel = "FILE", description = "Proposal file written by 'adn proposal draft'.")
  private Path file = Path.of("");

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description = "Directory that 'adn genesis create' wrote (default: the directory of FILE).")
  private Optional<Path> params = Optional.empty();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    ProposalTerms terms = InputFile.read(file, ProposalTerms.CODEC);
    TermsJson shown = TermsJson.of(terms);
    ProposalReview.droppedBalancesWarning(shown).ifPresent(this::printNote);
    Path directory =
        params.orElseGet(
            () -> Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("")));
    Map<Cid, Bytes> contents = new LinkedHashMap<>();
    for (Cid cid : List.of(terms.alphaParams(), terms.deltaParams())) {
      contents.put(cid, ParameterFiles.readContent(directory, cid));
    }
    NodeHttpClient admin = adminClient();
    ProposalLookup node = proposalLookup();
    GenesisParameters target = ParameterFiles.readByCid(directory, terms.alphaParams());
    ShortPeriods.findWarning(Optional.empty(), target.chain())
        .flatMap(any -> terms.alphaHeader().predecessor())
        .flatMap(node::findPair)
        .flatMap(
            pair ->
                SourcePair.fetchUnverified(node.node(), pair, OptionalLong.empty())
                    .findPeriodWarning(target))
        .ifPresent(warning -> confirmation.warnAndConfirm(shell(), warning));
    copyAccountsToHome(directory, contents.values());
    for (Map.Entry<Cid, Bytes> entry : contents.entrySet()) {
      admin.post("/v1/admin/parameters", "application/octet-stream", entry.getValue());
      printNote("uploaded parameter file " + entry.getKey());
    }
    Hash transaction =
        admin.postAndReturnId("/v1/admin/proposals", new ProposalRequestJson(terms.canonical()));
    printNote("submitted the proposal as transaction " + transaction);
    TransactionStatusJson status = awaitTransactionStatus(transaction);
    Optional<Hash> id = status.transaction().map(sent -> computeProposalId(terms, sent));
    Report report = new Report(id, transaction, status.height());
    ProposedFiles files = ProposedFiles.ofDirectory(directory);
    AccountCounts counts =
        files.createAccountCounter(Optional.of(node.node()), AccountCounts.BRIEF);
    ProposalReview review = ProposalReview.of(shown, OptionalLong.empty(), node, files, counts);
    String named = "proposal    " + id.map(Hash::hex).orElse("see 'adn proposal list'");
    print(review.appendToLines(List.of(named, report.line())), review.mergeIntoJson(report));
    return ExitCode.DONE;
  }

  /** The id covers the transaction's sequence number, which the node has chosen. */
  private static Hash computeProposalId(ProposalTerms terms, TransactionJson sent) {
    ChainIdJson chain = sent.chain();
    return terms.id(
        new ChainId(chain.network(), chain.generation(), chain.chain(), chain.genesisHash()),
        sent.sender().key(),
        sent.sequence());
  }

  /**
   * Copies the initial accounts of the proposed chains into the proposing node's directory. The
   * other validators fetch the accounts from this node, and cannot vote Yes without them.
   */
  private void copyAccountsToHome(Path directory, Collection<Bytes> files) {
    List<GenesisParameters> chains =
        files.stream()
            .flatMap(content -> GenesisParameters.CODEC.decode(content).toOptional().stream())
            .toList();
    Path folder = directory.resolve(AccountsFile.STATE);
    StateFiles own = new StateFiles(new FileDisk(), new HomeLayout(home()).state());
    for (AccountsRoot missing :
        new GenesisAccounts(chains, new StateFiles(new FileDisk(), folder), progress())
            .verifyAndCopy(Optional.of(own))) {
      if (!own.hasValidatedAccounts(missing)) {
        throw OperatorError.usage(
            folder
                + " does not contain "
                + missing
                + ". Copy the state directory that 'adn genesis create' wrote.");
      }
    }
  }
}
