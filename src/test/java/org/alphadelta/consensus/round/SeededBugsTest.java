package org.alphadelta.consensus.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.consensus.Net;
import org.alphadelta.consensus.SourceEdit;
import org.alphadelta.consensus.engine.EditedProduct;
import org.alphadelta.consensus.engine.SeededBugs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Introduces known bugs one at a time and expects the Twins runs and the simulation to detect them.
 * {@link SourceEditTest} does the same for the stories.
 *
 * <p>The full table in {@code docs/seeded-bugs.md} takes minutes. {@code -Dseeded-bugs.out=FILE}
 * writes it, and {@code -Dseeded-bugs.only=A,B} selects bugs.
 */
@Tag("full")
class SeededBugsTest {
  private static final String ONLY = System.getProperty("seeded-bugs.only", "");
  private static final String OUT = System.getProperty("seeded-bugs.out", "");
  private static final int SHORT = 140;

  private record Row(
      SeededBugs bug,
      Optional<String> storyboard,
      Optional<String> twins,
      Optional<String> simulation) {
    static Row of(SeededBugs bug) {
      EditedProduct product = bug.product();
      List<String> stories = Net.STORYBOARDS.notices(product);
      return new Row(
          bug,
          stories.stream().filter(bug::breaksRuleOf).findFirst().or(stories.stream()::findFirst),
          Net.TWINS.notices(product).stream().findFirst(),
          Net.SIMULATION.notices(product).stream().findFirst());
    }

    boolean caught() {
      return storyboard.isPresent() || twins.isPresent() || simulation.isPresent();
    }

    String line() {
      return "| "
          + bug.rule()
          + " | "
          + bug.mistake()
          + " | "
          + storyboard.map(s -> "`" + s + "`").orElse("-")
          + " | "
          + twins.map(Row::shortened).orElse("-")
          + " | "
          + simulation.map(Row::shortened).orElse("-")
          + " |";
    }

    private static String shortened(String text) {
      return text.length() <= SHORT ? text : text.substring(0, SHORT) + "...";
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
        "NO_POLKA_SHOWN",
        "VOTES_UNCHECKED",
        "ANYBODY_PROPOSES",
        "SENT_BEFORE_SYNC",
        "SIGN_STATE_IGNORED",
        "NO_REPLAY"
      })
  void theSimulationNotices(SeededBugs bug) {
    assertThat(Net.SIMULATION.notices(bug.product())).isNotEmpty();
  }

  static boolean isTableWanted() {
    return !ONLY.isEmpty() || !OUT.isEmpty();
  }

  @Test
  @EnabledIf("isTableWanted")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void everyMistakeIsCaught() throws IOException, InterruptedException, ExecutionException {
    List<Future<Row>> rows = new ArrayList<>();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      for (SeededBugs bug : chosen()) {
        rows.add(pool.submit(() -> Row.of(bug)));
      }
    }
    List<String> table = new ArrayList<>();
    table.add(
        "| rule | mistake | storyboard that fails | twins: schedules until noticed | simulation:"
            + " seeds until noticed |");
    table.add("|---|---|---|---|---|");
    List<SeededBugs> missed = new ArrayList<>();
    for (Future<Row> row : rows) {
      table.add(row.get().line());
      if (!row.get().caught()) {
        missed.add(row.get().bug());
      }
    }
    table.forEach(System.out::println);
    if (!OUT.isEmpty()) {
      Files.write(Path.of(OUT), table);
    }
    assertThat(missed).isEmpty();
  }

  @Test
  void anEditThatChangesNothingIsNotAccused() {
    String same = "return Quorum.agreement(weight, total);";
    EditedProduct product = EditedProduct.of(List.of(new SourceEdit(VoteKeeper.class, same, same)));
    for (Net net : Net.values()) {
      assertThat(net.notices(product)).as("%s", net).isEmpty();
    }
  }

  private static List<SeededBugs> chosen() {
    return Stream.of(SeededBugs.values())
        .filter(b -> ONLY.isEmpty() || List.of(ONLY.split(",")).contains(b.name()))
        .toList();
  }
}
