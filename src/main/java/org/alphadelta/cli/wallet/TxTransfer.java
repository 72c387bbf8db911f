package org.alphadelta.cli.wallet;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.wallet.AttemptNote;
import org.alphadelta.operator.wallet.NoteFolders;
import org.alphadelta.operator.wallet.Payer;
import org.alphadelta.operator.wallet.Payment;
import org.alphadelta.operator.wallet.PaymentChecks;
import org.alphadelta.operator.wallet.PaymentOrder;
import org.alphadelta.operator.wallet.TransactionReport;
import org.alphadelta.operator.wallet.ValidatorPayers;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn tx transfer}: signs a transfer with a key file, or has a validator sign it. */
@Command(
    name = "transfer",
    description = {
      "Transfer credits from the account of a key file, or from a validator's account.",
      "With --key, any node will do. Without it, the running node in --home signs with its "
          + "validator key. The sender also pays the chain's fee, which is printed. It signs a limit for that fee.",
      "Each run is a new payment, unless it repeats an --idempotency-key, or an equal command has ended without a result. It then finishes that payment."
    },
    footer = {
      "  adn tx transfer --home node1" + Examples.TRANSFER + " --wait",
      "  adn tx transfer" + Examples.KEY + Examples.NODE + Examples.TRANSFER + " --wait"
    })
@ShowsAddresses // The payee is shown in full, and not by a name that the node claims.
final class TxTransfer extends AdnCommand {
  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final KeyOption key = new KeyOption();
  @Mixin private final TransferOptions transfer = new TransferOptions();

  @Option(
      names = "--from",
      paramLabel = "ADDRESS",
      description =
          "Pay from this earlier key of the validator in --home. Give its address or public key, as 'adn keys list' prints them.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--sequence",
      paramLabel = "NUMBER",
      description = "Sign only with this sequence number (default: the sender's next free one).")
  private Optional<Long> sequence = Optional.empty();

  @Mixin private final SendOptions sending = new SendOptions();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException, KeyFileException {
    Payload.TransferPublic payload = transfer.buildPayload(shell().random());
    if (from.isPresent() && (key.isGiven() || node.home().isEmpty())) {
      throw OperatorError.usage("--from names a key of a validator. Give --home, and no --key.");
    }
    if (!key.isGiven() && node.home().isEmpty()) {
      throw OperatorError.usage("--node needs --key FILE. To have a validator sign, give --home.");
    }
    progress().showActivity("Waiting for the node");
    Function<ProvenChains, Payer> payer =
        key.isGiven() ? prepareKeyFilePayer() : prepareValidatorPayer(payload);
    ProvenChains chains = sending.connect(node, context());
    PaymentOrder order = transfer.toPaymentOrder();
    order.requireNetwork(chains.runningChain(order.chain()), chains.node());
    try (AttemptNote note =
        payload.idempotent()
            ? AttemptNote.none()
            : AttemptNote.of(NoteFolders.of(shell().environment()), order, payload)) {
      PaymentChecks checks =
          sending.createPaymentChecks(chains, payer.apply(chains), note, shell());
      TransactionReport report = new Payment(checks, order, payload, key::lock).pay(sequence);
      TransactionText shown = new TransactionText(report);
      boolean hasReader =
          tryPrint(shown.toTable(chains.hasPinFile()).lines(), shown.toJson(chains.hasPinFile()));
      if (!StandardOutput.isCut(shell().out())) {
        if (!hasReader && !payload.idempotent()) {
          throw OperatorError.cannotTell(
              "Nobody has read the result of transaction "
                  + report.id()
                  + ", because the output was closed. Repeat the command, and it resumes this attempt.");
        }
        note.finish();
      }
      return report.exitCode();
    }
  }

  private Function<ProvenChains, Payer> prepareKeyFilePayer() throws KeyFileException {
    KeyPair sender = key.read();
    return chains ->
        new Payer.Local(chains, sender.publicKey(), draft -> SignedTransaction.sign(draft, sender));
  }

  private Function<ProvenChains, Payer> prepareValidatorPayer(Payload.TransferPublic payload)
      throws IOException, ConfigException, InterruptedException {
    NodeLink admin = new NodeLink(() -> node.adminOrPublicClient(shell()), OperatorErrors::of);
    Payer payer =
        ValidatorPayers.fetchPayer(
            admin,
            from,
            sending.keySince(),
            payload.idempotent() && sequence.isEmpty() && !sending.isAfterSplit(),
            sending.startDeadline());
    return chains -> payer;
  }
}
