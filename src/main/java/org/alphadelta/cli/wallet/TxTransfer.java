package org.alphadelta.cli.wallet;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn tx transfer}: signs a transfer with a key file, or has a validator sign it. */
@Command(
    name = "transfer",
    description = {
      "Transfer credits from the account of a key file, or from a validator's account.",
      "With --key, any node will do. Without it, the running node in --home signs with its "
          + "validator key. The sender also pays the chain's fee, which is printed."
    },
    footer = {
      "  adn tx transfer --home node1" + Examples.TRANSFER + " --wait",
      "  adn tx transfer" + Examples.KEY + Examples.NODE + Examples.TRANSFER + " --wait"
    })
final class TxTransfer extends ContextCommand {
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
      description =
          "Sequence number (default: the sender's next one). Repeating a transfer with its number "
              + "cannot pay twice.")
  private Optional<Long> sequence = Optional.empty();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description = "Sign only for a chain that the governors in this pin file lead to.")
  private Optional<Path> pins = Optional.empty();

  @Mixin private final InclusionOption inclusion = new InclusionOption();

  TxTransfer(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException, KeyFileException {
    Payload.TransferPublic payload = transfer.payload();
    if (from.isPresent() && (key.isGiven() || node.home().isEmpty())) {
      throw OperatorError.usage("--from names a key of a validator. Give --home, and no --key.");
    }
    TransactionReport report = key.isGiven() ? withKeyFile(payload) : withValidatorKey(payload);
    print(report.lines(), report.json());
    return ExitCode.DONE;
  }

  private TransactionReport withKeyFile(Payload.TransferPublic payload)
      throws IOException, ConfigException, InterruptedException, KeyFileException {
    NodeHttpClient client = node.publicPort(context);
    KeyPair sender = key.read();
    progress().busy("Waiting for the node");
    RemoteChain chain =
        pins.isPresent()
            ? RemoteChain.of(client, RemoteGenesis.pair(client, pins, shell()).of(transfer.chain()))
            : RemoteChain.of(client, transfer.chain());
    transfer.requireNetwork(chain.id(), client);
    Delivery delivery = new Delivery(chain, shell());
    TransactionReport sent;
    Closeable lock = key.lock();
    try (lock) {
      long number = sequence.orElseGet(() -> chain.available(sender.publicKey()).nextSequence());
      var transaction = new Transaction(chain.id(), sender.publicKey(), number, payload);
      sent = delivery.send(SignedTransaction.sign(transaction, sender));
    }
    return delivery.follow(sent, inclusion);
  }

  /** The node makes the checks itself, before it signs. */
  private TransactionReport withValidatorKey(Payload.TransferPublic payload)
      throws IOException, ConfigException, InterruptedException {
    if (node.home().isEmpty()
        || sequence.isPresent()
        || pins.isPresent()
        || !payload.memo().isEmpty()) {
      throw OperatorError.usage(
          "--node, --memo, --sequence and --pins need --key FILE. A validator signs only a plain"
              + " transfer, with --home.");
    }
    NodeHttpClient admin = node.adminOrPublic();
    progress().busy("Waiting for the node");
    Optional<RemoteChain> chain = publicChain();
    chain.ifPresent(known -> transfer.requireNetwork(known.id(), "the node"));
    Optional<Fee> fee = chain.flatMap(known -> ifAvailable(() -> known.fee(payload)));
    Hash id =
        admin.submit(
            "/v1/admin/transfers",
            new TransferRequestJson(
                transfer.chain(), transfer.recipient().toString(), payload.amount(), from));
    Optional<TransactionStatusJson> status;
    if (inclusion.isWanted()) {
      NodeHttpClient client = node.publicPort(context);
      status = Optional.of(inclusion.await(id, () -> status(client, chain, id)));
    } else {
      status =
          chain
              .flatMap(known -> ifAvailable(() -> status(known.node(), chain, id)))
              .flatMap(s -> s);
    }
    Optional<SignedTransaction> content =
        status
            .flatMap(TransactionStatusJson::transaction)
            .map(json -> RemoteGenesis.decoded(json.canonical(), SignedTransaction.CODEC));
    TransactionReport report = new TransactionReport(id, content, status, fee);
    return chain.map(report::withPaidFee).orElse(report);
  }

  /** A validator can sign while its public port is off or busy. The fee is then not shown. */
  private Optional<RemoteChain> publicChain() throws IOException, ConfigException {
    try {
      return Optional.of(RemoteChain.of(node.publicPort(context), transfer.chain()));
    } catch (OperatorError unavailable) {
      return Optional.empty();
    }
  }

  private static <T> Optional<T> ifAvailable(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (OperatorError unavailable) {
      return Optional.empty();
    }
  }

  /** Looks on the chain from before the transfer and on the present one, in case of an upgrade. */
  private Optional<TransactionStatusJson> status(
      NodeHttpClient client, Optional<RemoteChain> before, Hash id) {
    String present = "/network/" + transfer.chain() + "/transaction/" + id;
    return before
        .flatMap(chain -> new TransactionLookup(client).on(chain.id(), id))
        .or(() -> client.find(present, TransactionStatusJson.class));
  }
}
