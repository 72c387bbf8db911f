package org.alphadelta.cli.validator;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.cli.Table;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ChainValidatorsJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeTallyJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeVoteJson;
import org.alphadelta.node.api.json.ValidatorApi.CommitteeMemberJson;
import org.alphadelta.node.api.json.ValidatorApi.OutlookJson;
import org.alphadelta.node.api.json.ValidatorApi.ParameterChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.Rationale;

/** Formats validators and their changes as text. The command replaces addresses by names. */
public final class ValidatorText {

  private static final String NOT_STARTED = "The node has not started its chains yet.";

  private ValidatorText() {}

  static Table tabulateValidators(ValidatorsJson all, ValidatorNames names) {
    if (all.alpha().isEmpty()) {
      return new Table().row(NOT_STARTED);
    }
    ChainValidatorsJson alpha = all.alpha().get();
    List<CommitteeMemberJson> members = alpha.validators();
    long governors = members.stream().filter(member -> member.role() == Role.GOVERNOR).count();
    String size = describeCommitteeSize(members.size(), governors, alpha.tolerates());
    Table table = new Table().row("Alpha height " + alpha.height() + ": " + size);
    addGovernorThresholdRows(new Table(), alpha.governorBound(), members.size())
        .lines()
        .forEach(table::row);
    members.forEach(
        one -> table.row("  " + names.format(one.address()), one.role(), describeActivity(one)));
    if (all.delta()
        .filter(delta -> !keysWithRoles(delta).equals(keysWithRoles(alpha)))
        .isPresent()) {
      long height = all.delta().get().height();
      table.row(
          "Delta still has an earlier committee at height "
              + height
              + ". Keep its validators running.");
    }
    HeightForecast forecast =
        new HeightForecast(
            alpha.height(),
            System.currentTimeMillis(),
            OptionalLong.of(alpha.parameters().blockIntervalMillis()));
    Stream.concat(all.scheduled().stream(), all.open().stream())
        .forEach(change -> table.row("change " + formatSummary(change, forecast)));
    return table;
  }

  /** Lists the parameters in force on Alpha, and those of Delta that differ from them. */
  static Table tabulateParameters(ValidatorsJson all) {
    Table table = new Table();
    if (all.alpha().isEmpty()) {
      return table.row(NOT_STARTED);
    }
    ChainParameters alpha = all.alpha().get().parameters().toParameters();
    ChainParameters delta = all.delta().map(one -> one.parameters().toParameters()).orElse(alpha);
    for (Parameter one : Parameter.values()) {
      String own = "; on Delta " + one.format(one.value(delta), alpha.blockIntervalMillis());
      table.row(one.key(), one.format(alpha) + (one.value(delta) == one.value(alpha) ? "" : own));
    }
    return table;
  }

  private static List<String> keysWithRoles(ChainValidatorsJson chain) {
    return Json.mapList(chain.validators(), member -> member.key().hex() + member.role());
  }

  private static String describeActivity(CommitteeMemberJson member) {
    return lenientFormat(
        "since %s, %s%s",
        member.since(),
        member.lastSeen().map(height -> "last signed " + height).orElse("has not signed recently"),
        member.identity().equals(member.address())
            ? ""
            : ", first key " + member.identity().brief());
  }

  private static String describeCommitteeSize(long members, long governors, String tolerates) {
    return Quantities.formatCount(members, "validator")
        + ", "
        + Quantities.formatCount(governors, "governor")
        + ", faults tolerated: "
        + tolerates;
  }

  private static Table addGovernorThresholdRows(Table table, GovernorBound bound, int members) {
    return table
        .row("governors", bound.summary())
        .rowIfPresent("warning", bound.singleGovernorWarning(members));
  }

  /** Returns one line for a list of changes. */
  public static String formatSummary(ChangeJson change, HeightForecast forecast) {
    return String.format(
        Locale.ROOT,
        "%s  %-9s  %s (%s)",
        change.changeId().brief(),
        change.status(),
        change.summary(),
        describeProgress(change, forecast));
  }

  private static String describeProgress(ChangeJson change, HeightForecast forecast) {
    if (change.effectiveHeight().isPresent()) {
      return "from Alpha height " + change.effectiveHeight().get();
    }
    if (change.closedAtHeight().isPresent()) {
      return "at Alpha height " + change.closedAtHeight().get();
    }
    long yes = change.votes().stream().filter(vote -> vote.ballot() == Ballot.YES).count();
    return change
        .noticeEndsHeight()
        .map(end -> yes + " Yes, the notice ends at Alpha height " + forecast.format(end))
        .or(
            () ->
                change
                    .votingEndsHeight()
                    .map(end -> yes + " Yes, voting ends at Alpha height " + forecast.format(end)))
        .orElse("needs no votes, and waits only for other changes and proposals");
  }

