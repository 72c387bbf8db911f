package org.alphadelta.cli.wallet;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.wallet.AttemptNote;
import org.alphadelta.operator.wallet.Payer;
import org.alphadelta.operator.wallet.SignedFile;
import org.alphadelta.operator.wallet.TransactionLookup;
import org.alphadelta.operator.wallet.TransactionReport;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn tx send}: checks and sends a transaction that was signed elsewhere. */
@Command(
    name = "send",
    description = {
      "Send a signed transaction from a file.",
      "Sending a file again is safe: it is paid once. Exits with 3, and sends nothing, if the transaction can no longer count, or its sequence number or the balance does not fit."
    },
    footer = "  adn tx send pay.tx" + Examples.NODE + " --wait")
@ShowsAddresses // The payee is shown in full, and not by a name that the node claims.
final class TxSend extends AdnCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "File from 'adn tx sign', or - for standard input.")
  private Path file = Path.of("");

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final SendOptions sending = new SendOptions();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    SignedTransaction signed = SignedFile.read(file);
    progress().showActivity("Waiting for the node");
    ProvenChains chains = sending.connect(node, context());
    TransactionReport report = sendUnlessAlreadyIncluded(chains, signed);
    TransactionText shown = new TransactionText(report);
    print(shown.toTable(chains.hasPinFile()), shown.toJson(chains.hasPinFile()));
    return report.exitCode();
  }

  private TransactionReport sendUnlessAlreadyIncluded(ProvenChains chains, SignedTransaction signed)
      throws InterruptedException {
    Transaction transaction = signed.transaction();
    TransactionLookup lookup = new TransactionLookup(chains);
    try {
      lookup.requireSameOrSuccessorChain(transaction.chain());
    } catch (OperatorError failure) {
      throw failure.toInconclusive();
    }
    if (!sending.wantsProof()) {
      TransactionReport known = lookup.lookUp(transaction, true).report();
      if (known.status().flatMap(TransactionReport.Status::height).isPresent()) {
        printNote("note: this transaction was sent before. It is paid at most once.");
        return known;
      }
    }
    Payer payer = new Payer.Local(chains, transaction.sender(), same -> signed);
    return sending
        .createPaymentChecks(chains, payer, AttemptNote.none(), shell())
        .sendUnlessOutcomeKnown(transaction);
  }
}
