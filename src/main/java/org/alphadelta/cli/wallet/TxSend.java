package org.alphadelta.cli.wallet;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.ledger.SignedTransaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn tx send}: checks and sends a transaction that was signed elsewhere. */
@Command(
    name = "send",
    description = {
      "Send a signed transaction from a file.",
      "Sending a file again is safe: it is paid once. Exits with 3, and sends nothing, if the "
          + "chain, the sequence number or the balance does not fit."
    },
    footer = "  adn tx send pay.tx" + Examples.NODE + " --wait")
final class TxSend extends ContextCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "File from 'adn tx sign', or - for standard input.")
  private Path file = Path.of("");

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final InclusionOption inclusion = new InclusionOption();

  TxSend(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    NodeHttpClient client = node.publicPort(context);
    SignedTransaction signed = SignedFile.read(file);
    progress().busy("Waiting for the node");
    Delivery delivery =
        new Delivery(RemoteChain.of(client, signed.transaction().chain().kind()), shell());
    TransactionReport report = delivery.follow(delivery.send(signed), inclusion);
    print(report.lines(), report.json());
    return ExitCode.DONE;
  }
}