  /** Describes a change, its votes and its effect. */
  public static List<String> formatDetail(ChangeDetailJson detail, HeightForecast forecast) {
    ChangeJson change = detail.change();
    Table table = new Table().row("change", change.changeId().hex());
    change
        .parameters()
        .ifPresentOrElse(
            values -> addDifferenceRows(values, table), () -> table.row("what", change.summary()));
    table
        .row("by", change.proposer() + " at Alpha height " + change.createdAtHeight())
        .row("status", change.status() + " (" + describeProgress(change, forecast) + ")")
        .rowIfPresent("notice", describeNoticePeriod(detail, forecast))
        .rowIfPresent("delta", detail.deltaEffectiveHeight().map(at -> "from Delta height " + at));
    addVoteRows(detail, table);
    if (change.awaitsConfirmation()) {
      table.row("newcomer", "has not confirmed yet that its node is in sync");
    }
    table.rowIfPresent(
        "newcomer", change.confirmedAtHeight().map(at -> "was in sync at Alpha height " + at));
    detail.outlook().ifPresent(outlook -> addPredictedEffectRows(change, outlook, table));
    for (Address other : detail.namesakes()) {
      table.row("warning", "the newcomer is not the former validator " + other);
    }
    if (detail.deltaParameters().isPresent()) {
      table.row(
          "warning",
          "this also replaces Delta's other values; see 'adn validator list --parameters'");
    }
    change.rationale().map(Rationale::sentence).ifPresent(table::row);
    return table.lines();
  }

  /** Lists the governors' votes, and whose builds have a new version of the rules. */
  private static void addVoteRows(ChangeDetailJson detail, Table table) {
    for (ChangeVoteJson vote : detail.change().votes()) {
      table.row("vote " + vote.ballot(), vote.voter() + " at Alpha height " + vote.height());
    }
    if (detail.tally().isPresent()) {
      ChangeTallyJson tally = detail.tally().get();
      String governors = Quantities.formatCount(tally.governors(), "governor");
      table
          .row("needed", tally.needed() + " Yes from " + governors)
          .rows("not voted", tally.silent());
      tally
          .confirmationsNeeded()
          .map(needed -> Quantities.formatCount(needed, "validator"))
          .ifPresent(
              needed -> table.row("needed", needed + " to confirm the version after the notice"));
    }
    table.rows("confirmed", detail.change().confirmed());
    detail.tally().ifPresent(tally -> table.rows("unconfirmed", tally.unconfirmed()));
  }

  /** Describes the committee that a change would leave, and the proposals that would lapse. */
  private static void addPredictedEffectRows(ChangeJson change, OutlookJson outlook, Table table) {
    boolean changesMembers = change.parameters().isEmpty();
    if (changesMembers) {
      table.row(
          "afterwards",
          describeCommitteeSize(outlook.members(), outlook.governors(), outlook.tolerates()));
      String quorum =
          lenientFormat(
              "a block needs %s; this node has seen %s lately", outlook.needed(), outlook.seen());
      addGovernorThresholdRows(table, outlook.governorBound(), outlook.members())
          .row("quorum", quorum + (outlook.quorum() ? "" : ", so THE CHAINS WOULD STALL"))
          .rows("not seen", outlook.unseen());
    }
    outlook
        .lapsingChanges()
        .forEach(id -> table.row("would lapse", "validator change " + id.brief()));
    outlook
        .lapsingUpgrades()
        .forEach(id -> table.row("would lapse", "upgrade proposal " + id.brief()));
    if (changesMembers && outlook.governorBound().block() == 1) {
      table.row("note", "with fewer than four governors, a lost governor's key cannot be replaced");
    }
  }

  /** Shows the parameters that differ, old against new. */
  private static void addDifferenceRows(ParameterChangeJson values, Table table) {
    ChainParameters before = values.before().toParameters();
    ChainParameters after = values.after().toParameters();
    Table differences = new Table();
    for (Parameter one : Parameter.differing(before, after)) {
      differences.row(one.key(), one.format(before), "->", one.format(after));
    }
    table.row("what", "change these parameters of both chains").rows("", differences.lines());
  }

  private static Optional<String> describeNoticePeriod(
      ChangeDetailJson detail, HeightForecast forecast) {
    ChangeJson change = detail.change();
    if (change.parameters().isEmpty() || change.status() != ChangeStatus.OPEN) {
      return Optional.empty();
    }
    ChainParameters inForce = change.parameters().get().before().toParameters();

    return change
        .noticeEndsHeight()
        .map(end -> "until Alpha height " + forecast.format(end))
        .or(
            () ->
                Optional.of(
                    Parameter.NOTICE.format(inForce) + ", from the deciding Yes to the approval"));
  }
}
