package org.alphadelta.testnet;

import static org.alphadelta.testnet.Assertions.brief;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.api.json.GovernanceApi.RuleJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.JournalApi.EventJson;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Generation;

/** Pure checks of proposals, tallies and the journal events about them. */
final class VoteAssertions {
  private VoteAssertions() {}

  /**
   * Checks that the upgrade proposal stored on chain has the id, genesis hashes and activation
   * height with which the test drafted it.
   */
  static Check stored(Hash found, TermsJson terms, Hash id, CreatedGenesis pair, long activation) {
    Generation target = new Generation(terms.targetNetwork(), terms.targetGeneration());
    boolean ok =
        found.equals(id)
            && terms.alphaExpectedHash().hex().equals(pair.alpha())
            && terms.deltaExpectedHash().hex().equals(pair.delta())
            && terms.activationHeight() == activation
            && target.equals(pair.generation());
    String form = "proposal %s upgrades to %s at height %s";
    return Check.of(
        "votes.proposal",
        ok,
        form.formatted(brief(found), target, terms.activationHeight()),
        form.formatted(brief(id), pair.generation(), activation) + " with the drafted hashes");
  }

  /**
   * Checks the tally of an upgrade proposal before voting starts. All {@code needed} Yes votes must
   * still be missing, and approval must still be possible.
   */
  static Check openTally(TallyJson tally, int needed) {
    boolean ok = tally.needed() == needed && tally.missing() == needed && tally.canStillPass();
    return Check.of(
        "votes.open",
        ok,
        counts(tally),
        "a proposal that can pass, with " + needed + " needed and " + needed + " missing");
  }

  /**
   * Checks a proposal's tally after all votes are cast. The counts must equal the given numbers,
   * and every approval rule must be met. The exception is when {@code yes} is below {@code needed}:
   * then the rule that 67 % of the governors vote Yes must be the only unmet rule.
   */
  static Check closedTally(TallyJson tally, int needed, int yes, int no, int publicYes) {
    List<String> broken =
        tally.rules().stream().filter(rule -> !rule.ok()).map(RuleJson::name).toList();
    int missing = Math.max(0, needed - yes);
    List<String> expected = missing == 0 ? List.of() : List.of("governors_yes");
    boolean ok =
        tally.needed() == needed
            && tally.missing() == missing
            && tally.canStillPass()
            && tally.governors().yes() == yes
            && tally.governors().no() == no
            && tally.publics().yes() == publicYes
            && !tally.rules().isEmpty()
            && broken.equals(expected);
    return Check.of(
        "votes.tally",
        ok,
        counts(tally) + (broken.isEmpty() ? "" : "; unmet rules " + broken),
        "governors %s Yes and %s No, public validators %s Yes, %s missing, unmet rules %s"
            .formatted(yes, no, publicYes, missing, expected));
  }

  private static String counts(TallyJson tally) {
    return "governors %s Yes and %s No, public validators %s Yes; %s needed, %s missing; %s"
        .formatted(
            tally.governors().yes(),
            tally.governors().no(),
            tally.publics().yes(),
            tally.needed(),
            tally.missing(),
            tally.canStillPass() ? "the proposal can pass" : "the proposal cannot pass");
  }

  /** Checks that the chain state holds each voter's ballot. */
  static Check ballots(Map<String, String> found, Map<String, String> wanted) {
    return Check.of(
        "votes.ballots",
        found.equals(wanted),
        new TreeMap<>(found).toString(),
        new TreeMap<>(wanted).toString());
  }

  /**
   * Returns whether a node's journal events show that it has verified and stored every genesis
   * parameter file whose content id is in {@code cids}.
   */
  static boolean pinned(List<EventJson> events, List<String> cids) {
    List<String> pinned =
        events.stream()
            .filter(event -> event.manifest().startsWith("governor.parameters-pinned."))
            .map(EventJson::sentence)
            .toList();
    return cids.stream().allMatch(cid -> pinned.stream().anyMatch(text -> text.contains(cid)));
  }

  /**
   * Checks that every node's journal records exactly one decision on the upgrade, and that all
   * nodes recorded the same decision.
   */
  static Check sameDecisions(Map<String, List<String>> decisions, int nodes) {
    List<List<String>> different = decisions.values().stream().distinct().toList();
    boolean ok = decisions.size() == nodes && different.size() == 1 && different.get(0).size() == 1;
    return Check.of(
        "journals.compared",
        ok,
        ok
            ? nodes + " journals hold the same decision: " + different.get(0).get(0)
            : decisions.size()
                + " journals with "
                + different.size()
                + " histories: "
                + new TreeMap<>(decisions),
        "the same single decision in all " + nodes);
  }
}
