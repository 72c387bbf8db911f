package org.alphadelta.cli.signer;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.Permission;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn signer dismiss}: drops a request that the signer's operator will not approve. */
@Command(
    name = "dismiss",
    description =
        "Drop a request from a remote signer's list. It returns if the node asks again. A Yes stays refused until you approve it, and the validator may vote No instead.",
    footer = "  adn signer dismiss ID --home signer1")
public final class SignerDismiss extends ContextCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  @Parameters(paramLabel = "ID", description = "Id of a request, from 'adn signer approvals'.")
  private String id = "";

  public SignerDismiss(CliContext context) {
    super(context);
  }

  @Override
  protected int run() {
    Approvals approvals = new Approvals(directory.existing());
    Permission permission = SignerApprovals.find(approvals, id);
    approvals.dismiss(permission);
    print("dismissed " + permission.id().hex(), SignerApprovals.Request.of(permission));
    return ExitCode.DONE;
  }
}
