package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.ScenarioReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the attacks inside real nodes. A verdict is valid only if every rule has fired. */
@NotInMainnetBuild
class AttacksIT {
  private static final int HEIGHTS_PER_FLOOD = 3;

  /** Long enough for two turns as the proposer. */
  private static final int HEIGHTS_FOR_BLOCKS = 10;

  @Tag("full")
  @Test
  void aLiarMisleadsNeitherAJoinerNorAnUpgrade() throws IOException {
    Result result = ChaosRun.text(read("liar")).on(Mode.REAL).assertValid();
    assertThat(result.properties())
        .filteredOn(
            property -> Set.of("right-genesis", "governance-rules").contains(property.name()))
        .hasSize(2)
        .allMatch(property -> property.checked() > 0);
  }

  @Tag("full")
  @ParameterizedTest(name = "{index}")
  @MethodSource("others")
  void everyOtherAttackFiresAndIsWithstood(String scenario) {
    ChaosRun.text(scenario).on(Mode.REAL).assertValid();
  }

  @Test
  void theScenariosNameEveryAttack() throws IOException {
    Catalog catalog = new Catalog(Attacks.behaviors().entries());
    assertThat(
            Stream.concat(Stream.of(read("liar")), others().stream())
                .flatMap(text -> ScenarioReader.read("test", text, catalog).rules().stream())
                .map(Rule::does))
        .containsAll(names(catalog.entries(), true));
    // These cannot run on real processes. `adn chaos simulate --changes` draws them instead.
    assertThat(names(catalog.entries(), false))
        .containsExactlyInAnyOrder("departed-key", "both-keys", "rotate-again");
  }

  private static List<String> names(List<CatalogEntry> entries, boolean real) {
    return entries.stream()
        .filter(entry -> entry.runsOn().contains(Mode.REAL) == real)
        .map(CatalogEntry::name)
        .toList();
  }

  static List<String> others() throws IOException {
    return List.of(
        read("joining-1"),
        read("joining-2"),
        read("stayer"),
        floods("v4", true),
        floods("x", false));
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
      Optional<FloodEntry> entry =
          FloodEntry.of(kind).filter(flood -> flood.needs().contains(Need.MEMBER) == ofMembers);
      if (entry.isPresent()) {
        int first = height;
        height += kind == FloodKind.FULL_BLOCKS ? HEIGHTS_FOR_BLOCKS : HEIGHTS_PER_FLOOD;
        text.append(
            "{ does = "
                + entry.get().name()
                + ", heights = \""
                + first
                + "-"
                + (height - 1)
                + "\" }\n");
      }
    }
    return text + "]\n";
  }
}
