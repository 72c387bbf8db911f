package org.alphadelta.cli.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.wallet.Balance;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code adn account show} against a node that serves real chains, and then lies. */
@Tag("slow")
class AccountShowTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final Address OWNER = new Address(NetworkId.TESTNET, Actors.v(9));

  private final Cli cli = new Cli();
  private final TestChains chains = Pairs.chains(PAIR);
  private StubServer node;
  private Path pins;

  @BeforeEach
  void servesAnAccountWithSevenCreditsOnAlpha(@TempDir Path directory) throws IOException {
    pins = Files.writeString(directory.resolve("pins.json"), PinFile.format(Pairs.pins(PAIR)));
    node = new StubServer();
    node.on("GET /network/genesis", GenesisPairJson.of(PAIR))
        .on("GET /network/genesis/hash", PairJson.of(PAIR.id()))
        .on(
            "GET /network/genesis/certificate",
            new GenesisCertificateJson(
                PairJson.of(PAIR.id()),
                Json.mapList(Pairs.attestations(PAIR, 1, 3), AttestationJson::of),
                List.of()));
    serve(
        chains.alphaBlock(
            TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(OWNER.key(), 7))));
    serve(chains.alpha, chains.alpha.state(), OWNER);
    serve(chains.delta, chains.delta.state(), OWNER);
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
  }

  @Test
  void provesPresenceAndAbsenceAndSaysHowOldTheyAre() throws IOException {
    Cli.Outcome shown = show("--pins " + pins);

    assertThat(shown.json().path("proven").asBoolean()).isTrue();
    assertThat(shown.json().at("/alpha/balance").asLong()).isEqualTo(7);
    assertThat(shown.json().at("/delta/exists").asBoolean(true)).isFalse();
    assertThat(shown.json().at("/alpha/age_seconds").isNumber()).isTrue();
    assertThat(shown.err()).as("Delta's answer is from the genesis").startsWith("warning:");
    show("--max-age 60s --pins " + pins).isRefused(3, "--max-age");
  }

  @Test
  void aBlockFromTheFutureHasAnUnknownAge() throws IOException {
    Block block = chains.alphaBlocks.getLast().block();
    Header ahead =
        Records.with(block.header(), "timeMillis", System.currentTimeMillis() + 3_600_000);
    serve(TestChains.certify(chains.alphaHeads.getFirst(), new Block(ahead, block.transactions())));

    assertThat(show("--pins " + pins).json().at("/alpha/age_seconds").isNull()).isTrue();
    show("--max-age 1d --pins " + pins).isRefused(3, "future");
  }

  @Test
  void aFalseBalanceIsRefusedWithPinsAndMarkedAsUnprovenWithout() throws IOException {
    ChainState rich =
        ChainState.of(
            NetworkId.TESTNET,
            ChainKind.ALPHA,
            new TreeMap<>(Map.of(OWNER.key(), new Account(1_000_000, 0))));
    serve(chains.alpha, rich, OWNER);
    show("--pins " + pins).isRefused(3, "state root");
    assertThat(show("").json().path("proven").asBoolean(true)).isFalse();

    Header header =
        Records.with(chains.alphaBlocks.getLast().block().header(), "stateRoot", rich.root());
    serve(TestChains.certify(header.chain(), new Block(header, List.of()), List.of(Actors.v(1))));
    show("--pins " + pins).isRefused(3, "certificate-too-little-weight");
  }

  @Test
  void aNameThatTheNodeMadeUpIsRefusedWithPins() {
    Committee claimed = Actors.named(Actors.committee(List.of(9), List.of()), 9, "alice");
    node.on(
        "GET /network/alpha/committee/latest",
        new CommitteeAtJson(
            ChainIdJson.of(chains.alpha.chain()),
            2,
            CommitteeJson.of(NetworkId.TESTNET, claimed),
            claimed.canonical()));
    Address founder = new Address(NetworkId.TESTNET, PAIR.committee().keys().getFirst());
    node.on(
        "GET /network" + Balance.accountUrlPath(ChainKind.ALPHA, founder) + "?proof=true",
        entry(chains.alpha, chains.alpha.state(), founder));

    assertThat(cli.run("account", "show", "alice", "--node", node.url()).exitsWith(0).out())
        .contains(OWNER.toString());
    cli.run("account", "show", "alice", "--node", node.url(), "--pins", pins).isRefused(3, "alice");
  }

  @Test
  void aTrueProofOfAnotherAccountIsRefused() {
    serve(chains.alpha, chains.alpha.state(), new Address(NetworkId.TESTNET, Actors.v(1)));

    show("--pins " + pins).isRefused(3, OWNER.toString());
  }

  @Test
  void takesTheAddressFromAKeyFile() throws IOException {
    Path key = pins.resolveSibling("alice.key");
    cli.type("account show %s --node %s", key, node.url()).isRefused(2, "alice.key");
    KeyFile.writePlain(key, Actors.pair(9));

    assertThat(
            cli.type("account show %s --node %s --pins %s", key, node.url(), pins)
                .exitsWith(0)
                .out())
        .contains(OWNER.toString());
  }

  @Test
  void saysThatAChainHasBeenUpgradedOrHasNotStarted() {
    chains.upgrade(
        Records.with(
            Pairs.terms(PAIR, Pairs.successor(PAIR, 3, 1000), 40), "readinessRequired", false),
        List.of(1, 2, 3));
    serve(chains.alphaBlocks.getLast());
    serve(chains.alpha, chains.alpha.state(), OWNER);
    node.on(
        request(ChainKind.DELTA),
        503,
        "{\"type\":\"\",\"title\":\"\",\"status\":503,\"detail\":\"\",\"code\":\"chain-not-open\"}");

    JsonNode report = Json.parse(show("--pins " + pins).exitsWith(4).out());

    assertThat(report.at("/alpha/upgraded").asBoolean()).isTrue();
    assertThat(report.path("delta").isNull()).isTrue();
  }

  @Test
  void anAddressOfAnotherNetworkGetsTheRightOne() {
    cli.run("account", "show", new Address(NetworkId.MAINNET, OWNER.key()), "--node", node.url())
        .isRefused(2, OWNER.toString());
  }

  private Cli.Outcome show(String more) {
    return cli.type(
        ("account show " + OWNER + " -o json --node " + node.url() + " " + more).strip());
  }

  private static String request(ChainKind kind) {
    return "GET /network" + Balance.accountUrlPath(kind, OWNER) + "?proof=true";
  }

  private void serve(CertifiedBlock block) {
    node.on("GET /network/alpha/block/" + block.block().height(), BlockJson.of(block, false));
  }

  /** Answers the request for {@link #OWNER} with the proof of {@code address} in this state. */
  private void serve(ChainHead head, ChainState state, Address address) {
    node.on(request(head.chain().kind()), entry(head, state, address));
  }

  private static Record entry(ChainHead head, ChainState state, Address address) {
    ChainKind kind = head.chain().kind();
    StateKey key = new StateKey(Mappings.program(kind), Mappings.ACCOUNT, address.toString());
    return new StateApi.Version(
            head.chain(), head.height(), head.hash(), state.root(), Optional.empty(), 0)
        .toEntryJson(state.prove(key).orElseThrow(), true);
  }
}
