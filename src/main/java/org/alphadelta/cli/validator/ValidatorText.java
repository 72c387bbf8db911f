package org.alphadelta.cli.validator;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ChainValidatorsJson;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeTallyJson;
import org.alphadelta.api.json.ValidatorApi.CommitteeMemberJson;
import org.alphadelta.api.json.ValidatorApi.OutlookJson;
import org.alphadelta.api.json.ValidatorApi.ParameterChangeJson;
import org.alphadelta.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ChangeStatus;
import org.alphadelta.governance.Rationale;

/** Formats validators and their changes as text. The command replaces addresses by names. */
public final class ValidatorText {

  private static final String NOT_STARTED = "The node has not started its chains yet.";

  private ValidatorText() {}

  static List<String> validators(ValidatorsJson all, ValidatorNames names) {
    if (all.alpha().isEmpty()) {
      return List.of(NOT_STARTED);
    }
    ChainValidatorsJson alpha = all.alpha().get();
    List<CommitteeMemberJson> members = alpha.validators();

    long governors = members.stream().filter(member -> member.role() == Role.GOVERNOR).count();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Alpha height "
            + alpha.height()
            + ": "
            + size(members.size(), governors, alpha.tolerates()));
    lines.addAll(governors(alpha.governorBound(), members.size()));
    int width =
        members.stream().mapToInt(member -> names.of(member.address()).length()).max().orElse(0);
    members.forEach(
        member ->
            lines.add(member(member, Strings.padEnd(names.of(member.address()), width, ' '))));
    all.delta()
        .filter(delta -> !roles(delta).equals(roles(alpha)))
        .ifPresent(
            delta ->
                lines.add(
                    "Delta still has an earlier committee at height "
                        + delta.height()
                        + ". Keep its validators running."));
    Stream.concat(all.scheduled().stream(), all.open().stream())
        .forEach(change -> lines.add("change " + line(change)));
    return lines;
  }

  /** Lists the parameters in force on Alpha, and those of Delta that differ from them. */
  static List<String> parameters(ValidatorsJson all) {
    if (all.alpha().isEmpty()) {
      return List.of(NOT_STARTED);
    }
    ChainParameters alpha = all.alpha().get().parameters().toParameters();
    ChainParameters delta = all.delta().map(one -> one.parameters().toParameters()).orElse(alpha);
    return Json.list(
        List.of(Parameter.values()),
        one ->
            Strings.padEnd(one.key(), 27, ' ')
                + one.text(alpha)
                + (one.value(delta) == one.value(alpha)
                    ? ""
                    : "; on Delta " + one.text(one.value(delta), alpha.blockIntervalMillis())));
  }

  private static List<String> roles(ChainValidatorsJson chain) {
    return Json.list(chain.validators(), member -> member.key().hex() + member.role());
  }

  private static String member(CommitteeMemberJson member, String name) {
    return String.format(
        Locale.ROOT,
        "  %s  %-8s  since %s, %s%s",
        name,
        member.role(),
        member.since(),
        member.lastSeen().map(height -> "last signed " + height).orElse("has not signed recently"),
        member.identity().equals(member.address())
            ? ""
            : ", first key " + member.identity().brief());
  }

  private static String size(long members, long governors, String tolerates) {
    return Quantities.counted(members, "validator")
        + ", "
        + Quantities.counted(governors, "governor")
        + ", faults tolerated: "
        + tolerates;
  }

  private static List<String> governors(GovernorBound bound, int members) {
    return Stream.concat(
            Stream.of(field("governors", bound.summary())),
            bound.warning(members).map(why -> field("warning", why)).stream())
        .toList();
  }

  /** Returns one line for a list of changes. */
  public static String line(ChangeJson change) {
    return String.format(
        Locale.ROOT,
        "%s  %-9s  %s (%s)",
        change.changeId().brief(),
        change.status(),
        change.summary(),
        progress(change));
  }

  private static String progress(ChangeJson change) {
    if (change.effectiveHeight().isPresent()) {
      return "from Alpha height " + change.effectiveHeight().get();
    }
    if (change.closedAtHeight().isPresent()) {
      return "at Alpha height " + change.closedAtHeight().get();
    }
    long yes = change.votes().stream().filter(vote -> vote.ballot() == Ballot.YES).count();
    return change
        .noticeEndsHeight()
        .map(end -> yes + " Yes, the notice ends at Alpha height " + end)
        .or(
            () ->
                change
                    .votingEndsHeight()
                    .map(end -> yes + " Yes, voting ends at Alpha height " + end))
        .orElse("needs no votes, and waits only for other changes and proposals");
  }

  /** Describes a change, its votes and its effect. */
  public static List<String> detail(ChangeDetailJson detail) {
    ChangeJson change = detail.change();
    List<String> lines = new ArrayList<>();
    lines.add(field("change", change.changeId().hex()));
    lines.addAll(
        change
            .parameters()
            .map(ValidatorText::table)
            .orElse(List.of(field("what", change.summary()))));
    lines.add(field("by", change.proposer() + " at Alpha height " + change.createdAtHeight()));
    lines.add(field("status", change.status() + " (" + progress(change) + ")"));
    change
        .parameters()
        .filter(values -> change.status() == ChangeStatus.OPEN)
        .ifPresent(
            values -> lines.add(field("notice", notice(detail, values.before().toParameters()))));
    detail
        .deltaEffectiveHeight()
        .ifPresent(height -> lines.add(field("delta", "from Delta height " + height)));
    change
        .votes()
        .forEach(
            vote ->
                lines.add(
                    field(
                        "vote " + vote.ballot(),
                        vote.voter() + " at Alpha height " + vote.height())));
    detail
        .tally()
        .ifPresent(
            tally -> {
              lines.add(
                  field(
                      "needed",
                      tally.needed()
                          + " Yes from "
                          + Quantities.counted(tally.governors(), "governor")));
              tally
                  .silent()
                  .forEach(governor -> lines.add(field("not voted", governor.toString())));
            });
    lines.addAll(confirmations(detail));
    if (change.awaitsConfirmation()) {
      lines.add(field("newcomer", "has not confirmed yet that its node is in sync"));
    }
    change
        .confirmedAtHeight()
        .ifPresent(height -> lines.add(field("newcomer", "was in sync at Alpha height " + height)));
    detail
        .outlook()
        .map(outlook -> change.parameters().isPresent() ? lapsing(outlook) : outlook(outlook))
        .ifPresent(lines::addAll);
    detail
        .namesakes()
        .forEach(
            other ->
                lines.add(field("warning", "the newcomer is not the former validator " + other)));
    detail
        .deltaParameters()
        .map(
            own -> "this also replaces Delta's other values; see 'adn validator list --parameters'")
        .ifPresent(warning -> lines.add(field("warning", warning)));
    change.rationale().map(Rationale::sentence).ifPresent(lines::add);
    return lines;
  }

  /** Describes the committee that a change would leave. */
  private static List<String> outlook(OutlookJson outlook) {
    List<String> lines = new ArrayList<>();
    lines.add(
        field("afterwards", size(outlook.members(), outlook.governors(), outlook.tolerates())));
    lines.addAll(governors(outlook.governorBound(), outlook.members()));
    lines.add(
        field(
            "quorum",
            "a block needs "
                + outlook.needed()
                + "; this node has seen "
                + outlook.seen()
                + " lately"
                + (outlook.quorum() ? "" : ", so THE CHAINS WOULD STALL")));
    outlook.unseen().forEach(validator -> lines.add(field("not seen", validator.toString())));
    lines.addAll(lapsing(outlook));
    if (outlook.governorBound().block() == 1) {
      lines.add(
          field(
              "note", "with fewer than four governors, a lost governor's key cannot be replaced"));
    }
    return lines;
  }

  private static List<String> lapsing(OutlookJson outlook) {
    return Stream.concat(
            outlook.lapsingChanges().stream().map(id -> "validator change " + id.brief()),
            outlook.lapsingUpgrades().stream().map(id -> "upgrade proposal " + id.brief()))
        .map(other -> field("would lapse", other))
        .toList();
  }

  /** Shows the parameters that differ, old against new. */
  private static List<String> table(ParameterChangeJson values) {
    ChainParameters before = values.before().toParameters();
    ChainParameters after = values.after().toParameters();
    List<Parameter> differing = Parameter.differing(before, after);
    int keys = differing.stream().mapToInt(one -> one.key().length()).max().orElse(0);
    int olds = differing.stream().mapToInt(one -> one.text(before).length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    lines.add(field("what", "change these parameters of both chains"));
    for (Parameter one : differing) {
      String old =
          Strings.padEnd(one.key(), keys + 2, ' ') + Strings.padEnd(one.text(before), olds, ' ');
      lines.add(field("", old + "  ->  " + one.text(after)));
    }
    return lines;
  }

  private static String notice(ChangeDetailJson detail, ChainParameters inForce) {
    OptionalLong interval = OptionalLong.of(inForce.blockIntervalMillis());
    return detail
        .change()
        .noticeEndsHeight()
        .map(end -> "until Alpha height " + Quantities.height(end, detail.height(), interval))
        .orElse(Parameter.NOTICE.text(inForce) + ", from the deciding Yes to the approval");
  }

  /** Says whose builds have a new version of the rules. */
  private static List<String> confirmations(ChangeDetailJson detail) {
    List<String> lines = new ArrayList<>();
    detail
        .tally()
        .flatMap(ChangeTallyJson::confirmationsNeeded)
        .map(needed -> Quantities.counted(needed, "validator"))
        .ifPresent(
            needed ->
                lines.add(field("needed", needed + " to confirm the version after the notice")));
    detail.change().confirmed().forEach(one -> lines.add(field("confirmed", one.toString())));
    detail.tally().stream()
        .flatMap(tally -> tally.unconfirmed().stream())
        .forEach(one -> lines.add(field("unconfirmed", one.toString())));
    return lines;
  }

  private static String field(String name, String value) {
    return Strings.padEnd(name, 13, ' ') + value;
  }
}
