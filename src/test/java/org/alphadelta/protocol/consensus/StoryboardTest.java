package org.alphadelta.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the set of stories as a whole. Each story also runs as a test of its own. */
class StoryboardTest {
  private static final Pattern RULE = Pattern.compile("^rule(\\d+)_");

  private static final int LAST_RULE = 30;

  /** This rule is tested with the package {@code governance}. */
  private static final int GOVERNANCE_RULE = 29;

  @Test
  void everyRuleHasAStory() {
    SortedSet<Integer> told = new TreeSet<>();
    for (Storyboard board : Storyboard.all()) {
      RULE.matcher(board.name())
          .results()
          .map((MatchResult rule) -> Integer.valueOf(rule.group(1)))
          .forEach(told::add);
    }
    assertThat(told)
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, LAST_RULE)
                .filter(rule -> rule != GOVERNANCE_RULE)
                .boxed()
                .toList());
  }

  @Test
  void noTwoStoriesHaveOneName() {
    assertThat(Storyboard.all()).extracting(Storyboard::name).doesNotHaveDuplicates();
  }
}
