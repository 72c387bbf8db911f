package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.EvidenceJson;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Prepares the test of nodes that miss an upgrade. Before the activation height, it stops those
 * nodes and backs up the home directory of one other node.
 */
final class LateNodes {
  private static final String STEP = "late";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final List<Participant> absent;
  private final Participant restored;

  /**
   * Creates the step. The node {@code restored} takes part in the upgrade and is later started from
   * its backup.
   */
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
   * Stops the nodes that are to miss the upgrade. Also stops one other node briefly, to back up its
   * home directory. During the backup the running validators have no quorum, so the chain cannot
   * reach the activation height.
   */
  void begin(long activation) {
    run.begin(STEP, "Stop " + absent + ", and back up the home of " + restored);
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
                "Alpha height "
                    + height
                    + ", "
                    + (activation - height)
                    + " blocks before activation",
                "a height before " + activation));
    run.command(STEP, List.of("cp", "-a", home(), backup()));
    run.start(restored, false);
  }

  /**
   * Checks that a validator refuses to sign after it is restored from an old backup. The chain
   * holds signatures of this validator that the backup does not know of, so the node must exit.
   * Afterwards the node is restarted from its up-to-date directory.
   */
  void refuseBackup() {
    String newest = home() + ".newest";
    String configuration = "/config/adn.conf";
    run.begin(STEP, restored + " is restored from its old backup and must refuse to sign");
    run.stop(restored);
    run.command(STEP, List.of("mv", home(), newest));
    run.command(STEP, List.of("mv", backup(), home()));
    run.command(STEP, List.of("cp", newest + configuration, home() + configuration));
    run.start(restored, false);
    int exitCode = run.processes().awaitEnd(restored.name(), Watch.STALL_TIMEOUT);
    run.runLog()
        .check(
            Check.of(
                STEP + ".refused",
                exitCode == ExitCode.SAFETY_STOP,
                restored + " exited with code " + exitCode,
                "exit code " + ExitCode.SAFETY_STOP));
    run.begin(STEP, restored + " restarts from its newest home");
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

  /** Checks that no node holds evidence of double signing, or of signing after leaving a chain. */
  static Check noOffence(String step, List<Participant> nodes) {
    List<String> found = new ArrayList<>();
    for (Participant node : nodes) {
      EvidenceJson evidence = node.require("/v1/evidence", EvidenceJson.class);
      if (evidence.count() != 0) {
        found.add(node + ": " + Json.tree(evidence.evidence()));
      }
    }
    return Check.of(
        step + ".evidence",
        found.isEmpty(),
        found.isEmpty()
            ? "no evidence of misbehaviour on " + nodes.size() + " nodes"
            : found.toString(),
        "no evidence");
  }
}
