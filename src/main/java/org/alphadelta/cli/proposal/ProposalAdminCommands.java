package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.api.json.RequestApi.VoteRequestJson;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.cli.genesis.AccountsFile;
import org.alphadelta.cli.genesis.GenesisAccounts;
import org.alphadelta.cli.genesis.ParameterFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.CastBallot;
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
    return List.of(new Submit(context), new Vote(context), new Withdraw(context));
  }

  /** Base class of the commands that ask the local node to sign a transaction. */
  @Command
  abstract static class AdminRequest extends AdnCommand {
    @Mixin private final SigningNodeOption signer = new SigningNodeOption();

    AdminRequest(CliContext context) {
      super(context.shell());
    }

    final NodeHttpClient admin() throws IOException {
      return signer.admin();
    }

    final StateFiles state() {
      return signer.state();
    }

    /** Prints the id of the transaction that the node has accepted. */
    final int printResult(Hash transaction) {
      print("transaction " + transaction.hex(), Map.of("transaction", transaction));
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

    Submit(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException {
      ProposalTerms terms = InputFile.read(file, ProposalTerms.CODEC);
      Path directory =
          params.orElseGet(
              () -> Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("")));
      Map<Cid, Bytes> contents = new LinkedHashMap<>();
      for (Cid cid : List.of(terms.alphaParams(), terms.deltaParams())) {
        contents.put(cid, ParameterFiles.content(directory, cid));
      }
      NodeHttpClient admin = admin();
      bringAccounts(directory, contents.values());
      for (Map.Entry<Cid, Bytes> entry : contents.entrySet()) {
        admin.post("/v1/admin/parameters", "application/octet-stream", entry.getValue());
        shell().say("uploaded parameter file " + entry.getKey());
      }
      return printResult(
          admin.submit("/v1/admin/proposals", new ProposalRequestJson(terms.canonical())));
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
        if (!state().has(chains.getFirst().network(), missing)) {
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
      name = "vote",
      description = {
        "Vote on an upgrade proposal. A Yes vote cannot be changed.",
        "You can switch between No and Abstain "
            + CastBallot.MAX_CHANGES
            + " times, and to Yes until voting ends."
      },
      footer =
          "  adn proposal vote "
              + "5f0c000000000000000000000000000000000000000000000000000000000000 yes --home "
              + "node1 --yes")
  static final class Vote extends AdminRequest {
    @Parameters(index = "0", paramLabel = "ID", description = "Proposal id, 64 hexadecimal digits.")
    private Hash id = Hash.of(new byte[Hash.LENGTH]);

    @Parameters(index = "1", paramLabel = "yes|no|abstain", description = "Your vote.")
    private Ballot ballot = Ballot.ABSTAIN;

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask for confirmation of a Yes vote.")
    private boolean confirmed;

    Vote(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException {
      NodeHttpClient admin = admin();
      shell()
          .confirm(
              "A Yes vote cannot be changed. If the proposal is approved, this validator "
                  + "leaves its current chain at the activation height.",
              confirmed || ballot != Ballot.YES);
      return printResult(admin.submit("/v1/admin/votes", new VoteRequestJson(id, ballot)));
    }
  }

  @Command(
      name = "withdraw",
      description = "Withdraw this validator's own upgrade proposal before voting ends.",
      footer =
          "  adn proposal withdraw "
              + "5f0c000000000000000000000000000000000000000000000000000000000000 --home node1 "
              + "--yes")
  static final class Withdraw extends AdminRequest {
    @Parameters(paramLabel = "ID", description = "Proposal id, 64 hexadecimal digits.")
    private Hash id = Hash.of(new byte[Hash.LENGTH]);

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask for confirmation.")
    private boolean confirmed;

    Withdraw(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException {
      NodeHttpClient admin = admin();
      shell().confirm("A withdrawn proposal cannot be reopened.", confirmed);
      return printResult(admin.submit("/v1/admin/proposals/" + id.hex() + "/withdraw", Map.of()));
    }
  }
}
