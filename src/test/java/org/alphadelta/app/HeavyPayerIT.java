package org.alphadelta.app;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many transfers through an observer, on a chain of four validators with the default timing. */
@Simulated
@NotInMainnetBuild
@Tag("full")
class HeavyPayerIT {
  private static final Optional<String> LOCAL = Optional.empty();
  private static final Duration BLOCK = Duration.ofSeconds(2);

  @TempDir private Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  private List<KeyPair> accounts;
  private LiveNetwork network;
  private LiveMember observer;
  private final List<LiveMember> sentries = new ArrayList<>();

  @AfterEach
  void stop() {
    network.close();
    http.shutdownNow();
  }

  private void start(int funded, int mempool, boolean hasSentries) throws IOException {
    accounts =
        IntStream.range(0, funded)
            .mapToObj(i -> KeyPair.ofSeed(Sha256.plain(Bytes.utf8("payer " + i)).bytes()))
            .toList();
    network =
        LiveNetwork.found(directory, 4, Lists.transform(accounts, KeyPair::publicKey), List.of());
    observer = createObserver("observer");
    if (hasSentries) {
      hideValidators();
    }
    List<LiveMember> nodes = new ArrayList<>(network.members());
    nodes.addAll(sentries);
    nodes.add(observer);
    for (LiveMember node : nodes) {
      set(node, "mempool.max-transactions = " + mempool);
      network.start(node);
    }
    await("blocks at the observer", () -> observer.height(ChainKind.ALPHA) > 3);
  }

  private LiveMember createObserver(String name) throws IOException {
    LiveMember node = network.newcomer(name, List.of("--observer"));
    HomeSetup.QUIET.importGenesis(directory.resolve("genesis"), node.home());
    return node;
  }

  private void hideValidators() throws IOException {
    for (LiveMember validator : network.members()) {
      LiveMember sentry = createObserver("sentry-of-" + validator.name());
      String address = sentry.nodeKeys().publicKey().hex() + "@127.0.0.1:" + sentry.p2pPort();
      set(sentry, "p2p.guarded-peers = [\"" + validator.nodeKeys().publicKey().hex() + "\"]");
      set(validator, "p2p.sentries = [\"" + address + "\"]");
      set(validator, "p2p.peers = []");
      sentries.add(sentry);
    }
    String all = Lists.transform(sentries, one -> "\"127.0.0.1:" + one.p2pPort() + "\"").toString();
    for (LiveMember node : sentries) {
      set(node, "p2p.peers = " + all);
    }
    set(observer, "p2p.peers = " + all);
  }

  private static void set(LiveMember node, String setting) throws IOException {
    Files.writeString(
        node.home().resolve("config/adn.conf"), "\nadn." + setting, StandardOpenOption.APPEND);
  }

  private SignedTransaction sign(KeyPair from, long sequence, Payload payload) {
    return TestChains.sign(network.pair().chain(ChainKind.ALPHA), from, sequence, payload);
  }

  private List<SignedTransaction> pay(KeyPair from, long first, long end) {
    return LongStream.range(first, end)
        .mapToObj(i -> sign(from, i, TestChains.pay(from.publicKey(), 1)))
        .toList();
  }

