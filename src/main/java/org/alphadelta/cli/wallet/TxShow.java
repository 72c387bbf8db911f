package org.alphadelta.cli.wallet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.InclusionOption;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.wallet.AttemptNote;
import org.alphadelta.operator.wallet.Delivery;
import org.alphadelta.operator.wallet.NoteFolders;
import org.alphadelta.operator.wallet.OutcomeProver;
import org.alphadelta.operator.wallet.SignedFile;
import org.alphadelta.operator.wallet.TransactionLookup;
import org.alphadelta.operator.wallet.TransactionReport;
import org.alphadelta.operator.wallet.TxOutcome;
import org.alphadelta.operator.wallet.Verdicts;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn tx show}: prints a transaction and what a node knows about it. */
@Command(
    name = "show",
    description = {
      "Show a transaction, and whether it is pending, included, dropped or after the split.",
      "A signed file can be shown without a node. An id is searched on all of the node's chains, "
          + "and exits with 4 if the node has no record of it.",
      "Exits with 3 if the transaction is after the split, or is proven never to be paid. "
          + "A false answer exits with 3 too, but with --wait it exits with 4."
    },
    footer = {
      "  adn tx show pay.tx",
      "  adn tx show " + Examples.TRANSACTION + Examples.NODE,
      "  adn tx show pay.tx" + Examples.NODE
    })
