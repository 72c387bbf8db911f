package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.harness.Memory;
import org.alphadelta.store.disk.HomeLayout;

/** The last checks of a run: memory use, the journals and the duration. */
record FinalChecks(Inspector check, Scene scene) {
  void memory(long limitMib) {
    check.log().step("memory", "Measure the resident memory of every validator");
    Map<String, Long> mib = new TreeMap<>(Maps.toMap(scene.stage().running(), this::residentMib));
    scene.inspected(
        "memory",
        mib.values().stream().allMatch(one -> 0 < one && one < limitMib),
        mib + " MiB, with a limit of " + limitMib);
  }

  private long residentMib(String node) {
    try {
      return Memory.of(scene.pid(scene.node(node).name()).orElse(0L)).nowMib();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Checks that the founders have recorded the same decision, and that each journal explains it.
   */
  void decisions(List<String> founders) {
    check.log().step("journals", "Compare the upgrade decision in all journals");
    List<List<String>> decisions =
        founders.stream()
            .map(
                node ->
                    scene
                        .terminal()
                        .adn("journal show ratifier --home %s", journal(node))
                        .path("records")
                        .findValuesAsText("sentence"))
            .distinct()
            .toList();
    scene.inspected(
        "journals.compared",
        decisions.size() == 1 && decisions.getFirst().size() == 1,
        founders.size() + " journals hold these decisions: " + decisions);
    Predicate<String> explained =
        node ->
            founders.contains(node)
                ? explains("upgrade", node)
                    && scene
                            .terminal()
                            .type("journal diff %s %s", journal("v1"), journal(node))
                            .exitCode()
                        == 0
                : explains("join", node);
    check.expect(
        "journals.explained",
        scene.stage().running().stream().filter(explained.negate()).toList(),
        List.of(),
        founders.size()
            + " journals explain the upgrade and agree, and any other explains its join");
  }

  /** Returns the home that has a node's first journal, which a handover moves to the archive. */
  private Path journal(String node) {
    HomeLayout home = new HomeLayout(scene.node(node).home());
    return (Files.exists(home.upgradeInfo()) ? home.archive() : home).home();
  }

  private boolean explains(String subject, String node) {
    return restsOn(
        scene
            .terminal()
            .adn("journal explain %s --home %s", subject, journal(node))
            .path("sentences"),
        scene.terminal().adn("journal show --home %s", journal(node)).path("records"));
  }

  /** Returns whether there are sentences, and each cites only events that are among the records. */
  static boolean restsOn(JsonNode sentences, JsonNode records) {
    List<String> known =
        records
            .valueStream()
            .map(one -> one.path("stream").asText() + " " + one.path("sequence").asText())
            .toList();
    return !sentences.isEmpty()
        && sentences
            .valueStream()
            .map(one -> one.path("events").valueStream().map(JsonNode::asText).toList())
            .allMatch(cited -> !cited.isEmpty() && known.containsAll(cited));
  }

  void journals() {
    Map<String, Boolean> verified = check.log().journals();
    check.expect(
        RunLog.JOURNALS,
        verified,
        Maps.toMap(verified.keySet(), any -> true),
        verified.size() + " journals verified");
  }

  /** Reports the duration, which can fail only if there is a limit. */
  void time(long limitSeconds) {
    double seconds = check.log().seconds();
    scene.inspected(
        "time",
        limitSeconds == 0 || seconds <= limitSeconds,
        String.format(
            Locale.ROOT,
            "%.1f s on %d cores (%s)",
            seconds,
            Runtime.getRuntime().availableProcessors(),
            limitSeconds == 0 ? "target: under 120 s on 2" : "limit: " + limitSeconds + " s"));
  }
}
