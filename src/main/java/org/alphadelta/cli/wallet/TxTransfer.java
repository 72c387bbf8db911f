package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.api.json.AccessApi;
import org.alphadelta.api.json.ChainApi.KeyJson;
import org.alphadelta.api.json.ChainApi.MemberJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.ValidatorApi;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.client.NodeLink;
import org.alphadelta.client.ProvenChains;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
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
      "Each run is a new payment, unless it repeats an --idempotency-key."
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
    Payload.TransferPublic payload = transfer.payload(shell().random());
    if (from.isPresent() && (key.isGiven() || node.home().isEmpty())) {
      throw OperatorError.usage("--from names a key of a validator. Give --home, and no --key.");
    }
    if (!key.isGiven() && node.home().isEmpty()) {
      throw OperatorError.usage("--node needs --key FILE. To have a validator sign, give --home.");
    }
    progress().busy("Waiting for the node");
    Function<ProvenChains, Payer> payer = key.isGiven() ? keyFile() : validator(payload);
    ProvenChains chains = sending.connect(node, context());
    transfer.requireNetwork(chains.running(transfer.chain()), chains.node());
    Payment payment =
        new Payment(
            sending.start(chains, payer.apply(chains), shell()), transfer, payload, key::lock);
    TransactionReport report = sequence.isPresent() ? payment.pay(sequence.get()) : payment.pay();
    print(report.text(chains.isPinned()), report.json(chains.isPinned()));
    return report.exitCode();
  }

  private Function<ProvenChains, Payer> keyFile() throws KeyFileException {
    KeyPair sender = key.read();
    return chains ->
        new Payer.Local(chains, sender.publicKey(), draft -> SignedTransaction.sign(draft, sender));
  }

  private Function<ProvenChains, Payer> validator(Payload.TransferPublic payload)
      throws IOException, ConfigException, KeyFileException {
    NodeLink admin = new NodeLink(() -> node.adminOrPublic(shell()), Failures::told);
    StatusJson status = admin.client().get("/v1/admin/status", StatusJson.class);
    Optional<PublicKey> named =
        from.map(text -> parsed(text, status.network()))
            .or(() -> status.validator().map(KeyJson::key));
    // An idempotent payment must also search the deleted keys, which only the home lists.
    if (node.readableHome(shell()).isEmpty() && !payload.idempotent()) {
      List<PublicKey> held =
          named.isPresent()
              ? List.of()
              : Json.list(
                  admin
                      .client()
                      .get("/v1/admin/validators/keys", ValidatorApi.OwnKeysJson.class)
                      .keys(),
                  ValidatorApi.OwnKeyJson::key);
      return payer(
          admin,
          named,
          held,
          admin.client().get("/v1/admin/home", AccessApi.HomeFactsJson.class).remoteSigner());
    }
    NodeConfig config = HomeFiles.config(HomeFiles.existing(node.home().orElseThrow()), context());
    List<PublicKey> own =
        named.isEmpty() || payload.idempotent() ? HomeFiles.publicKeys(config) : List.of();
    return payer(admin, named, own, config.hasRemoteSigner());
  }

  private static Function<ProvenChains, Payer> payer(
      NodeLink admin, Optional<PublicKey> named, List<PublicKey> own, boolean hasRemoteSigner) {
    return chains -> {
      PublicKey sender = named.orElseGet(() -> current(own, chains.node()));
      return new Payer.Validator(
          admin,
          sender,
          Stream.concat(Stream.of(sender), own.stream()).distinct().toList(),
          hasRemoteSigner);
    };
  }

  private static PublicKey parsed(String text, NetworkId network) {
    try {
      return text.matches("[0-9a-fA-F]{64}")
          ? PublicKey.ofHex(text)
          : Address.parse(network, text).key();
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.usage(
          lenientFormat(
              "--from: '%s' is neither a %s address nor a public key. See 'adn keys list'.",
              text, network));
    }
  }

  /** A standby machine of a cluster signs nothing itself, so its status names no key. */
  private static PublicKey current(List<PublicKey> own, NodeHttpClient client) {
    if (own.isEmpty()) {
      throw OperatorError.no("This node has no validator key. Pay with --key FILE.");
    }
    record Members(List<MemberJson> members) {}
    return client.get("/network/alpha/committee/latest", Members.class).members().stream()
        .map(MemberJson::key)
        .filter(own::contains)
        .findFirst()
        .orElse(own.getLast());
  }
}
