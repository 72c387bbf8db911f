package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Result;

/**
 * The outcome of one seed of a {@link Campaign}. A rule that never fires is no failure here,
 * because nobody chose it.
 *
 * @param uncachedHash the trace hash of a second run without the verification cache, if it had one
 */
public record SeedRun(
    long seed,
    List<Result.PropertyResult> violated,
    HistoryCounts.Counts tally,
    Optional<String> uncachedHash) {
  private static final String DOUBLE_SIGNATURE = "no-double-signature";
  private static final Set<String> LIVENESS = Set.of("progress", "decides-within-rounds");

  public SeedRun {
    violated = List.copyOf(violated);
  }

  /** Returns a sentence for each failure of safety or liveness. */
  public List<String> troubles() {
    return Stream.concat(violations().stream(), undecided().stream()).toList();
  }

  /** Returns the failures other than those of liveness. */
  public List<String> violations() {
    Stream<String> differs =
        uncachedHash.stream()
            .filter(hash -> !hash.equals(tally.traceHash()))
            .map(hash -> "The history differs without the verification cache.");
    return Stream.concat(findings(name -> !LIVENESS.contains(name)).stream(), differs).toList();
  }

  /** Returns the heights that took too many rounds, or were never decided. */
  public List<String> undecided() {
    return violated.isEmpty() && !tally.finished()
        ? List.of("The time ran out after " + tally.heights() + " heights.")
        : findings(LIVENESS::contains);
  }

  public int doubleSignatures() {
    return findings(DOUBLE_SIGNATURE::equals).size();
  }

  private List<String> findings(Predicate<String> property) {
    return violated.stream()
        .filter(result -> property.test(result.name()))
        .flatMap(result -> result.findings().stream())
        .map(Result.Finding::sentence)
        .toList();
  }
}
