package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.ConditionsJson;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.HomeLayout;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops two of four validators. Until they return, the others must report the stall and name them
 * in the readiness check, status, metrics, log and journal. The same network shows the other
 * conditions that need real peers or files: a low disk, an open proposal and a wrong pin file.
 */
@NotInMainnetBuild
@Simulated
class StandstillIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  private static final ChainTiming TIMING = ChainTiming.running(200);

  /** A limit that no disk meets. */
  private static final Map<String, String> LOW_DISK =
      Map.of(ConfigKeys.DISK_WARN.environmentVariable(), "100000000");

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir private Path directory;

  /** The number of log lines to skip, because a slow start may already have logged stalls. */
  private int linesBefore;

  @Test
  void aChainWithoutAQuorumSaysWhoIsMissingUntilTheyAreBack() throws Exception {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, TIMING)) {
      List<LiveMember> all = network.members();
      List<LiveMember> gone = all.subList(2, 4);
      network.start(all.getFirst(), LOW_DISK);
      all.subList(1, 4).forEach(network::start);
      LiveMember joiner = startWithWrongPins(network);
      all.forEach(member -> await("ready", () -> isReady(member)));
      // For the first few seconds, even a validator that has sent nothing counts as present.
      await(
          "all heard",
          () -> all.getFirst().height(ChainKind.DELTA) >= 10 && seesAll(all.getFirst()));
      showsWhatElseIsWrong(network, joiner);
      linesBefore = Files.readAllLines(network.log(all.getFirst())).size();

      for (LiveMember member : gone) {
        network.simulated(member).pause(true);
      }
      all.subList(0, 2).forEach(member -> await("not ready", () -> !isReady(member)));
      reports(network, all.getFirst(), gone);

      for (LiveMember member : gone) {
        network.simulated(member).pause(false);
      }
      all.forEach(member -> await("ready again", () -> isReady(member)));
      await("the end of the stall", () -> stallOfAlpha(all.getFirst()).isEmpty());
      explains(all.getFirst(), gone);

      gone.forEach(network::kill);
      await("not ready after the kill", () -> !isReady(all.getFirst()));
      long height = all.getFirst().height(ChainKind.ALPHA);
      gone.forEach(network::start);
      all.forEach(member -> await("ready after the restart", () -> isReady(member)));
      await("blocks", () -> all.getFirst().height(ChainKind.ALPHA) > height);
    }
  }

  private static LiveMember startWithWrongPins(LiveNetwork network) throws IOException {
    LiveMember joiner = network.newcomer("joiner", List.of("--observer"));
    Pins other = new Pins(network.pair().network(), 0, new TreeSet<>(List.of(Actors.v(1))));
    Files.writeString(new HomeLayout(joiner.home()).pins(), PinFile.format(other));
    network.start(joiner);
    return joiner;
  }

  private static void showsWhatElseIsWrong(LiveNetwork network, LiveMember joiner) {
    await("wrong pins", () -> condition(joiner, "other-governors", "node").isPresent());
    network.kill(joiner);

    LiveMember first = network.members().getFirst();
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
    await("a needed vote", () -> condition(first, "vote-needed", upgrade.id()).isPresent());
    assertThat(OperatorCommands.status(first.home()))
        .contains(
            "disk-low",
            "docs/runbooks/resources.md#the-disk-is-full",
            "adn proposal show " + upgrade.id());
    upgrade.vote(first, "no");
    await("the vote", () -> condition(first, "proposal-open", upgrade.id()).isPresent());
    assertThat(condition(first, "vote-needed", upgrade.id())).isEmpty();
  }

  private static void explains(LiveMember member, List<LiveMember> gone) {
    List<String> explain = List.of("journal", "explain", "--home", member.home().toString());
    String[] names = gone.stream().map(LiveMember::label).toArray(String[]::new);
    Awaitility.await()
        .atMost(PATIENCE)
        .pollInSameThread()
        .untilAsserted(
            () ->
                assertThat(OperatorCommands.run(explain))
                    .contains(names)
                    .containsPattern(", for [^:]*: chain-stalled"));
  }

  private void reports(LiveNetwork network, LiveMember member, List<LiveMember> gone)
      throws IOException {
    List<String> names = gone.stream().map(LiveMember::address).toList();
    // Delta may stall first, and Alpha may stall before it reports both validators as missing.
    await(
        "both named for Alpha",
        () ->
            Stream.concat(names.stream(), Stream.of("last seen"))
                .allMatch(stallOfAlpha(member).map(ConditionJson::sentence).orElse("")::contains));
    assertThat(member.status().orElseThrow().chain(ChainKind.ALPHA).orElseThrow().activity())
        .isEqualTo("stalled");
    // The other running validator is also reported as missing whenever it is slow.
    Awaitility.await()
        .atMost(PATIENCE)
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(
            () -> {
              assertThat(get(member, "/readyz?verbose").body())
                  .contains("progress_alpha")
                  .contains(names);
              assertThat(get(member, "/metrics").body())
                  .containsPattern("adn_stalled\\{chain=\"alpha\"[^\n]* 1.0")
                  .containsPattern("adn_missing_validators\\{chain=\"alpha\"[^\n]* 2.0");
            });
    Awaitility.await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(String.join("", logged(network, member, "chain-stalled")))
                    .contains(gone.stream().map(LiveMember::label).toList()));
  }

  private static Optional<ConditionJson> stallOfAlpha(LiveMember member) {
    return condition(member, "chain-stalled", "alpha g0");
  }

  private static Optional<ConditionJson> condition(LiveMember member, String code, String subject) {
    return member.ask("/v1/node/conditions", ConditionsJson.class).stream()
        .flatMap(all -> all.conditions().stream())
        .filter(one -> one.code().equals(code) && one.subject().equals(subject))
        .findFirst();
  }

  private static boolean seesAll(LiveMember member) {
    return member
        .status()
        .flatMap(status -> LiveMember.chain(status, ChainKind.ALPHA))
        .map(ChainStatusJson::liveness)
        .filter(now -> now.online() == 4 && !now.stalled())
        .isPresent();
  }

  private List<String> logged(LiveNetwork network, LiveMember member, String pattern)
      throws IOException {
    return Files.readAllLines(network.log(member)).stream()
        .skip(linesBefore)
        .filter(line -> line.matches(".*" + pattern + ".*"))
        .toList();
  }

  private boolean isReady(LiveMember member) {
    try {
      return get(member, "/readyz").statusCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  private HttpResponse<String> get(LiveMember member, String path) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + member.restPort() + path);
    try {
      return http.send(
          HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(10)).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
