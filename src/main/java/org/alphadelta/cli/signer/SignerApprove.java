package org.alphadelta.cli.signer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.InputFile;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.Permission;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn signer approve}: allows a remote signer to sign one thing. */
@Command(
    name = "approve",
    description =
        "Allow a remote signer to sign a request, or to sign on the chains of a genesis. Safe to use while the signer is running.",
    footer = {
      "  adn signer approve ID --home signer1",
      "  adn signer approve --genesis genesis.pair --home signer1"
    })
public final class SignerApprove extends ContextCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "Id of a request, from 'adn signer approvals'.")
  private Optional<String> id = Optional.empty();

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description = "Approve attesting this genesis, and signing blocks on its two chains.")
  private Optional<Path> genesis = Optional.empty();

  @Option(
      names = "--above-height",
      paramLabel = "N",
      description =
          "Sign only above this height. Needed for a chain on which the key may have signed before; 0 says that it has not.")
  private Optional<Long> aboveHeight = Optional.empty();

  public SignerApprove(CliContext context) {
    super(context);
  }

  @Override
  protected boolean showsNames() {
    return false;
  }

  @Override
  protected int run() throws IOException {
    if (id.isPresent() == genesis.isPresent()) {
      throw OperatorError.usage("Give either the ID of a request or --genesis FILE.");
    }
    if (aboveHeight.filter(height -> height < 0).isPresent()) {
      throw OperatorError.usage("--above-height must not be negative.");
    }
    Approvals approvals = new Approvals(directory.home());
    Permission permission =
        id.isPresent()
            ? SignerApprovals.find(approvals, id.get())
            : ofGenesis(approvals, genesis.orElseThrow());
    approvals.check(permission, aboveHeight);
    confirmation.require(shell(), "You are approving: " + permission.sentence());
    approvals.approve(permission, aboveHeight);
    print("approved " + permission.id().hex(), SignerApprovals.Request.of(permission));
    return ExitCode.DONE;
  }

  private static Permission ofGenesis(Approvals approvals, Path file) throws IOException {
    GenesisPairId pair = InputFile.read(file, GenesisPair.CODEC).id();
    if (!approvals.serves(pair.network())) {
      throw OperatorError.no(
          file
              + " is a genesis of "
              + pair.network()
              + ", but the signer was created for another network. Check the file.");
    }
    return Permission.genesis(pair);
  }
}
