package org.alphadelta.cli.proposal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.Table;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.GovernanceApi.BallotJson;
import org.alphadelta.node.api.json.GovernanceApi.ElectorateJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.RuleJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.GovernanceApi.ToleranceJson;
import org.alphadelta.node.api.json.GovernanceApi.ValidatorJson;
import org.alphadelta.node.api.json.GovernanceApi.VoteJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.operator.proposal.ProposalSource;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import tools.jackson.databind.node.ObjectNode;

/** Formats proposals, votes and tallies as text. */
public final class ProposalText {

  private ProposalText() {}

  static String formatSummary(ProposalJson p, HeightForecast forecast) {
    boolean isOpen = p.status() == ProposalStatus.OPEN;
    return format(
        "%s  %-9s  upgrade to %s g%s at Alpha height %s (%s Yes%s)%s",
        p.proposalId().brief(),
        p.status(),
        p.terms().targetNetwork(),
        p.terms().targetGeneration(),
        (isOpen ? forecast : HeightForecast.NONE).format(p.terms().activationHeight()),
        p.governorYes() + p.publicYes(),
        isOpen ? ", voting ends at Alpha height " + forecast.format(p.votingEndsHeight()) : "",
        ProposalReview.dropsBalances(p.terms()) ? ", DROPS ALL BALANCES" : "");
  }

  /** Returns the terms that the comparison of the chains does not show. */
  static Table tabulateTerms(TermsJson terms, HeightForecast forecast) {
    return new Table()
        .row(
            "upgrade to",
            format(
                "%s g%s, alpha %s, delta %s",
                terms.targetNetwork(),
                terms.targetGeneration(),
                terms.alphaExpectedHash().brief(),
                terms.deltaExpectedHash().brief()))
        .row("activation", "at Alpha height " + forecast.format(terms.activationHeight()))
        .row(
            "needs",
            format(
                "Yes from 67 %% of the governors, and from at least %s and %s that move; readiness is %s",
                Quantities.formatCount(terms.minGovernorValidators(), "governor"),
                Quantities.formatCount(terms.minPublicValidators(), "public validator"),
                terms.readinessRequired() ? "required" : "NOT required"));
  }

  static List<String> formatDraft(ProposalTerms terms, ProposalSource source) {
    HeightForecast now = source.forecast();
    return tabulateTerms(TermsJson.of(terms), now)
        .rowIfPresent(
            "voting ends",
            source
                .node()
                .map(
                    any ->
                        "at Alpha height "
                            + now.format(now.height() + 1 + source.parameters().votingPeriod())
                            + ", if submitted now"))
        .lines();
  }

  /**
   * Returns one line for each rival. It is a warning if the rival can take the proposal's place.
   */
  public static List<String> formatRivals(List<RivalJson> rivals) {
    return Json.mapList(
        rivals,
        one -> (one.decidedFirst() || one.wouldWin() ? "warning: " : "note: ") + one.sentence());
  }

  /** Lists the scalar fields of a proposal or of its terms, and the committee of the new chains. */
  static List<String> formatFields(
      Record proposal, CommitteeJson successor, HeightForecast forecast) {
    ObjectNode json = (ObjectNode) Json.toTree(proposal);
    for (String deadline : List.of("voting_ends_height", "activation_height")) {
      if (json.has(deadline)) {
        json.put(deadline, forecast.format(json.path(deadline).asLong(0)));
      }
    }
    return new Table()
        .rowsFromFields(json)
        .rows(
            "successor", Json.mapList(successor.members(), one -> one.address() + " " + one.role()))
        .lines();
  }

  /**
   * Returns the terms of a proposal file as JSON, without the genesis headers, and with a plain
   * list of members.
   */
  public static ObjectNode toJson(TermsJson terms) {
    record Member(Address address, Role role, Optional<DisplayName> name) {}
    ObjectNode json =
        ((ObjectNode) Json.toTree(terms)).remove(List.of("alpha_header", "delta_header"));
    List<Member> members =
        Json.mapList(terms.successor().members(), m -> new Member(m.address(), m.role(), m.name()));
    return json.set("successor", Json.toTree(members));
  }

