package org.alphadelta.operator.client;

import static org.alphadelta.Records.with;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.client.ProofCase.Node;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.BlockPin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Commands against nodes that mix true and forged histories, or that are in the midst of a change.
 */
@Tag("slow")
class LightClientTest {
  private static final Node BEFORE = Node.at(15, founded -> founded.to(2, 3, 4, 5));
  private static final Node AFTER = Node.at(25, ProofCase::real);

  @TempDir private Path directory;
  private final Cli cli = new Cli();
  private StubServer server;

  @BeforeEach
  void startsTheServer() throws IOException {
    server = new StubServer();
  }

  @AfterEach
  void stopsTheServer() {
    server.close();
  }

  @ParameterizedTest
  @MethodSource("org.alphadelta.operator.client.ProofCase#all")
  void everythingThatWasShownCounts(ProofCase one) throws IOException, ConfigException {
    LightClient client =
        RemoteGenesis.verifyFromPins(one.nodes().getFirst().serve(server), write(one.pins()));
    List<String> verdicts = new ArrayList<>();
    for (Node node : one.nodes()) {
      verdicts.add(
          ProofCase.verdict(() -> proveBoth(new RemoteProofs(node.serve(server), client))));
    }

    assertThat(verdicts.getLast()).isEqualTo(one.verdict());
  }

  /** Does not wait for a chain that is behind. */
  private static void proveBoth(RemoteProofs proofs) {
    Stream.of(ChainKind.values())
        .map(kind -> proofs.fetchProvenAccountAllowingLag(kind, PAIR.committee().keys().getFirst()))
        .toList()
        .forEach(
            entry ->
                LightClient.throwIfRejected(
                    entry.checkHistoryAndNotBehind(proofs.client()), "node"));
  }

  @Test
  void aChangeBetweenTwoRequestsIsWaitedOut() {
    RemoteProofs proofs =
        new RemoteProofs(BEFORE.serve(server), LightClient.of(PAIR, Optional.empty()));
    changeAfterProofOf(ChainKind.ALPHA);

    assertThat(proofs.fetchProvenEntry(ProofCase.key(ChainKind.ALPHA)).height()).isEqualTo(25);
  }

  @Test
  void aBalanceOnAlphaIsProvenAgainWhenDeltaShowsALaterChange() throws IOException {
    BEFORE.serve(server);
    changeAfterProofOf(ChainKind.DELTA);

    assertThat(show(write(Pins.of(PAIR))).json().at("/alpha/height").asLong()).isEqualTo(25);
  }

  @Test
  void aPinWaitsUntilDeltaHasMadeTheChangesOfAlpha() throws ConfigException {
    with(AFTER, "delta", new ProofCase.Head(ProofCase.DELTA, 5)).serve(server);
    server.after(request(ChainKind.DELTA), () -> changeAfterProofOf(ChainKind.DELTA));

    pin().exitsWith(0);

    assertThat(PinFile.read(recent()).blocks())
        .containsEntry(ChainKind.DELTA, ProofCase.real(ProofCase.DELTA).pin(25));
    Node.at(35, founded -> ProofCase.real(founded).to(4, 5)).serve(server);
    show(recent()).exitsWith(0);
    Node.at(99, same -> same).serve(server);
    show(recent()).isRefused(3, BlockPin.CONTRADICTED);
  }

  @Test
  @Tag("full")
  void aDeltaThatStaysBehindIsNeitherPinnedNorShown() throws IOException {
    with(AFTER, "delta", BEFORE.delta()).serve(server);

    assertThat(pin().exitsWith(4).err()).contains(LightClient.BEHIND);
    assertThat(recent()).doesNotExist();
    JsonNode report = Json.parse(show(write(Pins.of(PAIR))).exitsWith(4).out());
    assertThat(report.at("/alpha/height").asLong()).isEqualTo(25);
    assertThat(report.path("delta").isNull()).isTrue();
  }

  private void changeAfterProofOf(ChainKind kind) {
    server.after(request(kind), () -> AFTER.serve(server));
  }

  private static String request(ChainKind kind) {
    return "GET " + ProofCase.entryPath(kind);
  }

  private Path recent() {
    return directory.resolve("recent.json");
  }

  private Path write(Pins pins) throws IOException {
    return Files.writeString(directory.resolve("pins.json"), PinFile.format(pins));
  }

  private Cli.Outcome pin() {
    return cli.run("genesis", "pin", recent(), "--node", server.url());
  }

  private Cli.Outcome show(Path pins) {
    return cli.run(
        "account", "show", ProofCase.ADDRESS, "-o", "json", "--node", server.url(), "--pins", pins);
  }
}
