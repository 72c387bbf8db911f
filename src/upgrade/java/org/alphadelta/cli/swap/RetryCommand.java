package org.alphadelta.cli.swap;

import java.io.IOException;
import java.util.Map;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.operator.access.AdminAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn upgrade retry}: asks the node to retry a blocked upgrade immediately. */
@Command(
    name = "retry",
    description =
        "Retry an upgrade that is blocked because one of its steps failed on this node. "
            + "The node also retries automatically, with a backoff of up to one minute.",
    footer = "  adn upgrade retry --home node1")
final class RetryCommand extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Override
  protected int run() throws IOException {
    Hash proposal =
        AdminAccess.adminClient(home.path(), shell())
            .postAndReturnId("/v1/admin/upgrades/retry", Map.of());
    print(
        "Retrying the upgrade of proposal "
            + proposal
            + ". Run 'adn upgrade status' to see the result.",
        Map.of("proposal_id", proposal));
    return ExitCode.DONE;
  }
}
