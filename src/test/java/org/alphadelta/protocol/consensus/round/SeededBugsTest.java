package org.alphadelta.protocol.consensus.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.search.BugHunt;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.protocol.consensus.Net;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.alphadelta.protocol.consensus.engine.SeededBugs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeds known bugs in consensus, one at a time, and expects the stories, the Twins runs and the
 * searches to detect them. {@code -Dseeded-bugs.only=REGEX} selects bugs by name.
 */
@Tag("full")
@Tag("long")
class SeededBugsTest {
  private static final long HEIGHTS = 5_000;
  private static final long FEW_HEIGHTS = 2_000;
  private static final int MAX_RULES = 5;

  /** The simulator cannot see these bugs, or a generated scenario does not reach their rule. */
  private static final Set<SeededBugs> ONLY_IN_STORIES =
      EnumSet.of(
          SeededBugs.LOCKS_IN_ANY_STEP,
          SeededBugs.DECIDES_ONLY_HERE,
          SeededBugs.NOT_EVALUATED_AGAIN,
          SeededBugs.DUPLICATE_SIGNERS,
          // The signer keeps the lock's polka, and a power cut may take the other votes anyway.
          SeededBugs.OTHERS_VOTES_NOT_LOGGED,
          SeededBugs.AHEAD_OF_LEDGER,
          SeededBugs.MARK_OFF_BY_ONE,
          SeededBugs.NO_PAUSE,
          SeededBugs.PROPOSAL_ENDS_PAUSE,
          SeededBugs.POLKA_DOES_NOT_END_PAUSE);

  static Stream<SeededBugs> chosen() {
    return Stream.of(SeededBugs.values())
        .filter(bug -> bug.name().matches(System.getProperty("seeded-bugs.only", ".*")));
  }

  @ParameterizedTest
  @MethodSource("chosen")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void everyBugIsCaughtAndShrinksToAFewRules(SeededBugs bug) {
    EditedProduct product = bug.product();
    assertThat(Net.STORYBOARDS.notices(product)).isNotEmpty();
    if (!ONLY_IN_STORIES.contains(bug)) {
      assertThat(BugHunt.EXPLORE.in(product, 1, HEIGHTS, Shrinker.ENGINE_RUNS))
          .hasValueSatisfying(found -> assertThat(found.rules()).isLessThanOrEqualTo(MAX_RULES));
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
    assertThat(BugHunt.SIMULATE.in(bug.product(), 1, FEW_HEIGHTS, 0)).isPresent();
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_POLKA_SHOWN", "NO_REPLAY"})
  void exploringNotices(SeededBugs bug) {
    assertThat(BugHunt.EXPLORE.in(bug.product(), 1, FEW_HEIGHTS, 0)).isPresent();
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
                .mapToObj(seed -> BugHunt.EXPLORE.in(product, seed, heights, 0)))
        .filteredOn(found -> found.isPresent() && found.get().heights() < heights)
        .hasSizeGreaterThanOrEqualTo(3);
  }

  @Test
  void anEditThatChangesNothingIsNotAccused() {
    String same = "class VoteKeeper";
    EditedProduct product = EditedProduct.of(List.of(new SourceEdit(VoteKeeper.class, same, same)));
    for (Net net : Net.values()) {
      assertThat(net.notices(product)).as("%s", net).isEmpty();
    }
    for (BugHunt hunt : BugHunt.values()) {
      assertThat(hunt.in(product, 1, FEW_HEIGHTS, 0)).as("%s", hunt).isEmpty();
    }
  }
}
