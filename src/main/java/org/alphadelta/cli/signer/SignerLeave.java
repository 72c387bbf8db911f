package org.alphadelta.cli.signer;

import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.signer.SignerCreation;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn signer leave}: forgets one of several signers, or all but this one. */
@Command(
    name = "leave",
    description =
        "Forget a signer that is gone for good. No rotation then waits for it. Without a name, move the state from etcd into the files of this stopped signer, which ends the signing of all others.",
    footer = "  adn signer leave s2 --home signer1")
public final class SignerLeave extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "The signer that leaves (default: all others).")
  private Optional<String> name = Optional.empty();

  @Override
  protected int run() {
    SignerHome home = directory.requireHome();
    if (!home.isShared()) {
      throw OperatorError.usage(
          home.root() + " is its validator's only signer, so none can leave.");
    }
    record Report(Optional<String> removed) {}
    if (name.isEmpty()) {
      confirmation.warnAndConfirm(shell(), SignerCreation.LEAVE_WARNING);
      new StateSharing(home).moveToFiles(shell().random());
      print(
          "The signing state is now in "
              + home.root()
              + ". Wipe all other signers, and only then delete etcd.",
          new Report(name));
    } else if (new StateSharing(home).forgetSigner(name.get())) {
      print(SignerCreation.formatRevocationAdvice(name.get()), new Report(name));
    } else {
      throw OperatorError.no(
          "No signer is named '" + name.get() + "'. 'adn signer status' lists the signers.");
    }
    return ExitCode.DONE;
  }
}
