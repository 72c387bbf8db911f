package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.consensus.SourceEdit;
import org.alphadelta.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Expects {@code adn chaos simulate --changes} to find each of the {@link SeededChangeBugs}. */
class SeededChangeBugsTest {
  private static final long MAX_HEIGHTS = Long.getLong("seeded-bugs.heights", 20_000);

  @ParameterizedTest
  @EnumSource
  void everyBugFitsItsSource(SeededChangeBugs bug) {
    assertThat(bug.edits()).allSatisfy(edit -> edit.applied(SourceEdit.source(edit.in())));
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void theSimulationFinds(SeededChangeBugs bug) {
    Optional<BugHunt.Catch> found =
        BugHunt.CHANGES.in(EditedProduct.of(bug.edits()), 1, MAX_HEIGHTS, Duration.ZERO);
    found.ifPresent(
        one -> System.out.println(bug + " | " + one.heights() + " | " + one.violation()));
    assertThat(found).isPresent();
  }
}
