package org.alphadelta.node.health;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.protocol.governance.Progression;

/**
 * What a node says about itself. It is computed here, and the status, the console and the metrics
 * only show it.
 *
 * @param headline the one sentence that matters most now, without a full stop
 * @param proposal the proposal that the headline is about
 * @param openProposals the open proposals, beginning with the one that matters most
 * @param signs whether the validator signs; empty if it has no duty on any chain
 * @param signsOn the same for each chain, by its name
 * @param canSign whether this machine could sign; empty like {@code signs}
 */
public record Assessment(
    HealthLevel health,
    String headline,
    Optional<Hash> proposal,
    List<Hash> openProposals,
    Optional<Judgement> signs,
    Map<String, Verdict> signsOn,
    Optional<Judgement> canSign) {
  /** From worst to best. */
  public enum HealthLevel implements Labeled {
    CRITICAL,
    WARNING,
    UNKNOWN,
    OK;

    @Override
    public String toString() {
      return label();
    }
  }

  private record News(HealthLevel health, String sentence, Optional<Hash> proposal) {
    News(HealthLevel health, String sentence) {
      this(health, sentence, Optional.empty());
    }
  }

  /**
   * Judges a node.
   *
   * @param conditions the active conditions, the most urgent first
   * @param activity what the node does while it joins or swaps its chains
   */
  public static Assessment of(
      HealthSnapshot facts, List<Condition> conditions, Optional<String> activity) {
    Optional<Judgement> signs = SigningRules.judgeValidator(facts);
    Optional<Judgement> canSign = SigningRules.judgeMachine(facts);
    List<News> all = new ArrayList<>();
    conditions.stream()
        .filter(one -> one.severity() != Severity.INFO)
        .sorted(Comparator.comparing(Condition::severity).thenComparing(byPrecedence(facts)))
        .forEach(one -> all.add(toNews(facts, one, conditions)));
    // A condition starts only after a delay, in which the node must not look healthy.
    canSign
        .filter(one -> one.verdict() == Verdict.NO)
        .ifPresent(one -> all.add(new News(HealthLevel.CRITICAL, one.sentence())));
    boolean isCatchingUp =
        facts.chains().stream()
            .anyMatch(chain -> chain.freshness().isBehind(chain.clockAheadMillis()));
    HealthLevel ifSilent = isCatchingUp ? HealthLevel.WARNING : HealthLevel.CRITICAL;
    signs
        .filter(one -> one.verdict() == Verdict.NO)
        .ifPresent(one -> all.add(new News(ifSilent, one.sentence())));
    facts
        .cluster()
        .flatMap(ClusterHealth::describeLosses)
        .ifPresent(losses -> all.add(new News(HealthLevel.WARNING, losses)));
    activity.ifPresent(text -> all.add(new News(HealthLevel.UNKNOWN, text)));
    signs
        .filter(one -> one.verdict() == Verdict.UNKNOWN)
        .ifPresent(one -> all.add(new News(HealthLevel.UNKNOWN, one.sentence())));
    facts.chains().stream()
        .filter(Assessment::mayLackBlocks)
        .forEach(
            chain ->
                all.add(
                    new News(
                        HealthLevel.UNKNOWN,
                        "this node may lack the newest blocks of " + chain.name())));
    conditions.stream()
        .filter(one -> one.severity() == Severity.INFO)
        .sorted(byPrecedence(facts))
        .forEach(one -> all.add(toNews(facts, one, conditions)));
    all.add(new News(HealthLevel.OK, describeRoutine(facts)));

    News first = Collections.min(all, Comparator.comparing(News::health));
    Map<String, Verdict> signsOn = new TreeMap<>();
    for (HealthSnapshot.Chain chain : facts.chains()) {
      SigningRules.judgeValidator(facts, chain)
          .ifPresent(one -> signsOn.put(chain.name(), one.verdict()));
    }
    return new Assessment(
        first.health(),
        first.sentence(),
        first.proposal(),
        facts.upgrades().open().stream()
            .sorted(HealthSnapshot.Proposal.BY_PROSPECT)
            .map(HealthSnapshot.Proposal::id)
            .toList(),
        signs,
        signsOn,
        canSign);
  }

  /**
   * Such a node does not even know whether its validator is in the committee. Just after opening a
   * chain, it has not watched it yet. Only a Delta without blocks may rightly expect none.
   */
  private static boolean mayLackBlocks(HealthSnapshot.Chain chain) {
    Freshness.State state = chain.freshness().state();
    return chain.freshness().isBehind(chain.clockAheadMillis())
        || state == Freshness.State.EMPTY
        || state == Freshness.State.UNDATED
        || ((state == Freshness.State.CURRENT || state == Freshness.State.OLD)
            && chain.liveness().committee() == 0
            && (chain.height() > 0 || chain.name().startsWith(ChainKind.ALPHA.label())));
  }

  /** Of several proposals, the one that can still pass and is decided first matters most. */
  private static Comparator<Condition> byPrecedence(HealthSnapshot facts) {
    return Comparator.comparing(Condition::code)
        .thenComparing(
            one -> findProposal(facts, one).orElse(null),
            Comparator.nullsFirst(HealthSnapshot.Proposal.BY_PROSPECT));
  }

  private static Optional<HealthSnapshot.Proposal> findProposal(
      HealthSnapshot facts, Condition condition) {
    return facts.upgrades().open().stream()
        .filter(one -> one.id().hex().equals(condition.subject()))
        .findFirst();
  }

  /** An effect lends its urgency to its cause. */
  private static News toNews(HealthSnapshot facts, Condition condition, List<Condition> all) {
    Condition cause =
        all.stream()
            .filter(one -> condition.cause().equals(Optional.of(one.code())))
            .findFirst()
            .orElse(condition);
    HealthLevel health =
        switch (condition.severity()) {
          case CRITICAL -> HealthLevel.CRITICAL;
          case WARNING -> HealthLevel.WARNING;
          case INFO -> HealthLevel.OK;
        };
    return new News(
        health, cause.sentence(), findProposal(facts, cause).map(HealthSnapshot.Proposal::id));
  }

  /** A node that lacks the newest blocks cannot know that none has a proposal. */
  private static String describeRoutine(HealthSnapshot facts) {
    boolean knowsOfNoUpgrade =
        !Progression.isNeverUpgraded(facts.network())
            && facts.upgrades().activation().isEmpty()
            && facts.chains().stream().allMatch(chain -> chain.freshness().isCurrent());
    return "Alpha is at height "
        + facts.upgrades().height()
        + (knowsOfNoUpgrade ? ", and no upgrade is planned" : "");
  }
}
