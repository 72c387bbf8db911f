package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.app.release.Release;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.SlowLinks;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.transaction.Payload;
import tools.jackson.databind.JsonNode;

/** A small mainnet of real processes, each of which runs a {@link Release} of the test's choice. */
public record Mainnet(LiveNetwork network) implements AutoCloseable {
  /** The memo of every {@link #send} has this many bytes. */
  public static final int MEMO_BYTES = 20;

  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final KeyPair PAYER = Actors.pair(9);

  /** A transfer costs 1 credit, and so does each byte of a memo. */
  private static final String PARAMETERS =
      "--block-interval-ms 300 --voting-period 100000blocks --notice 8blocks --freeze 2blocks"
          + " --delta-min-alpha-blocks 3blocks";

  public static Mainnet found(Path directory, int validators) throws IOException {
    return new Mainnet(
        LiveNetwork.found(
            directory,
            NetworkId.MAINNET,
            validators,
            List.of(PAYER.publicKey()),
            List.of(PARAMETERS.split(" ")),
            SlowLinks.none(),
            new HomeSetup(Mainnet::json)));
  }

  /** Runs a command in this process, with the sources of this checkout. */
  public static Cli.Outcome adn(String... arguments) {
    return new Cli().build(BuildInfo.Kind.MAINNET).run((Object[]) arguments).exitsWith(0);
  }

  private static JsonNode json(List<String> arguments) {
    try {
      return adn(Stream.concat(arguments.stream(), Stream.of("-o", "json")).toArray(String[]::new))
          .json();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates the home of an observer that executes every block from the genesis on. */
  public LiveMember joiner(String name) throws IOException {
    return network.newcomer(name, List.of("--observer", "--all-history"));
  }

  /** Stops a node if it runs, and starts a release on its home. */
  public void start(LiveMember node, Release release) {
    network.stop(List.of(node));
    network.start(node.name(), release.command("start", "--home", node.home().toString()));
  }

  /** Waits until a node has the blocks that another has now, and two more, on both chains. */
  public void awaitCaughtUp(LiveMember node, LiveMember other) {
    List<ChainKind> kinds = List.of(ChainKind.values());
    List<Long> from = kinds.stream().map(other::height).toList();
    await(
        node,
        "new blocks",
        () ->
            kinds.stream()
                .allMatch(kind -> node.height(kind) > Math.max(0, from.get(kind.ordinal())) + 1));
  }

  /** Waits for a node to exit with a code, and returns the only error in its log. */
  public String awaitExit(LiveMember node, int exitCode) throws IOException {
    await(node, "its exit", () -> !network.isAlive(node));
    List<String> log = Files.readAllLines(network.log(node));
    assertThat(network.exitCode(node)).as(log.getLast()).contains(exitCode);
    assertThat(log).filteredOn(line -> line.contains("ERROR")).containsExactly(log.getLast());
    return log.getLast();
  }

  public static boolean has(LiveMember node, ConditionCode code) {
    return node.ask("/v1/node/conditions")
        .filter(all -> all.findValuesAsString("code").contains(code.label()))
        .isPresent();
  }

  /** Sends a transfer with a memo from an account to itself. */
  public void send(LiveMember node, ChainKind kind) {
    Payload transfer =
        new Payload.TransferPublic(PAYER.publicKey(), 1, Bytes.utf8("m".repeat(MEMO_BYTES)));
    long sequence = payer(node, kind).orElseThrow().path("next_sequence").asLong();
    JsonNode unused =
        node.node()
            .post(
                "/network/transaction/broadcast",
                "application/octet-stream",
                TestChains.sign(network.pair().chain(kind), PAYER, sequence, transfer).canonical());
  }

  /** Calls {@link #send}, and returns what the transfer has cost according to the balance. */
  public long fee(LiveMember node, ChainKind kind) {
    JsonNode before = payer(node, kind).orElseThrow();
    send(node, kind);
    await(
        node, "a transfer", () -> payer(node, kind).filter(now -> !now.equals(before)).isPresent());
    return before.path("balance").asLong()
        - payer(node, kind).orElseThrow().path("balance").asLong();
  }

  public static Address payerAddress() {
    return new Address(NetworkId.MAINNET, PAYER.publicKey());
  }

  /** Returns the account that {@link #send} uses, or empty if the node does not respond. */
  public Optional<JsonNode> payer(LiveMember node, ChainKind kind) {
    return node.ask(
            "/mainnet/program/" + Mappings.program(kind) + "/mapping/account/" + payerAddress())
        .map(entry -> entry.path("value"));
  }

  public void await(LiveMember node, String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, Duration.ofMillis(200), condition)) {
      try {
        throw new AssertionError(node.name() + " waits for " + what + ": " + network.logTail(node));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    network.close();
  }
}
