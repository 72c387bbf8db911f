package org.alphadelta.chaos.behavior;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.search.EngineRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the behaviours against honest nodes in the simulator. */
@Tag("campaign")
class SimulatedBehaviorsTest {
  /** Each validator proposes once before the calm period. */
  private static final String SMALL =
      """
      network.delta-starts-at = never
      load.transfers-per-second = 0
      calm.height = 5
      end.height = 6
      """;

  private static final Catalog CATALOG = ChaosCatalog.builtIn().names();

  private final List<Event> events = new ArrayList<>();

  static Stream<String> names() {
    return Behaviors.consensusAttacks().entries().stream().map(CatalogEntry::name);
  }

  private Result run(String text) {
    return EngineRunner.of(Behaviors.consensusAttacks(), List::of)
        .run(
            ScenarioReader.read("test", SMALL + text, CATALOG),
            entry -> events.add(entry.event()),
            () -> false);
  }

  private <E> List<E> events(Class<E> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @ParameterizedTest
  @MethodSource("names")
  void firesByItselfAndTheHonestValidatorsWithstandIt(String name) {
    Result result = run("byzantine.v4 = { does = " + name + " }");

    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
    assertThat(result.rules().getFirst().fired()).isPositive();
    assertThat(events(Event.NodeStopped.class)).isEmpty();
    if (name.startsWith("equivocate")) {
      assertThat(events(Event.EvidenceRecorded.class)).anyMatch(e -> !e.node().equals("v4"));
    }
    if (Set.of("impersonator", "cross-network-replay", "fake-polka", "bad-sync").contains(name)) {
      assertThat(events(Event.PeerDisconnected.class))
          .extracting(Event.PeerDisconnected::peer)
          .containsOnly("v4");
    }
    if (Set.of(
            "amnesia", "hidden-lock", "lone-polka", "stale-polka", "invalid-block", "lying-clock")
        .contains(name)) {
      assertThat(events(Event.BlockStored.class))
          .anyMatch(e -> e.block().certificate().orElseThrow().round() > 0);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{ does = equivocate-proposals }, { does = equivocate-votes }]",
        "{ does = equivocate-proposals }",
        "{ does = equivocate-votes }",
        "{ does = twin }"
      })
  void twoOfFourForkTheChainAndAreBothNamed(String rules) {
    Result result = run("byzantine { v3 = " + rules + ", v4 = " + rules + " }");

    assertThat(result.violatedProperties())
        .filteredOn(property -> property.name().equals("agreement"))
        .flatMap(Result.PropertyResult::findings)
        .flatMap(Result.Finding::culprits)
        .containsOnly("v3", "v4");
  }
}
