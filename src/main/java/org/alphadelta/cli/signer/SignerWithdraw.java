package org.alphadelta.cli.signer;

import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.Approvals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn signer withdraw}: takes back an unused approval, or dismisses a request. */
@Command(
    name = "withdraw",
    description =
        "Withdraw an unused approval of a remote signer, or dismiss a request. A dismissed request returns if the node asks again.",
    footer = "  adn signer withdraw ID --home signer1")
public final class SignerWithdraw extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  @Parameters(
      paramLabel = "ID",
      description = "Id of an approval or a request, from 'adn signer approvals'.")
  private String id = "";

  @Override
  protected int run() {
    try (Approvals approvals = new Approvals(directory.requireHome())) {
      return withdrawOrDismiss(approvals);
    }
  }

  private int withdrawOrDismiss(Approvals approvals) {
    Hash whole = SignerApprovals.parseId(id);
    Optional<Permission> request =
        approvals.findPending(whole).filter(any -> approvals.findApproved(whole).isEmpty());
    request.ifPresent(approvals::dismiss);
    Permission permission = request.orElseGet(() -> approvals.withdraw(whole));
    print(
        (request.isPresent() ? "dismissed " : "withdrawn ") + whole.hex(),
        SignerApprovals.Request.of(permission));
    return ExitCode.DONE;
  }
}
