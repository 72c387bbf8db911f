package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn tx show}: prints a transaction and what a node knows about it. */
@Command(
    name = "show",
    description = {
      "Show a transaction, and whether it is pending, included or dropped.",
      "A signed file can be shown without a node. An id is searched on all of the node's chains, "
          + "and exits with 4 if the node has no record of it."
    },
    footer = {
      "  adn tx show pay.tx",
      "  adn tx show " + Examples.TRANSACTION + Examples.NODE,
      "  adn tx show pay.tx" + Examples.NODE
    })
final class TxShow extends ContextCommand {
  @Parameters(
      paramLabel = "ID|FILE",
      description = "Transaction id of 64 hexadecimal digits, or a file from 'adn tx sign'.")
  private Path subject = Path.of("");

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final InclusionOption inclusion = new InclusionOption();

  TxShow(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    String name = String.valueOf(subject.getFileName());
    progress().busy("Waiting for the node");
    TransactionReport report =
        name.matches("[0-9a-fA-F]{8,}") && !Files.exists(subject)
            ? ofId(name)
            : ofFile(SignedFile.read(subject));
    print(report.lines(), report.json());
    return ExitCode.DONE;
  }

  private TransactionReport ofId(String digits)
      throws IOException, ConfigException, InterruptedException {
    if (digits.length() != 2 * Hash.LENGTH) {
      throw OperatorError.usage(
          "'" + digits + "' is not a file, and a transaction id has 64 digits. Give the whole id.");
    }
    Hash id = Hash.ofHex(digits.toLowerCase(Locale.ROOT));
    TransactionLookup lookup = new TransactionLookup(node.publicPort(context));
    TransactionLookup.Found found =
        lookup
            .anywhere(id)
            .orElseThrow(
                () ->
                    new OperatorError(
                        ExitCode.CANNOT_TELL,
                        lenientFormat(
                            "%s has no record of transaction %s. It may not have reached this node,"
                                + " or be older than its records. Ask the node that it was sent to.",
                            lookup.node(), id)));
    Optional<SignedTransaction> content = lookup.content(id, found.status());
    ChainId chain = content.map(signed -> signed.transaction().chain()).orElse(found.chain());
    return completed(
        new TransactionReport(id, content, Optional.of(found.status()), Optional.empty()),
        lookup,
        chain);
  }

  private TransactionReport ofFile(SignedTransaction signed)
      throws IOException, ConfigException, InterruptedException {
    if (!hasNode() && !inclusion.isWanted()) {
      shell().say("note: the signature is valid. Add --node URL to see the status and the fee.");
      return TransactionReport.of(signed, Optional.empty(), Optional.empty());
    }
    TransactionLookup lookup = new TransactionLookup(node.publicPort(context));
    ChainId chain = signed.transaction().chain();
    Optional<TransactionStatusJson> status = lookup.on(chain, signed.id());
    if (status.isEmpty()) {
      shell().say("note: " + lookup.node() + " has no record of this transaction.");
    }
    return completed(TransactionReport.of(signed, status, Optional.empty()), lookup, chain);
  }

  /** A home may come from ADN_HOME, on a machine that only signs. Its node need not run. */
  private boolean hasNode() throws IOException {
    return node.isGiven()
        && (node.home().isEmpty() || AdminFile.ofRunning(new Home(node.home().get())).isPresent());
  }

  /** Waits if that is wanted, adds the fee, and warns of a chain that the node no longer runs. */
  private TransactionReport completed(
      TransactionReport first, TransactionLookup lookup, ChainId chain)
      throws InterruptedException {
    Hash id = first.id();
    TransactionReport report =
        inclusion.isWanted() ? first.with(inclusion.await(id, () -> lookup.on(chain, id))) : first;
    if (report.content().isEmpty()) {
      return report;
    }
    Transaction transaction = report.content().get().transaction();
    Optional<Long> height = report.status().flatMap(TransactionStatusJson::height);
    RemoteChain present = RemoteChain.of(lookup.node(), chain.kind());
    new Delivery(present, shell())
        .whyNotHere(transaction, height)
        .ifPresent(why -> shell().say("warning: " + why));
    return new TransactionReport(
        id, report.content(), report.status(), present.fee(report.content().get(), height));
  }
}
