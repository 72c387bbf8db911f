package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.validator.ValidatorText;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.CommitteeMemberJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.Rationale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn proposal list}: one list of the upgrades and the validator changes. */
@Command(
    name = "list",
    description = {
      "List the proposals of every kind, open ones first.",
      "With --home, it marks those that await this validator's vote."
    },
    footer = {
      "  adn proposal list --home node1",
      "  adn proposal list --node http://127.0.0.1:4180 -o json"
    })
final class ProposalList extends AdnCommand {
  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show at most this many closed proposals (default: ${DEFAULT-VALUE}).")
  private int limit = 20;

  /**
   * The result. {@code proposals} are the upgrades, and {@code more} says that {@code --limit} left
   * some out.
   */
  record Report(
      long height,
      List<ProposalJson> proposals,
      List<ChangeJson> changes,
      List<Hash> awaitingVote,
      boolean more) {}

  private record Row(
      Hash id, boolean closed, long height, String line, Optional<Rationale> rationale) {
    static Row of(ProposalJson one, HeightForecast forecast) {
      return new Row(
          one.proposalId(),
          one.status() != ProposalStatus.OPEN,
          one.createdAtHeight(),
          ProposalText.formatSummary(one, forecast),
          one.terms().rationale());
    }

    static Row of(ChangeJson one, HeightForecast forecast) {
      return new Row(
          one.changeId(),
          !one.status().isPending(),
          one.createdAtHeight(),
          ValidatorText.formatSummary(one, forecast),
          one.rationale());
    }
  }

  @Override
  protected int run() throws IOException, ConfigException {

    ProposalLookup lookup = new ProposalLookup(node.publicClient(context()));
    ProposalsJson first = lookup.node().get("/v1/proposals", ProposalsJson.class);
    List<ProposalJson> upgrades = new ArrayList<>(first.proposals());
    first
        .nextSkip()
        .filter(skip -> skip <= limit)
        .ifPresent(skip -> upgrades.addAll(lookup.fetchProposals("", skip, limit)));
    List<ChangeJson> changes = lookup.changeLookup().fetchPendingAndRecent(limit);
    HeightForecast forecast = lookup.fetchForecast(first.height());
    List<Row> all =
        Stream.concat(
                upgrades.stream().map(one -> Row.of(one, forecast)),
                changes.stream().map(one -> Row.of(one, forecast)))
            .sorted(Comparator.comparing(Row::closed).thenComparingLong(row -> -row.height()))
            .toList();
    List<Row> rows =
        all.stream().limit(all.stream().filter(row -> !row.closed()).count() + limit).toList();
    Set<Hash> shown = Set.copyOf(Json.mapList(rows, Row::id));
    Report report =
        new Report(
            first.height(),
            upgrades.stream().filter(one -> shown.contains(one.proposalId())).toList(),
            changes.stream().filter(one -> shown.contains(one.changeId())).toList(),
            findOwnMember(lookup)
                .map(own -> listAwaitingVote(own, lookup, first, changes))
                .orElse(List.of()),
            rows.size() < all.size());
    print(formatRows(rows, report), report);
    if (report.more()) {
      printNote("There are older proposals. Raise --limit to see them.");
    }
    return ExitCode.DONE;
  }

  private Optional<CommitteeMemberJson> findOwnMember(ProposalLookup lookup) {
    return node.home().flatMap(home -> lookup.changeLookup().fetchValidators().alpha()).stream()
        .flatMap(alpha -> alpha.validators().stream())
        .filter(member -> validatorNames().isOwn(member.key()))
        .findFirst();
  }

  /** Every member votes on upgrades, but only governors vote on changes. */
  private static List<Hash> listAwaitingVote(
      CommitteeMemberJson own,
      ProposalLookup lookup,
      ProposalsJson upgrades,
      List<ChangeJson> changes) {
    List<Hash> ids = new ArrayList<>();
    for (ProposalJson one : upgrades.proposals()) {
      if (one.status() == ProposalStatus.OPEN
          && upgrades.height() < one.votingEndsHeight()
          && lookup.fetchSubresource(one.proposalId(), "/votes", VotesJson.class).votes().stream()
              .noneMatch(vote -> vote.cast().voter().equals(own.address()))) {
        ids.add(one.proposalId());
      }
    }
    for (ChangeJson one : changes) {
      if (one.status() == ChangeStatus.OPEN
          && one.votingEndsHeight().isPresent()
          && one.noticeEndsHeight().isEmpty()
          && own.role() == Role.GOVERNOR
          && one.votes().stream().noneMatch(vote -> vote.voter().equals(own.address()))) {
        ids.add(one.changeId());
      }
    }
    return ids;
  }

  private static List<String> formatRows(List<Row> rows, Report report) {
    String indent = " ".repeat(21);
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      lines.add(row.line());
      row.rationale().ifPresent(words -> lines.add(indent + words.quotedTitle()));
      if (report.awaitingVote().contains(row.id())) {
        lines.add(indent + "awaits your vote: adn proposal vote " + row.id().brief() + " yes|no");
      }
    }
    return lines.isEmpty()
        ? List.of((report.more() ? "no open" : "no") + " proposals at height " + report.height())
        : lines;
  }
}
