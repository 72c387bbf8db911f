package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Keeps nodes away from the activation height, and the home of another one as it was before that
 * height.
 */
final class LateNodes {
  private static final String STEP = "late";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final List<Participant> absent;
  private final Participant restored;

  /** {@code restored}: the owner of the old copy, who takes part in the upgrade. */
  LateNodes(
      RunContext run,
      BootstrappedNetwork network,
      Collection<Participant> absent,
      Participant restored) {
    this.run = run;
    this.network = network;
    this.absent = absent.stream().sorted(Comparator.comparing(Participant::name)).toList();
    this.restored = restored;
  }

  /**
   * Stops those who miss the upgrade and saves a home. With its owner away too the others have no
   * quorum, so that no block is made meanwhile.
   */
  void begin(long activation) {
    run.begin(STEP, "stop " + absent + ", and back up the home of " + restored);
    Stream.concat(absent.stream(), Stream.of(restored)).forEach(run::stop);
    List<Participant> others =
        network.founders().stream()
            .filter(node -> !absent.contains(node) && !node.equals(restored))
            .toList();
    Generation source = network.first().generation();
    long height = run.watch(others).now().height(others.get(0).name(), source, ChainKind.ALPHA);
    run.runLog()
        .check(
            Check.of(
                STEP + ".before",
                height >= 0 && height < activation,
                "Alpha height " + height + ", " + (activation - height) + " before activation",
                "a height before " + activation));
    run.command(STEP, List.of("cp", "-a", home(), backup()));
    run.start(restored, false);
  }

  /**
   * Starts the old copy with the present configuration. It knows less than the chain of what its
   * key has signed, so the node stops before it signs; it goes on with its newest home.
   */
  void refuseBackup() {
    String newest = home() + ".newest";
    String configuration = "/config/adn.conf";
    run.begin(STEP, restored + " is stopped, and its home replaced by the backup");
    run.stop(restored);
    run.command(STEP, List.of("mv", home(), newest));
    run.command(STEP, List.of("mv", backup(), home()));
    run.command(STEP, List.of("cp", newest + configuration, home() + configuration));
    run.start(restored, false);
    int exitCode = run.processes().awaitEnd(restored.name(), Watch.STANDSTILL);
    run.runLog()
        .check(
            Check.of(
                STEP + ".refused",
                exitCode == ExitCode.SAFETY_STOP,
                restored + " ended with exit code " + exitCode,
                "exit code " + ExitCode.SAFETY_STOP));
    run.begin(STEP, restored + " is started with its newest home");
    run.command(STEP, List.of("mv", home(), backup()));
    run.command(STEP, List.of("mv", newest, home()));
    run.start(restored, false);
  }

  private String home() {
    return restored.home().toString();
  }

  private String backup() {
    return home() + ".backup";
  }

  /** No node has seen a key sign twice, or on a chain that it had left. */
  static Check noOffence(String step, List<Participant> nodes) {
    List<String> found = new ArrayList<>();
    for (Participant node : nodes) {
      JsonNode evidence = ConsensusStep.demand(node, "/v1/evidence");
      if (evidence.path("count").asInt(-1) != 0) {
        found.add(node + ": " + evidence.path("evidence"));
      }
    }
    return Check.of(
        step + ".evidence",
        found.isEmpty(),
        found.isEmpty() ? "no offence at " + nodes.size() + " nodes" : found.toString(),
        "no offence");
  }
}
