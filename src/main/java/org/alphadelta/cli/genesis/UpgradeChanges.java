package org.alphadelta.cli.genesis;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.ChainApi.MemberJson;
import org.alphadelta.node.api.json.Consequences;
import org.alphadelta.operator.proposal.PairSummary;
import org.alphadelta.operator.proposal.PairSummary.Chain;

/**
 * Compares the source chains of an upgrade with its target chains, for a voter. The record is also
 * the JSON form.
 */
public record UpgradeChanges(
    boolean inheritsAccounts,
    @JsonProperty("old") PairSummary source,
    @JsonProperty("new") PairSummary target) {
  private static final String UNKNOWN = "unknown";
  private static final String NO_CHANGE =
      "warning: this upgrade changes neither the network, nor a member, nor a parameter. To reach the next network, propose it with --network.";

  /** One line of the table. {@code remark} follows the columns, so its width is free. */
  private record Row(String name, String before, String after, boolean differs, String remark) {
    static Row of(String name, String before, String after) {
      return new Row(name, before, after, !after.equals(UNKNOWN) && !after.equals(before), "");
    }
  }

  public static UpgradeChanges of(boolean inherits, PairSummary source, PairSummary target) {
    return new UpgradeChanges(inherits, source, inherits ? target.withAccountsOf(source) : target);
  }

  /** Returns the names of the lines that differ. A period also differs if only its hours do. */
  @JsonProperty
  public List<String> differences() {
    return rows().stream().filter(Row::differs).map(Row::name).distinct().toList();
  }

  /** Returns the whole comparison as a table, followed by the bound of the new governors. */
  public List<String> formatTable() {
    List<String> lines = new ArrayList<>(formatTable(row -> true));
    if (changesNothing()) {
      lines.add(NO_CHANGE);
    }
    return withGovernorBound(lines);
  }

  /** Like {@link #formatTable()}, but with only the lines that differ. */
  public List<String> formatShortTable() {
    List<String> lines = new ArrayList<>(formatDifferences());
    lines.add(
        changesNothing()
            ? NO_CHANGE
            : (lines.isEmpty() ? "All members" : "All other members")
                + (knowsParameters() ? " and parameters" : "")
                + " stay the same.");
    return withGovernorBound(lines);
  }

  private boolean changesNothing() {
    return knowsParameters() && differences().isEmpty();
  }

  private boolean knowsParameters() {
    return target.alpha().parameters().isPresent();
  }

  public Consequences.Comparison comparison() {
    return new Consequences.Comparison(
        source.members(),
        source.alpha().supply(),
        source.delta().supply(),
        target.alpha().parameters());
  }

  private List<String> withGovernorBound(List<String> table) {
    List<String> lines = new ArrayList<>(table);
    GovernorBound bound = GovernorBound.of(countGovernors(target));
    lines.add("governors of the target chain: " + bound.summary());
    bound
        .singleGovernorWarning(target.members().size())
        .ifPresent(why -> lines.add("warning: " + why));
    return lines;
  }

  /** Returns only the lines of the table that differ. */
  List<String> formatDifferences() {
    return differences().isEmpty() ? List.of() : formatTable(Row::differs);
  }

  private List<String> formatTable(Predicate<Row> isShown) {
    Table table =
        new Table()
            .row(
                "  (* differs)",
                "old: " + formatNetworkAndGeneration(source),
                "new: " + formatNetworkAndGeneration(target));
    for (Row row : rows().stream().filter(isShown).toList()) {
      String name = (row.differs ? "* " : "  ") + row.name;
      if (row.remark.isEmpty()) {
        table.row(name, row.before, row.after);
      } else {
        table.row(name, row.before, row.after, row.remark);
      }
    }
    return table.lines();
  }

  private static String formatNetworkAndGeneration(PairSummary pair) {
    return pair.network() + " g" + pair.generation();
  }

  private List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    rows.add(Row.of("network", source.network().toString(), target.network().toString()));
    rows.addAll(accountAndSupplyRows("alpha.", source.alpha(), target.alpha()));
    rows.addAll(accountAndSupplyRows("delta.", source.delta(), target.delta()));
    rows.addAll(memberRows());
    for (Parameter one : Parameter.values()) {
      rows.addAll(parameterRows(one));
    }
    rows.add(
        Row.of(
            "delta_min_alpha_blocks",
            formatDeltaStartDelay(source),
            formatDeltaStartDelay(target)));
    return rows;
  }

  private List<Row> accountAndSupplyRows(String prefix, Chain before, Chain after) {
    return List.of(
        totalRow(
            prefix + "accounts",
            before,
            after,
            one -> one.accounts().map(Quantities::formatNumber)),
        totalRow(
            prefix + "supply", before, after, one -> one.supply().map(Quantities::formatCredits)));
  }

  private Row totalRow(
      String name, Chain before, Chain after, Function<Chain, Optional<String>> text) {
    Optional<String> then = text.apply(after);
    return new Row(
        name,
        text.apply(before).orElse(UNKNOWN) + before.height().map(h -> " at height " + h).orElse(""),
        inheritsAccounts ? then.map(n -> n + ", ").orElse("") + "inherited" : then.orElse(UNKNOWN),
        !inheritsAccounts,
        "");
  }

  private List<Row> memberRows() {
    List<Row> rows =
        new ArrayList<>(
            List.of(Row.of("members", describeMemberCounts(source), describeMemberCounts(target))));
    Stream.concat(
            target.members().stream(),
            source.members().stream().filter(member -> findRole(target, member).isEmpty()))
        .filter(member -> !findRole(source, member).equals(findRole(target, member)))
        .map(
            member ->
                new Row(
                    "member",
                    findRole(source, member).map(Role::label).orElse("none"),
                    findRole(target, member).map(Role::label).orElse("removed"),
                    true,
                    member.address().toString()))
        .forEach(rows::add);
    target.members().forEach(member -> findIdentityChange(member).ifPresent(rows::add));
    target.members().forEach(member -> findNameChange(member).ifPresent(rows::add));
    return rows;
  }

  /** An upgrade may give a validator's name to another key, which a voter must not overlook. */
  private Optional<Row> findNameChange(MemberJson member) {
    Optional<DisplayName> before = Optional.empty();
    String warning = "";
    for (MemberJson old : source.members()) {
      if (old.key().equals(member.key())) {
        before = old.name();
      } else if (old.name().flatMap(name -> member.name().filter(name::resembles)).isPresent()) {
        warning = " TAKES THE NAME OF " + old.address();
      }
    }
    return before.equals(member.name())
        ? Optional.empty()
        : Optional.of(
            new Row(
                "name",
                before.map(DisplayName::text).orElse("none"),
                member.name().map(DisplayName::text).orElse("none"),
                true,
                member.address() + warning));
  }

  /** A genesis that was not created from the running chains forgets the members' first keys. */
  private Optional<Row> findIdentityChange(MemberJson member) {
    return source.members().stream()
        .filter(old -> old.key().equals(member.key()) && !old.firstKey().equals(member.firstKey()))
        .findFirst()
        .map(
            old ->
                new Row(
                    "identity",
                    old.firstKey().brief(),
                    member.firstKey().brief(),
                    true,
                    member.address().toString()));
  }

  private static Optional<Role> findRole(PairSummary pair, MemberJson member) {
    return pair.members().stream()
        .filter(other -> other.key().equals(member.key()))
        .map(MemberJson::role)
        .findFirst();
  }

  private static int countGovernors(PairSummary pair) {
    return (int) pair.members().stream().filter(m -> m.role() == Role.GOVERNOR).count();
  }

  private static String describeMemberCounts(PairSummary pair) {
    int governors = countGovernors(pair);
    return Quantities.formatCount(governors, "governor")
        + ", "
        + (pair.members().size() - governors)
        + " public";
  }

  /** Returns one line if it holds for both chains, and otherwise one line for each chain. */
  private List<Row> parameterRows(Parameter one) {
    Row alpha = parameterRow(one, PairSummary::alpha);
    Row delta = parameterRow(one, PairSummary::delta);
    return alpha.equals(delta)
        ? List.of(alpha)
        : List.of(
            Row.of("alpha." + one.key(), alpha.before, alpha.after),
            Row.of("delta." + one.key(), delta.before, delta.after));
  }

  private Row parameterRow(Parameter one, Function<PairSummary, Chain> chain) {
    return Row.of(
        one.key(),
        formatValue(source, chain.apply(source), one),
        formatValue(target, chain.apply(target), one));
  }

  private static String formatValue(PairSummary pair, Chain chain, Parameter one) {
    return chain
        .parameters()
        .map(parameters -> one.value(parameters.toParameters()))
        .map(
            value ->
                one.format(value, pair.alpha().parameters().orElseThrow().blockIntervalMillis()))
        .orElse(UNKNOWN);
  }

  private static String formatDeltaStartDelay(PairSummary pair) {
    return Quantities.formatCount(pair.deltaMinAlphaBlocks(), "block");
  }
}
