package org.alphadelta.operator.forensics;

import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.ChangeProofsJson;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code adn verify proof --fork} on the homes of nodes that have stored different blocks. */
class ForkSearchTest {
  private static final int FORK = 6;
  private static final List<Integer> ONE_SIDE = List.of(1, 2, 3);
  private static final List<Integer> OTHER_SIDE = List.of(2, 3, 4);

  @TempDir private Path directory;

  /** Returns chains whose Alpha blocks from {@link #FORK} on have their own time and signers. */
  private static TestChains history(List<Integer> signers, int height, LongUnaryOperator round) {
    TestChains chains = Pairs.chains(PAIR);
    chains.alphaTo(FORK - 1);
    chains.deltaBlock();
    while (chains.alpha.height() < height) {
      Header built = chains.build(chains.alpha).header();
      Block block =
          new Block(
              Records.with(built, "timeMillis", built.timeMillis() + signers.getFirst()),
              List.of());
      chains.acceptAlpha(
          new CertifiedBlock(
              block,
              TestChains.commit(
                  built.chain(),
                  block.height(),
                  (int) round.applyAsLong(block.height()),
                  block.hash(),
                  signers.stream().map(Actors::v).toList())));
    }
    return chains;
  }

  /** Stores the chains as a node does that has caught up in batches of this size. */
  private Path home(String name, TestChains chains, int batch) throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve(name));
    Cli.init(home.root(), "testnet");
    try (LevelBlockStore store =
        LevelBlockStore.open(Files.createDirectories(home.blocks(PAIR.id(), ChainKind.ALPHA)))) {
      store.initialize(chains.alpha.origin());
      for (int from = 0, to = 1;
          from < chains.alphaBlocks.size();
          from = to, to = Math.min(to + batch, chains.alphaBlocks.size())) {
        ChainHead head = chains.alphaHeads.get(to);
        store.append(
            TestChains.batch(chains.alphaBlocks.subList(from, to)), head.committee(), head.state());
      }
    }
    try (LevelBlockStore store =
        LevelBlockStore.open(Files.createDirectories(home.blocks(PAIR.id(), ChainKind.DELTA)))) {
      store.initialize(chains.delta.origin());
      store.append(chains.deltaBlocks.getFirst(), chains.delta.committee(), chains.delta.state());
    }
    return home.root();
  }

  private Cli.Outcome compare(Object... words) throws IOException {
    Path genesis = Files.write(directory.resolve("genesis.pair"), PAIR.canonical().toArray());
    return new Cli()
        .run(
            Stream.concat(
                    Stream.of("verify", "proof", "--fork", "--genesis", genesis, "-o", "json"),
                    Stream.of(words))
                .toArray());
  }

  private static void assertNames(Cli.Outcome outcome, Integer... guilty) {
    JsonNode forks = Json.parse(outcome.exitsWith(10).out()).path("forks");
    assertThat(forks).hasSize(1);

    assertThat(forks.findValuesAsString("address"))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(guilty)
                .map(key -> new Address(NetworkId.TESTNET, Actors.v(key)).toString())
                .toList());
  }

  @Test
  void twoHomesGiveAProofThatAnybodyCanVerify() throws IOException {
    Path one = home("one", history(ONE_SIDE, 14, height -> 0), 1);
    // Its certificates are at the heights 9, 13 and 16, and only the second is of round 0.
    Path other = home("other", history(OTHER_SIDE, 16, height -> height == 13 ? 0 : 1), 4);
    Path saved = directory.resolve("both.fork");
    assertNames(compare(one, other, "--save", saved), 2, 3);
    Cli.Outcome again = compare(saved);
    assertNames(again, 2, 3);
    assertThat(Json.parse(again.out()).at("/forks/0/one/height").asLong()).isEqualTo(FORK);
  }

  @Test
  void savedResponsesAreComparedWithAHome() throws IOException {
    Path home = home("one", history(ONE_SIDE, 14, height -> 0), 4);
    Path answers = directory.resolve("answers.json");
    Files.writeString(
        answers,
        Json.write(
                BlockJson.of(history(OTHER_SIDE, FORK, height -> 0).alphaBlocks.getLast(), false))
            .utf8());
    assertNames(compare(home, answers));
    compare(answers).isRefused(4, "No fork");
  }

  @Test
  void aNodeThatHasPrunedTheForkIsComparedAtTheHeightsThatItHas() throws IOException {
    TestChains chains = history(OTHER_SIDE, 12, height -> 0);
    ChainId alpha = chains.alpha.chain();
    Map<String, Bytes> bodies = new HashMap<>();
    bodies.put(
        "height/latest",
        Json.write(new HeadJson(ChainIdJson.of(alpha), 12, chains.alpha.hash(), Optional.empty())));
    bodies.put("committee-changes", Json.write(ChangeProofsJson.of(alpha, 0, List.of())));
    chains
        .alphaBlocks
        .subList(9, 12)
        .forEach(block -> bodies.put("block/" + block.block().height(), block.canonical()));
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          String route = exchange.getRequestURI().getPath().replace("/testnet/alpha/", "");
          try (exchange) {
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(bodies.containsKey(route) ? 200 : 404, 0);
            exchange.getResponseBody().write(bodies.getOrDefault(route, Bytes.EMPTY).toArray());
          }
        });
    node.start();
    try {
      Path home = home("one", history(ONE_SIDE, 14, height -> 0), 1);
      assertNames(compare(home, "http://127.0.0.1:" + node.getAddress().getPort()), 2, 3);
    } finally {
      node.stop(0);
    }
  }

  @Test
  void aStopReportIsComparedWithAHome() throws IOException {
    CertifiedBlock last = history(OTHER_SIDE, FORK, height -> 0).alphaBlocks.getLast();
    List<SignedVote> votes =
        Json.mapList(
            last.certificate().signatures(),
            one ->
                new SignedVote(last.certificate().precommitOf(one.validator()), one.signature()));
    var end =
        StopReport.ChainEnd.of(
            last.block().header().chain(), List.of(last.block()), votes, List.of());
    Path report =
        Files.write(
            directory.resolve("bob.stop"),
            new StopReport(List.of(end), false).canonical().toArray());
    assertNames(compare(home("one", history(ONE_SIDE, 8, height -> 0), 1), report), 2, 3);
  }

  @Test
  void aFileWithoutHistoryIsNoSource() throws IOException {
    for (String content : List.of("", "{\"network\": \"testnet\"}")) {
      Path file = Files.writeString(directory.resolve("other.json"), content);
      compare(file).isRefused(3, file.toString());
    }
  }

  @Test
  void aHomeThatIsBehindIsNoFork() throws IOException {
    Path ahead = home("ahead", history(ONE_SIDE, 14, height -> 0), 4);
    Path behind = home("behind", history(ONE_SIDE, 7, height -> 1), 1);
    assertThat(compare(ahead, behind).json().path("forks")).isEmpty();
    compare(ahead, behind, "--key", "a/b/c").isRefused(2, "--fork");
  }
}