final class TxShow extends AdnCommand {
  @Parameters(
      paramLabel = "ID|FILE|HEX",
      description =
          "Transaction id or at least its first 8 digits, a file from 'adn tx sign', or the unsigned transaction that 'adn tx transfer' has printed.")
  private Path subject = Path.of("");

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final InclusionOption inclusion = new InclusionOption();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Verify the answer from this pin file. Exits with 4 unless the outcome is proven.")
  private Optional<Path> pins = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    try {
      return lookUpAndPrint();
    } catch (OperatorError failure) {
      // After a wait, exit code 3 tells the user to pay again. A false answer must not cause that.
      throw inclusion.shouldWait() ? failure.toInconclusive() : failure;
    }
  }

  private int lookUpAndPrint() throws IOException, ConfigException, InterruptedException {
    String name = String.valueOf(subject.getFileName()).replaceFirst("[.]{3}$", "");
    boolean isHex = name.matches("[0-9a-fA-F]{8,}") && !Files.exists(subject);
    String digits = name.toLowerCase(Locale.ROOT);
    Optional<Transaction> given =
        isHex ? tryDecodeUnsigned(digits) : Optional.of(SignedFile.read(subject).transaction());
    if (!isHex && !hasNode() && !inclusion.shouldWait() && pins.isEmpty()) {
      printNote("note: the signature is valid. Add --node URL to see the status and the fee.");
      return printReport(TransactionReport.of(given.orElseThrow(), Optional.empty()));
    }
    progress().showActivity("Waiting for the node");
    ProvenChains chains =
        new ProvenChains(
            new NodeLink(() -> node.publicClient(context()), OperatorErrors::of), pins);
    TransactionLookup lookup = new TransactionLookup(chains);
    given.ifPresent(transaction -> lookup.requireSameOrSuccessorChain(transaction.chain()));
    TransactionLookup.Found found =
        given
            .map(transaction -> lookup.lookUp(transaction, inclusion.shouldWait()))
            .orElseGet(() -> lookup.lookUpById(resolveId(new HashPrefix(digits), lookup)));
    OutcomeProver prover = new OutcomeProver(chains, inclusion.startDeadline());
    TransactionReport report =
        inclusion.shouldWait() && found.report().content().isPresent()
            ? awaitOutcome(found.report().content().get(), prover)
            : proveStatusIfNeeded(found, prover);
    if (report.status().isEmpty()) {
      printNote("note: " + chains.node() + " has no record of this transaction.");
    }
    if (!report.id().equals(found.report().id())) {
      printNote("note: another attempt with the same nonce has made this payment.");
    }
    return printReport(report);
  }

  /** A node can make another transaction with the same first digits, and prove that one. */
  private Hash resolveId(HashPrefix typed, TransactionLookup lookup) {
    if (typed.asFullHash().isEmpty() && wantsProof()) {
      throw OperatorError.usage(
          "An abbreviated id can be forged. Give all 64 digits with --pins or --wait.");
    }
    return typed.asFullHash().orElseGet(() -> lookup.resolvePrefix(typed));
  }

  private int printReport(TransactionReport report) throws IOException {
    TransactionText shown = new TransactionText(report);
    boolean hasReader =
        tryPrint(shown.toTable(pins.isPresent()).lines(), shown.toJson(pins.isPresent()));
    if (hasReader && !StandardOutput.isCut(shell().out())) {
      AttemptNote.finishProven(NoteFolders.of(shell().environment()), report);
    }
    if (report.isProven() || !wantsProof()) {
      return report.exitCode();
    }
    printNote(
        "note: nothing is proven. "
            + (report.content().isPresent()
                ? "Add --wait."
                : "Give the transaction's file or its unsigned bytes in place of the id."));
    return ExitCode.CANNOT_TELL;
  }

  private boolean wantsProof() {
    return pins.isPresent() || inclusion.shouldWait();
  }

  /** Returns empty for an id. */
  private static Optional<Transaction> tryDecodeUnsigned(String digits) {
    Optional<Transaction> decoded =
        digits.length() % 2 == 0
            ? Transaction.CODEC.decode(Bytes.ofHex(digits)).toOptional()
            : Optional.empty();
    if (decoded.isEmpty() && digits.length() > 2 * Hash.LENGTH) {
      throw OperatorError.usage(
          "'"
              + digits
              + "' is not a file, and a transaction id has at most 64 digits. Check what you copied.");
    }
    return decoded;
  }

  private static TransactionReport awaitOutcome(Transaction transaction, OutcomeProver prover)
      throws InterruptedException {
    do {
      Optional<TxOutcome> outcome =
          prover
              .deadline()
              .tryRequest(
                  () -> {
                    prover.chains().reconnectAndFollowUpgrade();
                    return prover
                        .proveOutcome(transaction)
                        .filter(end -> !isKeptByNode(transaction, end, prover.chains()));
                  });
      if (outcome.isPresent()) {
        return Verdicts.toReportAllowingKeyConflict(transaction, outcome.get());
      }
    } while (prover.deadline().awaitNextPoll());
    throw Delivery.outcomeUnknownError(prover, transaction);
  }

  /** An attempt of a kept order is lost, but the order is not. */
  private static boolean isKeptByNode(Transaction attempt, TxOutcome end, ProvenChains chains) {
    return (end instanceof TxOutcome.Replaced || end instanceof TxOutcome.Missed)
        && new TransactionLookup(chains).isStillOrdered(attempt);
  }

  /** Without pins, the node's word on a block is enough. A drop is final only with proof. */
  private TransactionReport proveStatusIfNeeded(
      TransactionLookup.Found found, OutcomeProver prover) {
    TransactionReport claim = found.report();
    Optional<Long> height = claim.status().flatMap(TransactionReport.Status::height);
    if (height.isPresent()) {
      return wantsProof()
          ? Verdicts.toReport(
              OutcomeProver.proveInclusion(
                  prover.chains().fetchProvenHead(found.chain()), height.get(), claim.id()))
          : claim;
    }
    Supplier<Optional<TxOutcome>> outcome =
        () ->
            claim
                .content()
                .flatMap(
                    sent ->
                        prover
                            .proveOutcome(sent)
                            .filter(end -> !isKeptByNode(sent, end, prover.chains())));
    return (wantsProof() ? outcome.get() : prover.deadline().tryRequest(outcome))
        .map(end -> Verdicts.toReportAllowingKeyConflict(claim.content().orElseThrow(), end))
        .orElse(claim);
  }

  /** A home may come from ADN_HOME, on a machine that only signs. Its node need not run. */
  private boolean hasNode() throws IOException {
    return node.isGiven()
        && (node.home().isEmpty()
            || AdminFile.readIfRunning(new HomeLayout(node.home().get())).isPresent());
  }
}
