package org.alphadelta.cli.signer;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.Permission;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn signer withdraw}: takes back an approval that the signer has not used. */
@Command(
    name = "withdraw",
    description = "Withdraw an approval that a remote signer has not used yet.",
    footer = "  adn signer withdraw ID --home signer1")
public final class SignerWithdraw extends ContextCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  @Parameters(paramLabel = "ID", description = "Id of an approval, from 'adn signer approvals'.")
  private String id = "";

  public SignerWithdraw(CliContext context) {
    super(context);
  }

  @Override
  protected int run() {
    Permission permission = new Approvals(directory.existing()).withdraw(SignerApprovals.id(id));
    print("withdrawn " + permission.id().hex(), SignerApprovals.Request.of(permission));
    return ExitCode.DONE;
  }
}
