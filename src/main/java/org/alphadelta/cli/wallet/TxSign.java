package org.alphadelta.cli.wallet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.wallet.PaymentOrder;
import org.alphadelta.operator.wallet.SignedFile;
import org.alphadelta.operator.wallet.TransactionReport;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn tx sign}: writes a signed transfer to a file, without a network connection. */
@Command(
    name = "sign",
    description = {
      "Sign a transfer offline and write it to a file for 'adn tx send'.",
      "Bring the genesis from 'adn genesis export', and the sender's next sequence number from "
          + "'adn account show'."
    },
    footer =
        "  adn tx sign pay.tx"
            + Examples.KEY
            + " --genesis genesis.pair --sequence 0"
            + Examples.TRANSFER)
final class TxSign extends AdnCommand {
  @Parameters(paramLabel = "FILE", description = "Output file. Must not exist.")
  private Path file = Path.of("");

  @Mixin private final KeyOption key = new KeyOption();

  @Option(
      names = "--genesis",
      required = true,
      paramLabel = "FILE",
      description = "Genesis file of the chains. The signature is valid on no others.")
  private Path genesis = Path.of("");

  @Option(
      names = "--sequence",
      required = true,
      paramLabel = "NUMBER",
      description = "The sender's next sequence number on the chain. Add 1 for each transfer.")
  private long sequence;

  @Mixin private final TransferOptions transfer = new TransferOptions();

  @Override
  protected int run() throws IOException, KeyFileException {
    Payload.TransferPublic terms = transfer.buildPayload(shell().random());
    GenesisPair pair = InputFile.readValidGenesis(genesis);
    PaymentOrder order = transfer.toPaymentOrder();
    order.requireNetwork(pair.id().chain(order.chain()), genesis);
    SignedTransaction signed = order.signOffline(pair, terms, sequence, key.read());
    SignedFile.write(file, signed);
    TransactionReport report = TransactionReport.of(signed.transaction(), Optional.empty());
    TransactionText shown = new TransactionText(report);
    print(shown.toTable(false), shown.toJson(false));
    if (order.maxFee().isEmpty()) {
      printNote(
          "note: the highest fee follows from the genesis. If a vote has changed the fees since, give --max-fee.");
    }
    printNote(
        "signed, but not sent. Send it with 'adn tx send "
            + ShellWord.quote(file)
            + " --node URL'.");
    return ExitCode.DONE;
  }
}
