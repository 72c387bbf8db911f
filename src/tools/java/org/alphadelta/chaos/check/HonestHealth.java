package org.alphadelta.chaos.check;

import com.google.common.collect.Maps;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;

/** Compares an unbroken series of good health reports with what the node has done meanwhile. */
final class HonestHealth extends NamedProperty {
  /**
   * By docs/reference/conditions.md, a node needs three block intervals and at most 13 s to notice
   * that it is stuck. The rest is for a loaded machine.
   */
  private static final long PATIENCE_MILLIS = 30_000;

  /** Time alone is not enough, because a frozen node can notice nothing. */
  private static final int MIN_REPORTS = 20;

  private static final int UNSIGNED_BLOCKS = 20;

  /** A working node has these conditions too. */
  private static final Set<ConditionCode> NO_EXCUSES =
      Set.of(
          ConditionCode.EVIDENCE_FOUND,
          ConditionCode.MARGIN_LOST,
          ConditionCode.LEFT_BEHIND,
          ConditionCode.SNAPSHOT_FAILED,
          ConditionCode.LIMIT_NEAR,
          ConditionCode.BLOCK_FROM_FUTURE,
          ConditionCode.ATTESTATIONS_MISSING);

  /** A report of good health, with the node's heights and the chains' heights at that time. */
  private record Report(
      long millis,
      PairName place,
      Optional<PairName> followed,
      Map<ObservedChain, Long> own,
      Map<ObservedChain, Long> heads) {}

  private final Map<String, Deque<Report>> series = new HashMap<>();

  /** When any machine of a validator last reported trouble. A standby need not repeat that. */
  private final Map<PublicKey, Long> troubledMillis = new HashMap<>();

  HonestHealth() {
    super(
        "honest-health",
        "No real node reports good health for 30 s and three block intervals while its chain is stalled, it stays behind, it stays on chains that it should have left, or it is a validator and does not sign.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.NodeStopped stopped) {
      series.remove(stopped.node());
    } else if (event
            instanceof Event.HealthReported(String node, List<String> conditions, var blamed)
        && run.isHonest(node)) {
      findings.checked();
      boolean isTroubled = !conditions.stream().allMatch(HonestHealth::isNoFault);
      unexplained(node, isTroubled, isTroubled, run)
          .ifPresent(how -> findings.violation(node + " reported good health " + how + ".", node));
    }
  }

  /**
   * Takes one report, whose conditions may explain missing blocks or missing signatures. Returns
   * how long and how the node has been stuck without an explanation.
   */
  Optional<String> unexplained(
      String node, boolean explainsBlocks, boolean explainsSilence, RunFacts run) {
    if (explainsBlocks || explainsSilence) {
      troubledMillis.put(run.node(node).key(), run.millis());
    }
    if (explainsBlocks) {
      series.remove(node);
      return Optional.empty();
    }
    return judge(node, run);
  }

  private static boolean isNoFault(String code) {
    return Labeled.of(ConditionCode.class, code)
        .filter(one -> one.severity() == Severity.INFO || NO_EXCUSES.contains(one))
        .isPresent();
  }

  private Optional<String> judge(String node, RunFacts run) {
    Deque<Report> reports = series.computeIfAbsent(node, first -> new ArrayDeque<>());
    reports.add(
        new Report(
            run.millis(),
            run.life().place(node),
            newest(node, run),
            Maps.toMap(run.chains(), chain -> chain.stored(node)),
            Maps.toMap(run.chains(), ObservedChain::height)));
    long millis = run.millis() - reports.getFirst().millis();
    long interval =
        run.chains().stream()
            .filter(chain -> chain.isFollowedBy(node))
            .mapToLong(
                chain ->
                    Math.max(
                        chain.parameters(chain.stored(node)).blockIntervalMillis(),
                        chain.parameters(chain.stored(node) + 1).blockIntervalMillis()))
            .reduce(run.scenario().network().blockInterval().toMillis(), Math::max);
    if (reports.size() >= MIN_REPORTS && millis >= PATIENCE_MILLIS + 3 * interval) {
      Optional<String> stuck = whyStuck(node, reports.removeFirst(), run);
      if (stuck.isPresent()) {
        reports.clear();
        return Optional.of("for " + FindingPhrases.seconds(millis) + ", but it " + stuck.get());
      }
    }
    return Optional.empty();
  }

  /** Returns the newest chains that a node has opened. */
  static Optional<PairName> newest(String node, RunFacts run) {
    return run.chains().stream()
        .filter(chain -> chain.isFollowedBy(node))
        .map(chain -> chain.name().pair())
        .max(Comparator.naturalOrder());
  }

  private Optional<String> whyStuck(String node, Report first, RunFacts run) {
    Optional<PairName> newest = newest(node, run);
    if (newest.isEmpty() || newest.get().compareTo(first.place()) < 0) {
      return Optional.of(
          "did not move to " + FindingPhrases.of(ChainName.of(first.place(), ChainKind.ALPHA)));
    }
    if (newest.get() != first.place() && !newest.equals(first.followed())) {
      return Optional.empty(); // It has followed an upgrade since, and later reports judge that.
    }
    return first.own().keySet().stream()
        .filter(chain -> chain.name().pair() == newest.get() && isDue(node, chain, first, run))
        .flatMap(chain -> whyStuckOn(chain, run.node(node), first).stream())
        .findFirst();
  }

  /** Returns whether a chain had begun at the first report, and has not ended for this node. */
  private static boolean isDue(String node, ObservedChain chain, Report first, RunFacts run) {
    long alpha = first.heads().getOrDefault(run.alphaOf(chain.name()), 0L);
    boolean begun =
        chain.name().kind() == ChainKind.DELTA
            ? alpha >= Math.max(1, chain.genesis().header().deltaMinAlphaBlocks())
            : alpha > 0 || chain.name().pair() == first.place();
    boolean last = run.hasDeparted(node, chain) || chain.committee(chain.height() + 1).isEmpty();
    return begun && !(last && chain.stored(node) >= chain.split().orElseThrow());
  }

  private Optional<String> whyStuckOn(ObservedChain chain, Roster.Node node, Report first) {
    long stored = chain.stored(node.name());
    long head = first.heads().getOrDefault(chain, 0L);
    if (stored == first.own().getOrDefault(chain, 0L) || stored < head) {
      return Optional.of(
          (stored < head ? "stayed behind at " : "was stalled at ")
              + FindingPhrases.at(chain.name(), stored));
    }
    long since = head - UNSIGNED_BLOCKS;
    boolean silent =
        chain.signed(node) < since
            && node.isIn(chain.committee(since))
            && node.isIn(chain.committee(stored))
            && troubledMillis.getOrDefault(node.key(), -1L) < first.millis();
    return Optional.of("signed nothing from " + FindingPhrases.at(chain.name(), since))
        .filter(any -> silent);
  }
}
