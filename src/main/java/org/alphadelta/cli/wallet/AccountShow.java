package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.Durations;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.operator.wallet.AccountLookup;
import org.alphadelta.operator.wallet.Balance;
import org.alphadelta.protocol.ledger.BlockAge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn account show}: prints an address's balance on both chains, proven on request. */
@Command(
    name = "show",
    description = {
      "Show the balance and the next sequence number of an address on Alpha and Delta.",
      "With --pins, each balance is proven against a block that the validators signed, and a "
          + "false answer exits with 3, as does a node that an upgrade has left behind. Exits with 4 if a chain has not started yet, or lacks a "
          + "validator change of the other chain."
    },
    footer = {
      "  adn account show " + Examples.ADDRESS + Examples.NODE,
      "  adn account show " + Examples.ADDRESS + Examples.NODE + " --pins pins.json"
    })
@ShowsAddresses
final class AccountShow extends AdnCommand {
  /** A block that is older than this gets a warning. */
  private static final long OLD_SECONDS = 300;

  @Parameters(
      paramLabel = "ADDRESS|NAME|FILE",
      arity = "1",
      description =
          "Address of the account, or a validator's name for the account of its present key. A key file, such as alice.key, needs no passphrase.")
  private String account = "";

  private Optional<Address> address = Optional.empty();

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Pin file with the governors that you trust. It may be from before an upgrade. Without "
              + "it, the node is believed.")
  private Optional<Path> pins = Optional.empty();

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description =
          "Exit with 3 if a balance is from an older block, or from one that is dated in the future. A node can prove an outdated balance.")
  private Optional<Integer> maxAge = Optional.empty();

  /**
   * An account on one chain. At height 0, the block's fields are empty.
   *
   * @param exists whether the address has an account; a transfer that creates one may cost more
   * @param ageSeconds also empty if the block is from the future
   * @param upgraded whether validators have left the chain for a newer one
   */
  record OnChain(
      long balance,
      long nextSequence,
      boolean exists,
      long height,
      Optional<Hash> block,
      @Json.Numeric Optional<Long> timeMillis,
      @Json.Numeric Optional<Long> ageSeconds,
      boolean upgraded) {}

  /** A chain that has not started on the node, or is behind the other, is empty. */
  record Report(
      Address address,
      PairJson pair,
      boolean proven,
      Optional<OnChain> alpha,
      Optional<OnChain> delta) {}

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    address = Address.ofAnyNetwork(account);
    // A name has neither character, so no file can stand in for a validator.
    Optional<PublicKey> filed =
        account.contains(".") || account.contains("/")
            ? Optional.of(readPublicKey(Path.of(account)))
            : Optional.empty();
    if (address.isEmpty() && filed.isEmpty() && DisplayName.parse(account).isEmpty()) {
      throw OperatorError.usage(
          "'"
              + account
              + "' is neither a valid address nor a validator's name. Check it for typing errors.");
    }
    NodeHttpClient client = node.publicClient(context());
    progress().showActivity("Asking the node");
    Optional<RemoteProofs> trusted =
        pins.isPresent()
            ? Optional.of(
                RemoteProofs.ofCurrentState(
                    client, RemoteGenesis.verifyFromPins(client, pins.get())))
            : Optional.empty();
    PairJson pair =
        trusted
            .map(proofs -> PairJson.of(proofs.client().pair().id()))
            .orElseGet(() -> client.get("/network/genesis/hash", PairJson.class));
    address =
        address
            .or(() -> filed.map(key -> new Address(pair.network(), key)))
            .or(
                () ->
                    Optional.of(
                        AccountLookup.resolveName(account, client, trusted, pair.network())));
    requireNetwork(pair);
    Supplier<Report> ask =
        () ->
            new Report(
                address.orElseThrow(),
                pair,
                trusted.isPresent(),
                fetchBalance(client, trusted, ChainKind.ALPHA),
                fetchBalance(client, trusted, ChainKind.DELTA));
    Report report =
        trusted.map(proofs -> proofs.client().repeatUntilNoNewHistory(ask)).orElseGet(ask);
    print(toTable(report), report);
    warnIfOutdated(Stream.concat(report.alpha().stream(), report.delta().stream()).toList());
    return report.alpha().isPresent() && report.delta().isPresent()
        ? ExitCode.DONE
        : ExitCode.CANNOT_TELL;
  }

  /** An encrypted file states its public key in plain text. */
  private static PublicKey readPublicKey(Path file) throws KeyFileException {
    Optional<PublicKey> stated = KeyFile.readPublicKey(file);
    return stated.isPresent()
        ? stated.get()
        : KeyFile.readPlainOrEncrypted(file, Optional.empty()).publicKey();
  }

  private void requireNetwork(PairJson pair) {
    Address given = address.orElseThrow();
    if (given.network() != pair.network()) {
      throw OperatorError.usage(
          lenientFormat(
              "The address is for %s, but the node runs %s. Ask a %s node, or use the same key's"
                  + " %s address, %s.",
              given.network(),
              pair.network(),
              given.network(),
              pair.network(),
              new Address(pair.network(), given.key())));
    }
  }

  private Optional<OnChain> fetchBalance(
      NodeHttpClient client, Optional<RemoteProofs> trusted, ChainKind kind) {
    Optional<Balance> found =
        AccountLookup.readBalance(client, trusted, kind, address.orElseThrow());
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Balance balance = found.get();
    Optional<Long> time = balance.header().map(Header::timeMillis);
    Optional<Long> age =
        time.flatMap(at -> BlockAge.of(System.currentTimeMillis() - at))
            .map(millis -> millis / 1000);
    if (maxAge.isPresent() && age.orElse(Long.MAX_VALUE) > maxAge.get()) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the %s balance is from %s, which does not meet --max-age %ss. Try another node.",
              client, kind, describeBlock(balance.height(), age), maxAge.get()));
    }
    return Optional.of(
        new OnChain(
            balance.credits(),
            balance.nextSequence(),
            balance.account().isPresent(),
            balance.height(),
            balance.header().map(Header::hash),
            time,
            age,
            balance.isFromUpgradedChain()));
  }

  private Table toTable(Report report) {
    PairJson pair = report.pair();
    String proof =
        pins.map(file -> "proven for these blocks from " + file + "; newer blocks may exist")
            .orElse("none; add --pins FILE to verify the node's answer");
    return new Table()
        .row("address", report.address())
        .row("network", pair.network() + " g" + pair.generation() + " " + pair.alpha().brief())
        .row("alpha", formatBalance(report.alpha()))
        .row("delta", formatBalance(report.delta()))
        .row("proof", proof);
  }

  private static String formatBalance(Optional<OnChain> found) {
    if (found.isEmpty()) {
      return "unknown, because the chain has not started on this node, or lacks a validator change of the other chain; try again later";
    }
    OnChain chain = found.get();
    return lenientFormat(
        "%s%s, next sequence %s, %s",
        Quantities.formatCredits(chain.balance()),
        chain.exists() ? "" : " (no account yet)",
        chain.nextSequence(),
        "at " + describeBlock(chain.height(), chain.ageSeconds()));
  }

  private static String describeBlock(long height, Optional<Long> ageSeconds) {
    String age =
        ageSeconds
            .map(seconds -> Durations.formatRounded(seconds.doubleValue()) + " ago")
            .orElse("age unknown: dated in the future");
    return height == 0 ? "the genesis" : "block " + height + " (" + age + ")";
  }

  private void warnIfOutdated(List<OnChain> chains) {
    if (chains.stream().anyMatch(OnChain::upgraded)) {
      printNote(
          "warning: these chains have been upgraded. For the balances on the new chains, ask a"
              + " node that runs them.");
    } else if (chains.stream()
        .anyMatch(chain -> chain.ageSeconds().orElse(Long.MAX_VALUE) > OLD_SECONDS)) {
      printNote(
          "warning: a balance may be outdated. The node may be behind or withhold blocks, the chain may make none, or a clock may be wrong. Compare with another node.");
    }
  }
}
