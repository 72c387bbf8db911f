package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.TransactionJson;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.ShortPeriods;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeLink;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.cli.genesis.AccountCounts;
import org.alphadelta.cli.genesis.AccountsFile;
import org.alphadelta.cli.genesis.GenesisAccounts;
import org.alphadelta.cli.genesis.ParameterFiles;
import org.alphadelta.cli.genesis.SourcePair;
import org.alphadelta.cli.validator.ChangeSender;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The subcommands of {@code adn proposal} that send a transaction. Each asks the local node,
 * through its admin port, to sign the transaction.
 */
final class ProposalAdminCommands {
  private ProposalAdminCommands() {}

  static List<Object> all(CliContext context) {
    return List.of(new Submit(context), new ProposalVote(context), new Withdraw(context));
  }

  /** A transaction about a proposal. {@code height} is that of its block, if that is known. */
  record Report(Optional<Hash> proposalId, Hash transaction, Optional<Long> height) {
    String line() {
      return "transaction " + transaction + height.map(block -> " in block " + block).orElse("");
    }
  }

  /** Base class of the commands that ask the local node to sign a transaction. */
  @Command
  abstract static class AdminRequest extends ContextCommand {
    @Mixin private final SigningNodeOption signer = new SigningNodeOption();
    @Mixin private final InclusionOption inclusion = new InclusionOption();

    AdminRequest(CliContext context) {
      super(context);
    }

    final NodeHttpClient admin() throws IOException {
      return signer.admin();
    }

    final StateFiles state() {
      return signer.state();
    }

    final Path home() {
      return signer.home();
    }

    final ProposalLookup proposals() throws IOException, ConfigException {
      return new ProposalLookup(signer.publicPort(context));
    }

    final ChangeSender changeSender() throws IOException, ConfigException {
      return new ChangeSender(
          admin(), proposals().changes(), progress(), inclusion.isWanted(), inclusion::start);
    }

    /**
     * Returns the validator change with this id. An upgrade needs only the admin port, so a failure
     * of the public port is ignored.
     */
    final Optional<ChangeDetailJson> change(Hash id) throws IOException {
      try {
        return proposals().changes().find(id);
      } catch (OperatorError | ConfigException unread) {
        return Optional.empty();
      }
    }

    final Hash proposal(HashPrefix typed) throws IOException, ConfigException {
      Optional<Hash> whole = typed.whole();
      return whole.isPresent() ? whole.get() : proposals().id(typed);
    }

    /** Returns the node's view of a transaction that it has accepted. */
    final TransactionStatusJson status(Hash transaction)
        throws IOException, ConfigException, InterruptedException {
      progress().busy("Waiting for a block");
      NodeLink link = new NodeLink(() -> signer.publicPort(context));
      String path = "/network/alpha/transaction/" + transaction;
      return inclusion.await(
          transaction, () -> link.ask(node -> node.find(path, TransactionStatusJson.class)));
    }

    /** Prints the id of a transaction that the node has accepted. */
    final int printResult(Hash proposal, Hash transaction)
        throws IOException, ConfigException, InterruptedException {
      Report report =
          new Report(
              Optional.of(proposal),
              transaction,
              inclusion.isWanted() ? status(transaction).height() : Optional.empty());
      print(report.line(), report);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "submit",
      description =
          "Submit an upgrade proposal. Uploads the parameter files (from which the new "
              + "genesis blocks are generated) to the node, and then sends the proposal to the "
              + "chain.",
      footer = "  adn proposal submit upgrade.terms --home node1 --params next")
  static final class Submit extends AdminRequest {
    @Parameters(paramLabel = "FILE", description = "Proposal file written by 'adn proposal draft'.")
    private Path file = Path.of("");