  /** Posts a batch to the observer, and returns how many transfers it has accepted. */
  private int post(List<SignedTransaction> batch, Optional<String> remoteAddress) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://127.0.0.1:" + observer.restPort() + "/network/transaction/batch"))
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofByteArray(BatchBody.encode(batch).toArray()));
    remoteAddress.ifPresent(address -> request.header("X-Forwarded-For", address));
    try {
      String answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
      return (int)
          Json.parse(answer).path("results").valueStream().filter(r -> r.hasNonNull("id")).count();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private long countPaid(KeyPair account) {
    return countPaid(account, "alpha");
  }

  private long countPaid(KeyPair account, String chain) {
    Address address = new Address(network.pair().network(), account.publicKey());
    return observer
        .ask("/network/program/credits." + chain + "/mapping/account/" + address)
        .orElseThrow()
        .at("/value/next_sequence")
        .asLong();
  }

  private static void pause(Duration time) {
    Waiting.until(time, time, () -> false);
  }

  /**
   * The payer's entry is one of the validators, and each is away for six seconds in turn. It hangs
   * before it is killed, so that the observer goes on sending to it.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBusyPayerRecoversFromARollingRestart(boolean hasSentries) throws IOException {
    start(1, 5_000, hasSentries);
    KeyPair payer = accounts.getFirst();
    long sent = 0;
    for (int tick = 0; tick < 4 * 60; tick++) {
      if (tick < 4 * 40) {
        LiveMember away = network.members().get(tick / 40);
        switch (tick % 40) {
          case 0 -> network.simulated(away).pause(true);
          case 20 -> network.kill(away);
          case 24 -> network.start(away);
          default -> {}
        }
      }
      sent += post(pay(payer, sent, sent + 25), LOCAL);
      pause(Duration.ofMillis(250));
    }

    assertThat(sent).as("nearly all were accepted").isGreaterThan(5_500);
    assertThat(sent - countPaid(payer)).as("what two blocks take").isLessThan(500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBurstThatWaitsWhenItIsToldToIsPaidInFull(boolean hasSentries) throws IOException {
    start(40, 250, hasSentries);
    assertBurstIsPaid(Duration.ofSeconds(30));
  }

  /** Behind its sentry, a validator that returns no credit also stalls the link to that sentry. */
  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void aBurstIsPaidInFullAlthoughAValidatorSwallowsIt(boolean hasSentries, boolean returnsCredit)
      throws IOException {
    start(40, 250, hasSentries);
    LiveMember dishonest = network.members().getLast();
    network.kill(dishonest);
    SwallowingNode.start(network, dishonest, returnsCredit);
    pause(BLOCK.multipliedBy(5));

    assertBurstIsPaid(Duration.ofSeconds(40));

    assertThat(SwallowingNode.countSwallowed(network, dishonest)).isGreaterThan(400);
  }

  @Test
  @Timeout(1_200)
  void aBurstOfThreeTimesTheDefaultQuotaIsPaidInFull() throws IOException {
    start(400, 5_000, false);
    assertBurstIsPaid(Duration.ofSeconds(30));
  }

  /** Each burst is several times a link's credit, and both share the connections. */
  @Test
  void burstsWithTheLongestMemoOnBothChainsArePaidInFull() throws IOException {
    start(2, 1_000, true);
    await("Delta at the observer", () -> observer.height(ChainKind.DELTA) > 1);
    Bytes memo = Bytes.of(new byte[Payload.TransferPublic.MAX_MEMO_BYTES]);
    var payment =
        new Payload.TransferPublic(
            accounts.getFirst().publicKey(), 1, memo, Bytes.EMPTY, 0, false, Long.MAX_VALUE);
    int each = 600;
    int refusals = 0;
    for (KeyPair account : accounts) {
      for (int first = 0; first < each; first += 50) {
        for (ChainKind kind : ChainKind.values()) {
          List<SignedTransaction> all =
              LongStream.range(first, first + 50)
                  .mapToObj(i -> TestChains.sign(network.pair().chain(kind), account, i, payment))
                  .toList();
          refusals += postAll(all);
        }
      }
    }

    assertThat(refusals).as("the burst had to wait").isPositive();
    for (String chain : List.of("alpha", "delta")) {
      Waiting.until(
          Duration.ofSeconds(30),
          BLOCK,
          () -> accounts.stream().allMatch(one -> countPaid(one, chain) == each));
      assertThat(accounts).map(one -> countPaid(one, chain)).containsOnly((long) each);
    }
  }

  /** Posts until all are accepted, and returns how often it had to wait. */
  private int postAll(List<SignedTransaction> all) {
    int refusals = 0;
    int end = all.size();
    for (int sent = post(all, LOCAL); sent < end; sent += post(all.subList(sent, end), LOCAL)) {
      assertThat(++refusals).isLessThan(1_000);
      pause(Duration.ofMillis(250));
    }
    return refusals;
  }

  private void assertBurstIsPaid(Duration afterTheLast) {
    int each = 80;
    int refusals = 0;
    for (KeyPair account : accounts) {
      refusals += postAll(pay(account, 0, each));
    }

    assertThat(refusals).as("the burst had to wait").isBetween(1, 999);
    Waiting.until(
        afterTheLast, BLOCK, () -> accounts.stream().allMatch(one -> countPaid(one) == each));
    assertThat(accounts).map(this::countPaid).containsOnly((long) each);
  }

  /** Each hostile queue begins with a transfer that is valid for as few blocks as a node allows. */
  @Test
  void aFloodFromOneSubnetNeitherShutsOutNorDelaysAnother() throws IOException {
    start(61, 400, false);
    KeyPair honest = accounts.getLast();
    int hostileRefused = 0;
    for (int round = 0; round < 12; round++) {
      long last = observer.height(ChainKind.ALPHA) + 3;
      for (KeyPair fresh : accounts.subList(5 * round, 5 * round + 5)) {
        List<SignedTransaction> queue = new ArrayList<>(pay(fresh, 1, 100));
        queue.addFirst(sign(fresh, 0, TestChains.payUntil(fresh.publicKey(), 1, last)));
        hostileRefused += queue.size() - post(queue, Optional.of("192.0.2." + round));
      }

      assertThat(post(pay(honest, round, round + 1), Optional.of("198.51.100.1"))).isOne();
      long sent = round + 1;
      assertThat(Waiting.until(BLOCK.multipliedBy(3), () -> countPaid(honest) == sent)).isTrue();
    }
    assertThat(hostileRefused).as("the flood had filled the common part").isGreaterThan(2_000);
  }
}
