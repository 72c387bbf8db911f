package org.alphadelta.cli.node;

import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.operator.recovery.SignerRecovery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn signer adopt}: lets a copy of a signing state take the place of its original. */
@Command(
    name = "adopt",
    description =
        "Declare a copied home or signer's directory the newest and only one, so that it signs again.",
    footer = "  adn signer adopt --home node1")
final class SignerAdopt extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() {
    record Report(boolean adopted) {}
    boolean adopted =
        SignerRecovery.adoptCopy(
            home.path(), warning -> confirmation.warnAndConfirm(shell(), warning));
    print(
        adopted
            ? "This copy is now the original. Delete all others."
            : "This is no copy, so nothing was changed.",
        new Report(adopted));
    return ExitCode.DONE;
  }
}