    @Option(
        names = "--params",
        paramLabel = "DIR",
        description =
            "Directory with alpha.params and delta.params, from which the new genesis "
                + "blocks are generated. If the initial balances are stored separately, it must "
                + "also contain their 'state' directory (default: the directory of FILE).")
    private Optional<Path> params = Optional.empty();

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    Submit(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      ProposalTerms terms = InputFile.read(file, ProposalTerms.CODEC);
      TermsJson shown = TermsJson.of(terms);
      ProposalReview.warning(shown).ifPresent(shell()::say);
      Path directory =
          params.orElseGet(
              () -> Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("")));
      Map<Cid, Bytes> contents = new LinkedHashMap<>();
      for (Cid cid : List.of(terms.alphaParams(), terms.deltaParams())) {
        contents.put(cid, ParameterFiles.content(directory, cid));
      }
      NodeHttpClient admin = admin();
      ProposalLookup node = proposals();
      GenesisParameters target = ParameterFiles.parameters(directory, terms.alphaParams());
      ShortPeriods.warning(Optional.empty(), target.chain())
          .flatMap(any -> terms.alphaHeader().predecessor())
          .flatMap(node::pair)
          .flatMap(
              pair -> SourcePair.at(node.node(), pair, OptionalLong.empty()).shortPeriods(target))
          .ifPresent(warning -> confirmation.require(shell(), warning));
      bringAccounts(directory, contents.values());
      for (Map.Entry<Cid, Bytes> entry : contents.entrySet()) {
        admin.post("/v1/admin/parameters", "application/octet-stream", entry.getValue());
        shell().say("uploaded parameter file " + entry.getKey());
      }
      Hash transaction =
          admin.submit("/v1/admin/proposals", new ProposalRequestJson(terms.canonical()));
      shell().say("submitted the proposal as transaction " + transaction);
      TransactionStatusJson status = status(transaction);
      Optional<Hash> id = status.transaction().map(sent -> id(terms, sent));
      Report report = new Report(id, transaction, status.height());
      ProposedFiles files = ProposedFiles.in(directory);
      AccountCounts counts = files.counts(Optional.of(node.node()), AccountCounts.BRIEF);
      ProposalReview review = ProposalReview.of(shown, OptionalLong.empty(), node, files, counts);
      String named = "proposal    " + id.map(Hash::hex).orElse("see 'adn proposal list'");
      print(review.after(List.of(named, report.line())), review.in(report));
      return ExitCode.DONE;
    }

    /** The id covers the transaction's sequence number, which the node has chosen. */
    private static Hash id(ProposalTerms terms, TransactionJson sent) {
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
    private void bringAccounts(Path directory, Collection<Bytes> files) {
      List<GenesisParameters> chains =
          files.stream()
              .flatMap(content -> GenesisParameters.CODEC.decode(content).toOptional().stream())
              .toList();
      Path folder = directory.resolve(AccountsFile.STATE);
      for (AccountsRoot missing :
          new GenesisAccounts(chains, new StateFiles(new FileDisk(), folder), shell())
              .check(Optional.of(state()))) {
        if (!state().has(missing)) {
          throw OperatorError.usage(
              folder
                  + " does not contain "
                  + missing
                  + ". Copy the state directory that 'adn genesis create' wrote.");
        }
      }
    }
  }

  @Command(
      name = "withdraw",
      description = "Withdraw this validator's own upgrade proposal before voting ends.",
      footer = "  adn proposal withdraw 5f0c93ab --home node1 " + "--yes")
  static final class Withdraw extends AdminRequest {
    @Parameters(paramLabel = "ID", description = "Proposal id, or its first digits.")
    private HashPrefix id = HashPrefix.UNSET;

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    Withdraw(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      NodeHttpClient admin = admin();
      Hash proposal = proposal(id);
      if (change(proposal).isPresent()) {
        throw OperatorError.usage(
            "Its proposer withdraws a validator change with 'adn proposal vote "
                + proposal.brief()
                + " no'.");
      }
      confirmation.require(
          shell(), "Proposal " + proposal + " cannot be reopened once it is withdrawn.");
      return printResult(
          proposal, admin.submit("/v1/admin/proposals/" + proposal + "/withdraw", Map.of()));
    }
  }
}
