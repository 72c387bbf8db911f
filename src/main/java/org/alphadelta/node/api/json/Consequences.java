package org.alphadelta.node.api.json;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Durations;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.node.api.json.ChainApi.MemberJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.governance.Progression;

/**
 * Says what follows if an upgrade is approved. Whatever the terms alone show is said even if the
 * comparison is missing.
 *
 * @param isOwn tests whether a key is that of the reader's validator
 */
public record Consequences(
    TermsJson terms, Optional<Comparison> changes, Predicate<PublicKey> isOwn) {
  /**
   * What is known beyond the terms. An empty value is unknown.
   *
   * @param members those of the source chains
   * @param alphaSupply the credits on the source Alpha
   * @param target the parameters of the new Alpha
   */
  public record Comparison(
      List<MemberJson> members,
      Optional<Long> alphaSupply,
      Optional<Long> deltaSupply,
      Optional<ParametersJson> target) {}

  /** About the time in which four validators opened the new chains, on a busy machine. */
  private static final long SWITCH_MILLIS = 4_000;

  /** The time that a block loses if its proposer is absent or late. */
  private static final long LOST_ROUND_MILLIS =
      Timeouts.STANDARD.proposeMillis()
          + Timeouts.STANDARD.prevoteMillis()
          + Timeouts.STANDARD.precommitMillis();

  /** Returns a heading, and one line for each consequence. */
  public List<String> format() {
    List<String> lines = new ArrayList<>(List.of("If it is approved:"));
    sentences().forEach(sentence -> lines.add("- " + sentence));
    return lines;
  }

  public List<String> sentences() {
    List<String> all = new ArrayList<>();
    all.add("Validators that voted Yes leave the old chains for good. All others stay on them.");
    changes.ifPresent(known -> all.addAll(describeMembers(known.members())));
    all.add(describeBalances());
    if (terms.sourceNetwork() != terms.targetNetwork()) {
      all.add(describeAddresses());
    }
    all.add(describePauses());
    if (isFinal(terms)) {
      all.add(
          "The mainnet build takes over the node's process and home. If the node runs with ADN_BUILD, it exits, and you must start it without. Both chains also pause until that build runs.");
      all.add("Observers stay on the old chains until their operators run 'adn upgrade follow'.");
      all.add("All named admin tokens end. Create new ones on mainnet with 'adn token create'.");
      all.add(
          "THIS GENESIS IS FINAL: mainnet can never be upgraded. Its governors can still change validators and parameters.");
    } else {
      all.add("The upgrade cannot be undone. Only another upgrade can replace the new genesis.");
    }
    return all;
  }

  public static boolean isFinal(TermsJson terms) {
    return Progression.isNeverUpgraded(terms.targetNetwork());
  }

  private List<String> describeMembers(List<MemberJson> before) {
    List<MemberJson> after = terms.successor().members();
    List<String> lines = new ArrayList<>();
    for (MemberJson one : without(before, after)) {
      lines.add(one.address() + " leaves: it is no validator of the new chains, even with a Yes.");
    }
    for (MemberJson one : without(after, before)) {
      lines.add(one.address() + " joins. The new chains lack its votes until its node runs them.");
    }
    return lines;
  }

  private static List<MemberJson> without(List<MemberJson> members, List<MemberJson> others) {
    return members.stream()
        .filter(one -> others.stream().noneMatch(other -> other.key().equals(one.key())))
        .toList();
  }

  private String describeBalances() {
    if (!terms.alphaHeader().stateRoot().equals(GenesisHeader.INHERITED)) {
      return "All balances are dropped. The new chains have only the accounts that their genesis lists.";
    }
    if (terms.sourceNetwork() == terms.targetNetwork()) {
      return "Every account keeps its balance.";
    }
    return lenientFormat(
        "Every account keeps its balance, so all %s credits become %s credits%s.",
        terms.sourceNetwork(),
        terms.targetNetwork(),
        changes.flatMap(Consequences::describeSupply).orElse(""));
  }

  private static Optional<String> describeSupply(Comparison known) {
    return known
        .alphaSupply()
        .flatMap(
            alpha ->
                known
                    .deltaSupply()
                    .map(
                        delta ->
                            lenientFormat(
                                " (now %s on Alpha and %s on Delta)",
                                Quantities.formatNumber(alpha), Quantities.formatNumber(delta))));
  }

  /** An address that is followed by "(this node" is printed whole, and not replaced by a name. */
  private String describeAddresses() {
    return lenientFormat(
        "Every address changes, though its key stays: %s1... becomes %s1..., with another checksum.%s",
        terms.sourceNetwork().addressPrefix(),
        terms.targetNetwork().addressPrefix(),
        terms.successor().members().stream()
            .map(MemberJson::key)
            .filter(isOwn)
            .findFirst()
            .map(
                key ->
                    lenientFormat(
                        " %s (this node now) becomes %s (this node then).",
                        new Address(terms.sourceNetwork(), key),
                        new Address(terms.targetNetwork(), key)))
            .orElse(""));
  }

  /**
   * The new Delta waits for blocks of the new Alpha, of which the first skip the block interval.
   */
  private String describePauses() {
    long blocks = terms.deltaMinAlphaBlocks();
    long paced = Math.max(0, blocks - GenesisHeader.MAX_QUICK_BLOCKS);
    Optional<Double> usualMillis =
        changes
            .flatMap(Comparison::target)
            .map(alpha -> SWITCH_MILLIS + (double) paced * alpha.blockIntervalMillis());
    return lenientFormat(
        "Alpha pauses for a few seconds. Delta pauses until the new Alpha has %s%s.",
        Quantities.formatCount(blocks, "block"),
        usualMillis
            .map(
                usual ->
                    lenientFormat(
                        ": for about %s, or up to %s if validators are absent or slow",
                        Durations.formatRounded(usual / 1000),
                        Durations.formatRounded(
                            (usual + (double) blocks * LOST_ROUND_MILLIS) / 1000)))
            .orElse(""));
  }
}
