package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.actor.BoundedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches for violations of the promise in {@code docs/trust.md}. Each seed generates a true
 * {@link Story}. In each trial, an {@link Adversary} composes lies about it for the node's real
 * code. The generated truth alone judges the result.
 *
 * <p>{@code -Dtrust.seeds=FIRST-LAST} selects other seeds, and {@code -Dtrust.trial=N} one trial of
 * each.
 */
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TrustSearchTest {
  private static final int DEFAULT_SEEDS = 9;
  private static final int MAX_FAILURES = Integer.getInteger("trust.failures", 1);

  private final Coverage coverage = new Coverage();
  private final BoundedMap<Integer, Network> networks = new BoundedMap<>(DEFAULT_SEEDS);

  private record Network(Story truth, Supplier<Veteran> veteran) {
    /** The first trial of a verifier asks an honest node. */
    Optional<Veteran> source(int trial) {
      return trial == 0 ? Optional.of(veteran.get()) : Optional.empty();
    }
  }

  private interface Trial {
    void run(Network network, Adversary adversary, int number) throws IOException;
  }

  @Test
  void aNodeUnderAttackBuildsItsCertificatesAndStartsAgain(TestInfo test, @TempDir Path directory) {
    search(
        test,
        1,
        (network, adversary, number) ->
            network.veteran().get().assertStarts(Files.createTempDirectory(directory, "home")));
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
        });
  }

  @Test
  void aNewMemberAwaitsTheUpgradeAndInheritsTheTrueAccounts(TestInfo test) {
    search(test, 3, (network, adversary, number) -> ImportTrial.runAll(adversary));
  }

  @Test
  void proofVerifyAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) {
    search(
        test,
        6,
        (network, adversary, number) ->
            new VerifierTrial(adversary, network.source(number), false, directory).proofVerify());
  }

  @Test
  void certificateVerifyAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) {
    search(
        test,
        8,
        (network, adversary, number) ->
            new VerifierTrial(adversary, network.source(number), true, directory)
                .certificateVerify());
  }

  @Test
  void theWalletAcceptsOnlyTheTruth(TestInfo test, @TempDir Path directory) throws IOException {
    try (ApiServer server = new ApiServer()) {
      search(
          test,
          3,
          (network, adversary, number) ->
              new VerifierTrial(adversary, network.source(number), true, directory).wallet(server));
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
                  .console(server, console));
    }
  }

  /** Runs the trials of every seed. The default seeds must also meet every expected event. */
  private void search(TestInfo test, int trials, Trial trial, String... expected) {
    String method = test.getTestMethod().orElseThrow().getName();
    List<AssertionError> failures = new ArrayList<>();
    long t0 = ProcessHandle.current().info().totalCpuDuration().get().toMillis(); // DEBUG
    for (int seed : range("trust.seeds", 1, DEFAULT_SEEDS)) {
      for (int number : range("trust.trial", 0, trials - 1)) {
        try {
          Network network = network(seed);
          trial.run(
              network,
              new Adversary(network.truth(), new Dice(seed, method + number), coverage),
              number);
        } catch (AssertionError | IOException | RuntimeException e) {
          if (MAX_FAILURES > 1) {
            System.out.println(
                "F "
                    + method.substring(0, 10)
                    + " "
                    + seed
                    + "/"
                    + number
                    + " "
                    + Ascii.truncate(
                        e.toString()
                            .replaceAll("\\s+", " ")
                            .replace("java.lang.AssertionError: ", ""),
                        330,
                        "")
                    + (e instanceof AssertionError
                        ? ""
                        : Stream.of(e.getStackTrace())
                            .filter(x -> x.toString().contains("alphadelta"))
                            .limit(5)
                            .map(x -> x.getFileName() + ":" + x.getLineNumber())
                            .toList()));
            failures.add(null);
            if (failures.size() < MAX_FAILURES) continue;
            return;
          } // DEBUG
          throw new AssertionError(
              "replay: mvn test -Dtest='TrustSearchTest#%s' -Dtrust.seeds=%s -Dtrust.trial=%s%n%s"
                  .formatted(method, seed, number, e),
              e);
        }
      }
    }
    System.out.println(
        method
            + " cpu "
            + (ProcessHandle.current().info().totalCpuDuration().get().toMillis() - t0)
            + " "
            + coverage.seen().stream().filter(printed::add).toList()); // DEBUG
    if (System.getProperty("trust.seeds") == null) {
      assertThat(coverage.seen()).containsAll(List.of(expected));
    }
  }

  Set<String> printed = new HashSet<>(); // DEBUG

  private static int[] range(String property, int first, int last) {
    List<String> ends =
        Splitter.on('-').splitToList(System.getProperty(property, first + "-" + last));
    return IntStream.rangeClosed(
            Integer.parseInt(ends.getFirst()), Integer.parseInt(ends.getLast()))
        .toArray();
  }

  private Network network(int seed) {
    if (networks.get(seed).isEmpty()) {
      Story truth = TruthGenerator.generate(seed);
      networks.put(
          seed,
          new Network(
              truth,
              Suppliers.memoize(
                  () -> new Veteran(new Adversary(truth, new Dice(seed, "veteran"), coverage)))));
    }
    return networks.get(seed).orElseThrow();
  }
}