  static List<String> formatVotes(VotesJson json, ValidatorNames names) {
    Table table = new Table();
    for (VoteJson vote : json.votes()) {
      BallotJson cast = vote.cast();
      String role = vote.role().map(Role::label).orElse("-");
      String ready = vote.readiness().map(r -> ", ready at height " + r.height()).orElse("");
      table.row(
          names.format(cast.voter()), role, cast.ballot(), "at height " + cast.height() + ready);
    }
    return json.votes().isEmpty()
        ? List.of("no votes at height " + json.height())
        : Stream.concat(Stream.of("votes:"), table.lines().stream().map(line -> "  " + line))
            .toList();
  }

  static List<String> formatTally(TallyJson t, List<RivalJson> rivals, HeightForecast now) {
    HeightForecast forecast = t.status() == ProposalStatus.OPEN ? now : HeightForecast.NONE;
    List<String> lines = new ArrayList<>();
    lines.add(format("%s, as of height %s:", t.status(), t.height()));
    lines.add("  voting ends " + forecast.format(t.votingEndsHeight()));
    lines.add("  freeze      " + forecast.format(t.freezeHeight()));
    lines.add("  activation  " + forecast.format(t.activationHeight()));
    lines.add(formatVoteCounts("governors", t.governors()));
    lines.add(formatVoteCounts("public", t.publics()));
    lines.add(
        formatNeeded(t)
            + (rivals.stream().anyMatch(RivalJson::wouldWin) ? ", but a rival would win" : ""));
    lines.addAll(formatRivals(rivals));
    for (RuleJson rule : t.rules()) {
      String ok = rule.ok() ? "ok" : "no";
      lines.add(
          format(
              "  %-4s %s: have %s, need %s",
              ok, Approval.describe(rule.name()), rule.have(), rule.need()));
    }
    for (Address voter : t.divergent()) {
      lines.add("  divergent " + voter + " computed different genesis hashes and is not counted");
    }
    lines.addAll(describeToleranceAfterSplit(t));
    GovernorBound bound = t.tolerates().newGovernorBound();
    lines.add("governors of the target chain: " + bound.summary());
    bound
        .singleGovernorWarning(t.tolerates().newMembers())
        .ifPresent(why -> lines.add("warning: " + why));
    t.stayers().forEach(validator -> lines.add(formatRemaining(validator)));
    return lines;
  }

  static String formatNeeded(TallyJson t) {
    return format("needed %s, missing %s, %s", t.needed(), t.missing(), describeWhetherCanPass(t));
  }

  private static String describeWhetherCanPass(TallyJson tally) {
    if (tally.status() == ProposalStatus.APPROVED) {
      return "approved";
    }
    if (!tally.canStillPass()) {
      return "can no longer pass";
    }
    return tally.rules().stream().allMatch(RuleJson::ok) ? "meets all rules" : "can still pass";
  }

  /**
   * Formats one line of a tally. The line describes a validator that will stay on the old chain
   * after the upgrade unless it votes Yes.
   */
  private static String formatRemaining(ValidatorJson v) {
    String seen =
        v.lastSeen().map(h -> "last signed height " + h).orElse("has not signed recently");
    return format("  stays %s %s, %s", v.address(), v.role(), seen);
  }

  private static List<String> describeToleranceAfterSplit(TallyJson tally) {
    ToleranceJson t = tally.tolerates();
    long signing = tally.stayers().stream().filter(one -> one.lastSeen().isPresent()).count();
    return List.of(
        "faults after the split:",
        format(
            "  the target chain tolerates %s: %s of its %s members are committed, and a block needs %s",
            t.target(),
            tally.committed().size(),
            t.newMembers(),
            Quorum.agreementNeeded(t.newMembers())),
        t.stayingMembers() == 0
            ? "  the source chain ends, because nobody stays"
            : format(
                "  the source chain tolerates %s: %s of %s remaining members sign, and a block needs %s",
                t.staying(),
                signing,
                t.stayingMembers(),
                Quorum.agreementNeeded(t.stayingMembers())));
  }

  private static String formatVoteCounts(String name, ElectorateJson e) {
    return format(
        "%-10s yes %s, no %s, abstain %s, not voted %s of %s",
        name, e.yes(), e.no(), e.abstain(), e.silent(), e.total());
  }

  private static String format(String layout, Object... values) {
    return String.format(Locale.ROOT, layout, values);
  }
}
