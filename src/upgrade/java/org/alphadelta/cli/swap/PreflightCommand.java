package org.alphadelta.cli.swap;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.proposal.ProposalText;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code adn upgrade preflight}: checks in advance whether this machine can carry out a proposed
 * upgrade. It leaves no files behind.
 */
@Command(
    name = "preflight",
    description =
        "Check that this machine can carry out a proposed upgrade. Exits with 30 if a "
            + "check fails, or 31 if a check cannot run yet.",
    footer = {
      "  adn upgrade preflight --home node1",
      "  adn upgrade preflight 5f0c93ab --home node1"
    })
final class PreflightCommand extends AdnCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description =
          "Proposal id, or its first digits (default: the newest open proposal in this "
              + "node's journal).")
  private Optional<HashPrefix> id = Optional.empty();

  @Mixin private final HomeOption home = new HomeOption();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    HomeLayout existing = home.requireHome();
    HomePreflight preflight = new HomePreflight(context(), existing);
    Journal journal = Journal.ofHome(existing.root(), context());
    progress().showActivity("Checking");
    List<Check> checks = new ArrayList<>(preflight.checkMachine());
    checks.add(preflight.checkClock());
    Optional<Proposal> proposal = findProposal(journal);
    if (proposal.isEmpty()) {
      checks.add(
          new Check(
              "proposal",
              Answer.NOT_YET,
              "this node's journal has no proposal" + id.map(i -> " with id " + i).orElse("")));
    } else {
      Answer forOtherChains = id.isPresent() ? Answer.FAILS : Answer.NOT_YET;
      checks.addAll(preflight.checkProposal(proposal.get(), forOtherChains));
      preflight.checkSplit(proposal.get(), forOtherChains).ifPresent(checks::add);
    }
    return printResult(
        proposal.map(Proposal::id).or(() -> id.flatMap(HashPrefix::asFullHash)),
        checks,
        proposal.flatMap(preflight::fetchRivals));
  }

  /**
   * Finds the proposal in this node's journal. Without an id, it returns the newest open proposal,
   * or the newest proposal if none is open.
   */
  private Optional<Proposal> findProposal(Journal journal) {
    List<Proposal> found = new ArrayList<>();
    Set<Hash> ended = new HashSet<>();
    for (GovernorEvent event :
        journal.readEvents(Streams.GOVERNOR, GovernorEvent.class, context().codecs())) {
      if (event instanceof GovernorEvent.ProposalRecorded recorded) {
        found.addFirst(recorded.proposal());
      } else if (event instanceof GovernorEvent.StatusRecorded status) {
        ended.add(status.proposal());
      }
    }
    Optional<Hash> wanted =
        id.flatMap(typed -> typed.findUniqueMatch(Json.mapList(found, Proposal::id)));
    return found.stream()
        .filter(proposal -> id.isEmpty() || wanted.equals(Optional.of(proposal.id())))
        .min(Comparator.comparing(proposal -> ended.contains(proposal.id())));
  }

  private int printResult(
      Optional<Hash> proposal, List<Check> checks, Optional<List<RivalJson>> rivals) {

    boolean fails = checks.stream().anyMatch(c -> c.answer() == Answer.FAILS);
    boolean waits = checks.stream().anyMatch(c -> c.answer() == Answer.NOT_YET);
    record Row(String name, String answer, String detail) {}
    record Report(
        Optional<Hash> proposalId,
        boolean ready,
        List<Row> checks,
        Optional<List<RivalJson>> rivals) {}
    List<Row> rows = Json.mapList(checks, c -> new Row(c.name(), c.answer().label(), c.detail()));
    Table table = new Table();
    rows.forEach(row -> table.row(row.answer(), row.name(), row.detail()));
    rivals.map(ProposalText::formatRivals).ifPresent(lines -> lines.forEach(table::row));
    print(table, new Report(proposal, !fails && !waits, rows, rivals));
    if (fails) {
      return ExitCode.PREFLIGHT_FAILS;
    }
    return waits ? ExitCode.PREFLIGHT_NOT_YET : ExitCode.DONE;
  }
}
