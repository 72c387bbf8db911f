package org.alphadelta.cli.wallet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.InclusionOption;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.wallet.AttemptNote;
import org.alphadelta.operator.wallet.Delivery;
import org.alphadelta.operator.wallet.OutcomeProver;
import org.alphadelta.operator.wallet.Payer;
import org.alphadelta.operator.wallet.PaymentChecks;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A picocli mixin for the options of the commands that send a transfer. */
final class SendOptions {
  @Mixin private final InclusionOption inclusion = new InclusionOption();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Verify the chain and the outcome from this pin file. Without it, they are verified from the node's genesis.")
  private Optional<Path> pins = Optional.empty();

  @Option(
      names = "--key-since",
      paramLabel = "GENERATION",
      description =
          "State that the idempotency key was not used before this generation. Needed if an upgrade did not inherit the accounts, and the node lacks the old chains.")
  private Optional<Integer> keySince = Optional.empty();

  @Option(
      names = "--after-split",
      description =
          "Send even if the node has stayed on a chain that was upgraded. Such a transfer does not count on the new chain.")
  private boolean afterSplit;

  /** Returns whether the outcome must be proven. */
  boolean wantsProof() {
    return inclusion.shouldWait() || pins.isPresent();
  }

  Deadline startDeadline() {
    return inclusion.startDeadline();
  }

  boolean isAfterSplit() {
    return afterSplit;
  }

  Optional<Integer> keySince() {
    return keySince;
  }

  ProvenChains connect(NodeOption node, CliContext context) throws IOException, ConfigException {
    if (afterSplit && inclusion.shouldWait()) {
      throw OperatorError.usage(
          "--wait waits for a transfer that counts, so it excludes --after-split. Follow the transfer with 'adn tx show'.");
    }
    if (afterSplit) {
      context
          .shell()
          .printNote(
              "warning: if this chain has been upgraded, the transfer does not count on the new chain.");
    }
    try {
      return new ProvenChains(
          new NodeLink(() -> node.publicClient(context), OperatorErrors::of), pins);
    } catch (OperatorError failure) {
      throw failure.toInconclusive();
    }
  }

  /** Starts the time limit. */
  PaymentChecks createPaymentChecks(
      ProvenChains chains, Payer payer, AttemptNote note, Shell shell) {
    return PaymentChecks.of(
        new Delivery(
            new OutcomeProver(chains, inclusion.startDeadline()),
            payer,
            inclusion.shouldWait(),
            afterSplit,
            shell,
            note),
        keySince.orElse(0),
        afterSplit);
  }
}
