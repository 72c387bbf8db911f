package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.flood.FloodKind.Trait;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the attacks inside whole nodes. Each must fire, and its victim must give the expected
 * reason.
 */
@NotInMainnetBuild
@Tag("simulated")
@ResourceLock(Simulated.SANDBOX)
class AttacksIT {
  private static final int HEIGHTS_PER_FLOOD = 3;

  /** Long enough for two turns as the proposer. */
  private static final int HEIGHTS_FOR_BLOCKS = 10;

  /** The joiner's reason depends on whether the same governor's true attestation came first. */
  private static final String FALSE_ATTESTATION =
      "genesis.attested-twice|genesis.progress .*(not the trusted genesis|governors disagree)";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Tag("full")
  @Tag("long")
  @Test
  void aByzantineNodeMisleadsNeitherAJoinerNorAnUpgrade() throws IOException {
    Result result = assertWithstood(read("byzantine"), Mode.SIM);
    assertThat(result.properties())
        .filteredOn(
            property -> Set.of("right-genesis", "governance-rules").contains(property.name()))
        .hasSize(2)
        .allMatch(property -> property.checked() > 0);
  }

  @Tag("full")
  @Tag("long")
  @ParameterizedTest(name = "{index}")
  @MethodSource("others")
  void everyOtherAttackFiresAndIsWithstood(String scenario) {
    assertWithstood(scenario, Mode.SIM);
  }

  @Tag("full")
  @Tag("long")
  @ParameterizedTest(name = "{index}")
  @MethodSource("allFloods")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void realProcessesWithstandEveryFlood(String scenario) {
    assertWithstood(scenario, Mode.REAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"turncoats", "key-thief"})
  @Tag("full")
  @Tag("long")
  void attacksWithChangingKeysAreWithstood(String name) throws IOException {
    ChaosRun.text(read(name)).assertValid();
  }

  private Result assertWithstood(String scenario, Mode mode) {

    Outcome outcome = ChaosRun.text(scenario).on(mode).run(directory);
    assertThat(outcome.verdict())
        .as("%s", String.join("\n", ResultText.lines(outcome.toJson())))
        .isEqualTo(Verdict.VALID);
    RunDirectory files = new RunDirectory(directory);
    List<Event> events = AttackRecord.read(files);
    for (Result.RuleCount rule : outcome.result().rules()) {
      assertRefused(rule.does(), new AttackRecord(files, events, rule.id()));
    }
    return outcome.result();
  }

  private static void assertRefused(String attack, AttackRecord run) {
    switch (attack) {
      case "forged-genesis", "huge-genesis", "wrong-params" ->
          run.assertGoodbye("parameters-wrong");
      case "lying-governors" -> run.assertGoodbye("attestation has an invalid signature");
      case "forged-snapshot" -> run.assertGoodbye("snapshot-wrong.*certificate-");

      case "early-swap" -> run.assertGoodbye("bad-signature|upgrade certificate is invalid");
      case "split-genesis", "rogue-delta" -> run.assertLogged(FALSE_ATTESTATION);
      case "false-readiness" -> run.assertLogged("genesis-differs");
      case "costly-proposal" -> run.assertLogged("proposal-over-budget");
      case "retired-keys" -> {
        run.assertGoodbye("not-a-member");
        run.assertLogged("genesis.rival-certificate.*pin-contradicted");
      }
      case "bad-relay" -> run.assertLoggedByAddressee("the tunnel delays messages");
      case "double-attestation" -> run.assertDefence("evidence");
      // The mempool counts its reason only in a metric. The property governance-rules shows that
      // no block holds these votes.
      case "vote-flip", "late-vote" -> run.assertArrived();
      // An old anchor is valid, and a node waits for an Alpha block that it does not have yet.
      case "extreme-anchor", "lying-alpha" -> run.assertArrived();
      // Nobody stays on the old chains to read these signatures. DepartedKeyIT has such nodes.
      case "late-stop" -> run.assertFired();
      // Silence and slowness have no refusal: the joiner turns to other peers.
      case "withheld-genesis", "slow-genesis", "delay" -> run.assertFired();
      // Nobody learns of a swallowed transfer. The verdict shows that the clients were served.
      case "swallow-transfers" -> run.assertFired();
      // It fires once the relay holds a rival, and the observer its twin.
      case "rival-transfers" -> run.assertServed("bystander");
      // A flood fires once its victims have handled it. Its connections are not in the history.
      default ->
          assertThat(attack)
              .as("%s needs an expected refusal, unless it is a flood", attack)
              .isEqualTo(Rule.FLOOD);
    }
  }

  @Test
  void theScenariosNameEveryAttack() throws IOException {
    Catalog catalog = new Catalog(Attacks.behaviors().entries());
    assertThat(
            Stream.concat(
                    Stream.of(read("byzantine"), read("turncoats"), read("key-thief")),
                    Stream.concat(others().stream(), allFloods().stream()))
                .flatMap(
                    text ->
                        ScenarioReader.read("test", text, ChaosCatalog.builtIn().names())
                            .rules()
                            .stream())
                .map(Rule::does))
        .containsAll(catalog.names(CatalogEntry.Category.BEHAVIOUR));
  }

  static List<String> others() throws IOException {
    return List.of(
        read("forger"),
        read("joining-1"),
        read("joining-2"),
        read("attested-twice"),
        read("remaining"),
        read("bad-relay"),
        read("censor"),
        read("rivals"),
        Resources.toString(
            Resources.getResource("chaos/scenarios/retired-quorum.conf"), StandardCharsets.UTF_8));
  }

  static List<String> allFloods() {
    return List.of(floods("v4", true), floods("x", false));
  }

  private static String read(String name) throws IOException {
    return Resources.toString(
        Resources.getResource(AttacksIT.class, name + ".conf"), StandardCharsets.UTF_8);
  }

  /** Returns a scenario in which one node runs floods, one after the other. */
  private static String floods(String node, boolean ofMembers) {
    StringBuilder text = new StringBuilder("end.at-most = 15m\nbyzantine." + node + " = [\n");
    int height = 4;
    for (FloodKind kind : FloodKind.values()) {
      if (!kind.has(Trait.COMMAND_ONLY) && kind.has(Trait.NEEDS_VALIDATOR) == ofMembers) {
        int first = height;
        height +=
            kind == FloodKind.FULL_BLOCKS || kind == FloodKind.EVERY_FRAME
                ? HEIGHTS_FOR_BLOCKS
                : HEIGHTS_PER_FLOOD;
        text.append(
            "{ does = flood, kind = %s, heights = \"%d-%d\" }\n"
                .formatted(kind, first, height - 1));
      }
    }
    return text + "]\n";
  }
}
