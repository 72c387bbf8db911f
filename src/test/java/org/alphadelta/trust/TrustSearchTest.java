package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.node.runtime.BoundedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches for violations of the promise in {@code docs/background/trust.md}. Each seed generates a
 * true {@link NetworkStory}. In each trial, an {@link KeyHolder} composes lies about it for the
 * node's real code. The generated truth alone judges the result.
 *
 * <p>Only seed 1 runs by default. {@code -Dtrust.seeds=FIRST-LAST} selects others, and {@code
 * -Dtrust.trial=N} one trial of each.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("campaign")
class TrustSearchTest {
  /** Together, the seeds from 1 up to this one meet every expected event. */
  private static final int COVERING_SEEDS = 9;

  private final BoundedMap<Integer, Network> networks = new BoundedMap<>(COVERING_SEEDS);

  private record Network(NetworkStory truth, Supplier<Veteran> veteran) {
    /** The first trial of a verifier asks an honest node. */
    Optional<Veteran> source(int trial) {
      return trial == 0 ? Optional.of(veteran.get()) : Optional.empty();
    }
  }

  private interface Trial {
    void run(Network network, KeyHolder adversary, int number) throws IOException;
  }

  @Test
  void aNodeUnderAttackBuildsItsCertificatesAndStartsAgain(TestInfo test, @TempDir Path directory) {
    search(
        test,
        1,
        (network, adversary, number) ->
            network
                .veteran()
                .get()
                .assertStarts(Files.createTempDirectory(directory, "home"), adversary.coverage()),
        "journaled a second attestation",
        "kept a rival certificate",
        "handover");
  }

  @Test
  void aJoinerAcceptsOnlyTheTruthAndFinishesOrAsksForAPin(TestInfo test) {
    search(
        test,
        8,
        (network, adversary, number) -> {
          JoinTrial trial = new JoinTrial(adversary, network.veteran().get());
          try {
            trial.run();
          } catch (AssertionError e) {
            throw new AssertionError(trial + ": " + e.getMessage(), e);
          }
        },
        "Attestations attestation-bad-signature",
        "ParametersResponse parameters-wrong",
        "ChangesResponse wrong-committee",
        "ChangesResponse pin-contradicted",
        "SnapshotResponse snapshot-wrong",
        "SnapshotResponse snapshot-mismatched",
        "SnapshotResponse committee-replaced",
        "OutlineResponse state-wrong-outline",
        "ChunkResponse state-wrong-chunk",
        "AncestorResponse ancestor-proof-wrong",
        "BlocksResponse not-ancestor",
        "BlocksResponse certificate-too-little-weight",
        "asked for a pin",
        "joined from a snapshot",
        "joined from block 1",
        "joined with a recent pin",
        "joined with an old pin",
        "returned after an absence");
  }

  @Test
  void aNewMemberAwaitsTheUpgradeAndInheritsTheTrueAccounts(TestInfo test) {
    search(
        test,
        5,
        (network, adversary, number) -> ImportTrial.runAll(adversary),
        "InheritanceResponse certificate-too-little-weight",
        "attested before block 1",
        "inherited before block 1");
  }

  @Test
  void proofVerifyAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) {
    search(
        test,
        6,
        (network, adversary, number) ->
            new VerifierTrial(adversary, network.source(number), false, directory).proofVerify(),
        "proof committee-replaced",
        "proof histories-differ",
        "proof pin-contradicted");
  }

  @Test
  void certificateVerifyAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) {
    search(
        test,
        8,
        (network, adversary, number) ->
            new VerifierTrial(adversary, network.source(number), true, directory)
                .certificateVerify(),
        "certificate accepted the truth",
        "certificate certificate-too-few",
        "certificate pin-contradicted");
  }

  @Test
  void theWalletAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) throws IOException {
    try (ApiServer server = new ApiServer()) {
      search(
          test,
          3,
          (network, adversary, number) ->
              new VerifierTrial(adversary, network.source(number), true, directory).wallet(server),
          "wallet committee-replaced",
          "wallet histories-differ",
          "wallet pin-contradicted");
    }
  }

  @Test
  void theConsoleAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) throws IOException {
    try (ApiServer server = new ApiServer();
        ConsoleVerifier console = new ConsoleVerifier(directory)) {
      search(
          test,
          3,
          (network, adversary, number) ->
              new VerifierTrial(adversary, network.source(number), true, directory)
                  .console(server, console),
          "console committee-replaced",
          "console not-attested",
          "console pin-contradicted");
    }
  }

  /** Runs the trials of every seed. A broad search must also meet every expected event. */
  private void search(TestInfo test, int trials, Trial trial, String... expected) {
    String method = test.getTestMethod().orElseThrow().getName();
    Coverage coverage = new Coverage();
    int[] seeds = range("trust.seeds", 1, 1);
    for (int seed : seeds) {
      for (int number : range("trust.trial", 0, trials - 1)) {
        try {
          Network network = network(seed);
          trial.run(
              network,
              new KeyHolder(network.truth(), new NamedRandom(seed, method + number), coverage),
              number);
        } catch (AssertionError | IOException | RuntimeException e) {

          throw new AssertionError(
              "replay: mvn test -Dtest='TrustSearchTest#%s' -Dtrust.seeds=%s -Dtrust.trial=%s%n%s"
                  .formatted(method, seed, number, e),
              e);
        }
      }
    }

    if (seeds[0] == 1 && seeds.length >= COVERING_SEEDS) {
      assertThat(coverage.seen()).containsAll(List.of(expected));
    }
  }

  private static int[] range(String property, int first, int last) {
    List<String> ends =
        Splitter.on('-').splitToList(System.getProperty(property, first + "-" + last));
    return IntStream.rangeClosed(
            Integer.parseInt(ends.getFirst()), Integer.parseInt(ends.getLast()))
        .toArray();
  }

  private Network network(int seed) {
    if (networks.get(seed).isEmpty()) {
      NetworkStory truth = TruthGenerator.generate(seed);
      networks.put(
          seed,
          new Network(
              truth,
              Suppliers.memoize(
                  () ->
                      new Veteran(
                          new KeyHolder(
                              truth, new NamedRandom(seed, "veteran"), new Coverage())))));
    }
    return networks.get(seed).orElseThrow();
  }
}
