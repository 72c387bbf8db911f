package org.alphadelta.swap.cli;

import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.access.HashPrefix;
import org.alphadelta.access.HomeFiles;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.IpfsKeys;
import org.alphadelta.config.Launcher;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.forensics.Journal;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.Proposal;
import org.alphadelta.journal.Streams;
import org.alphadelta.proposal.SentryAdvice;
import org.alphadelta.runtime.NodeEnvironment;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.swap.Preflight;
import org.alphadelta.swap.Preflight.Answer;
import org.alphadelta.swap.Preflight.Check;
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
    NodeConfig config = HomeFiles.loadConfig(existing, context());
    NodeEnvironment environment =
        new NodeEnvironment(
                new FileDisk(),
                existing,
                Ed25519.verifier(),
                Optional.empty(),
                HomeFiles.readPins(config))
            .with(IpfsKeys.gateways(config.settings(), shell().environment()));
    Journal journal = Journal.ofHome(existing.root(), context());
    Optional<NodeChecks> running =
        NodeOption.findRunningNode(existing, context())
            .map(node -> new NodeChecks(node, InstantSource.system()));
    Preflight preflight =
        new Preflight(
            environment, config.settings().get(UpgradeCommand.FREE_SPACE), running.isPresent());
    progress().showActivity("Checking");
    List<Check> checks = new ArrayList<>(preflight.runMachineChecks());
    checks.add(
        running.isPresent()
            ? running.get().checkClock()
            : new Check(
                "clock", Answer.NOT_YET, "the node is stopped; start it to compare clocks"));
    Optional<Proposal> proposal = findProposal(journal);
    if (proposal.isEmpty()) {
      checks.add(
          new Check(
              "proposal",
              Answer.NOT_YET,
              "this node's journal has no proposal" + id.map(i -> " with id " + i).orElse("")));
    } else {
      SentryAdvice.findYesVoteWarning(
              config, proposal.get().terms().targetNetwork(), context()::canRun)
          .ifPresent(this::printNote);
      checks.addAll(runProposalChecks(preflight, environment, proposal.get()));
      running.ifPresent(node -> checks.add(node.checkCommitteeSplit(proposal.get().id())));
    }
    return printResult(
        proposal.map(Proposal::id).or(() -> id.flatMap(HashPrefix::asFullHash)), checks);
  }

  private List<Check> runProposalChecks(
      Preflight preflight, NodeEnvironment environment, Proposal proposal)
      throws IOException, InterruptedException {
    GenesisPairId source =
        new ChainPointer(environment.disk(), environment.home())
            .read()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        home.path()
                            + " has no chain yet. Start the node on the source chain first."));
    Hash computed =
        proposal
            .terms()
            .id(source.chain(ChainKind.ALPHA), proposal.proposer(), proposal.sequence());
    if (!computed.equals(proposal.id())) {
      return List.of(
          new Check(
              "proposal",
              id.isPresent() ? Answer.FAILS : Answer.NOT_YET,
              "the proposal is for a different chain than " + source));
    }
    List<Check> checks = new ArrayList<>();
    checks.add(
        new Check(
            "proposal", Answer.OK, "activates at height " + proposal.terms().activationHeight()));
    checks.add(Preflight.checkBuild(context()::canRun, Launcher.ofProcess(), proposal.terms()));
    checks.addAll(preflight.runGenesisChecks(source, proposal.terms()));
    return checks;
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

  private int printResult(Optional<Hash> proposal, List<Check> checks) {

    boolean fails = checks.stream().anyMatch(c -> c.answer() == Answer.FAILS);
    boolean waits = checks.stream().anyMatch(c -> c.answer() == Answer.NOT_YET);
    record Row(String name, String answer, String detail) {}
    record Report(Optional<Hash> proposalId, boolean ready, List<Row> checks) {}
    List<Row> rows = Json.mapList(checks, c -> new Row(c.name(), c.answer().label(), c.detail()));
    Table table = new Table();
    rows.forEach(row -> table.row(row.answer(), row.name(), row.detail()));
    print(table, new Report(proposal, !fails && !waits, rows));
    if (fails) {
      return ExitCode.PREFLIGHT_FAILS;
    }
    return waits ? ExitCode.PREFLIGHT_NOT_YET : ExitCode.DONE;
  }
}
