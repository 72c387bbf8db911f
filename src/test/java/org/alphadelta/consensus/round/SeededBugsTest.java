package org.alphadelta.consensus.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.search.BugHunt;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.consensus.Net;
import org.alphadelta.consensus.SourceEdit;
import org.alphadelta.consensus.engine.EditedProduct;
import org.alphadelta.consensus.engine.SeededBugs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Introduces known bugs one at a time and expects the Twins runs and the simulation to detect them.
 * {@link SourceEditTest} does the same for the stories.
 *
 * <p>The full table in {@code docs/background/seeded-bugs.md} takes minutes. {@code
 * -Dseeded-bugs.out=FILE} writes it, and {@code -Dseeded-bugs.only=A,B} selects bugs.
 */
@Tag("full")
class SeededBugsTest {
  private static final String ONLY = System.getProperty("seeded-bugs.only", "");
  private static final String OUT = System.getProperty("seeded-bugs.out", "");
  private static final long HEIGHTS = Long.getLong("seeded-bugs.heights", 5_000);
  private static final long FEW_HEIGHTS = 2_000;
  private static final int MAX_RULES = 5;

  /** The simulator cannot see these bugs, or a generated scenario does not reach their rule. */
  private static final Set<SeededBugs> ONLY_IN_STORIES =
      EnumSet.of(
          SeededBugs.LOCKS_IN_ANY_STEP,
          SeededBugs.DECIDES_ONLY_HERE,
          SeededBugs.NOT_EVALUATED_AGAIN,
          SeededBugs.DUPLICATE_SIGNERS,
          SeededBugs.AHEAD_OF_LEDGER,
          SeededBugs.MARK_OFF_BY_ONE,
          SeededBugs.NO_PAUSE,
          SeededBugs.PROPOSAL_ENDS_PAUSE,
          SeededBugs.POLKA_DOES_NOT_END_PAUSE);

  private record Row(
      SeededBugs bug,
      Optional<String> storyboard,
      Optional<String> twins,
      Optional<BugHunt.Catch> explored) {
    static Row of(SeededBugs bug) {
      EditedProduct product = bug.product();
      List<String> stories = Net.STORYBOARDS.notices(product);
      return new Row(
          bug,
          stories.stream().filter(bug::breaksRuleOf).findFirst().or(stories.stream()::findFirst),
          Net.TWINS.notices(product).stream().findFirst(),
          ONLY_IN_STORIES.contains(bug)
              ? Optional.empty()
              : BugHunt.EXPLORE.in(product, 1, HEIGHTS, Shrinker.TIME_LIMIT));
    }

    String line() {
      return String.join(
          " | ",
          "| " + bug.rule(),
          bug.mistake(),
          storyboard.map(story -> "`" + story + "`").orElse("-"),
          twins.orElse("-"),
          explored
                  .map(
                      c ->
                          String.join(
                              " | ",
                              "" + c.heights(),
                              "" + c.rules(),
                              "" + c.shrinking().toSeconds(),
                              c.violation()))
                  .orElse("- | - | - | -")
              + " |");
    }
  }

  /** The first Twins schedules must detect these bugs. */
  @ParameterizedTest
  @EnumSource(names = {"LOCK_FORGOTTEN", "NO_POLKA_CARRIED", "NO_EXCHANGE", "NO_REPAIR"})
  void twinsNotice(SeededBugs bug) {
    assertThat(Net.TWINS.notices(bug.product())).isNotEmpty();
  }

  /** The first simulation seeds must detect these bugs. */
  @ParameterizedTest
  @EnumSource(
      names = {
        "MAJORITY_IS_A_QUORUM",
        "LOCK_FORGOTTEN",
        "VOTES_UNCHECKED",
        "ANYBODY_PROPOSES",
        "SENT_BEFORE_SYNC",
        "SIGN_STATE_IGNORED"
      })
  void theSimulationNotices(SeededBugs bug) {
    assertThat(BugHunt.SIMULATE.in(bug.product(), 1, FEW_HEIGHTS, Duration.ZERO)).isPresent();
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_POLKA_SHOWN", "NO_REPLAY"})
  void exploringNotices(SeededBugs bug) {
    assertThat(BugHunt.EXPLORE.in(bug.product(), 1, FEW_HEIGHTS, Duration.ZERO)).isPresent();
  }

  /**
   * Random storms of 40 heights once needed 597 and 422 seeds for these bugs. Most searches must
   * find them in a fifth of those heights.
   */
  @ParameterizedTest
  @CsvSource({"ANY_POLKA_UNLOCKS, 4776", "LATE_POLKA_IGNORED, 3376"})
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void exploringFindsTheRarestBugsInAFifthOfTheHeights(SeededBugs bug, long heights) {
    EditedProduct product = bug.product();
    assertThat(
            LongStream.rangeClosed(1, 5)
                .mapToObj(seed -> BugHunt.EXPLORE.in(product, seed, heights, Duration.ZERO)))
        .filteredOn(found -> found.isPresent() && found.get().heights() < heights)
        .hasSizeGreaterThanOrEqualTo(3);
  }

  static boolean isTableWanted() {
    return !ONLY.isEmpty() || !OUT.isEmpty();
  }

  @Test
  @EnabledIf("isTableWanted")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void everyMistakeIsCaughtAndShrinksToAFewRules() throws IOException {
    // One bug after the other, because exploring and shrinking use all cores.
    List<Row> rows = chosen().stream().map(Row::of).toList();
    List<String> table = new ArrayList<>();
    table.add(
        "| rule | bug | scenario that fails | twins schedules | explored heights | rules | seconds | violation |");
    table.add("|---|---|---|---|---|---|---|---|");
    rows.forEach(row -> table.add(row.line()));
    table.forEach(System.out::println);
    if (!OUT.isEmpty()) {
      Files.write(Path.of(OUT), table);
    }
    assertThat(rows).allMatch(row -> row.storyboard().isPresent());
    assertThat(rows)
        .filteredOn(row -> !ONLY_IN_STORIES.contains(row.bug()))
        .allMatch(row -> row.explored().filter(found -> found.rules() <= MAX_RULES).isPresent());
  }

  @Test
  void anEditThatChangesNothingIsNotAccused() {
    String same = "return Quorum.agreement(weight, total);";
    EditedProduct product = EditedProduct.of(List.of(new SourceEdit(VoteKeeper.class, same, same)));
    for (Net net : Net.values()) {
      assertThat(net.notices(product)).as("%s", net).isEmpty();
    }
    for (BugHunt hunt : BugHunt.values()) {
      assertThat(hunt.in(product, 1, FEW_HEIGHTS, Duration.ZERO)).as("%s", hunt).isEmpty();
    }
  }

  private static List<SeededBugs> chosen() {
    return Stream.of(SeededBugs.values())
        .filter(b -> ONLY.isEmpty() || List.of(ONLY.split(",")).contains(b.name()))
        .toList();
  }
}
