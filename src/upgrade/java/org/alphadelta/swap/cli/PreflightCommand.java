package org.alphadelta.swap.cli;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.config.Launcher;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.swap.Preflight;
import org.alphadelta.swap.Preflight.Answer;
import org.alphadelta.swap.Preflight.Check;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn upgrade preflight}: tells, days before the activation height, whether this machine is
 * ready for a proposal. It leaves nothing behind.
 */
@Command(
    name = "preflight",
    description =
        "Check that this machine could carry out a proposal; exit code 0, 30 (fails) or 31 (not"
            + " yet).",
    footer = {
      "Examples:",
      "  adn upgrade preflight --home node1",
      "  adn upgrade preflight 5f0c000000000000000000000000000000000000000000000000000000000000"
          + " --home node1",
      ""
    })
final class PreflightCommand extends AdnCommand {
  private final CliContext context;

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description =
          "Proposal id, 64 hexadecimal digits (default: the newest open one in this node's"
              + " journal).")
  private Optional<Hash> id = Optional.empty();

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home of the node, running or stopped.")
  private Path home = Path.of("");

  PreflightCommand(CliContext context) {
    super(context.shell());
    this.context = context;
  }

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    Home existing = HomeFiles.existing(home);
    NodeConfig config = HomeFiles.config(existing, context);
    NodeEnvironment environment =
        new NodeEnvironment(
            new FileDisk(),
            HomeFiles.layout(existing),
            Ed25519.verifier(),
            Optional.empty(),
            HomeFiles.pins(config));
    SwapJournal journal = JournalSourceOption.journal(existing, context);
    Optional<NodeChecks> running =
        journal.node().map(node -> new NodeChecks(node, InstantSource.system()));
    Preflight preflight =
        new Preflight(
            environment,
            config.settings().get(UpgradeCommand.FREE_SPACE),
            running.map(NodeChecks::heapBytes).orElse(OptionalLong.empty()));
    List<Check> checks = new ArrayList<>(preflight.machineChecks());
    checks.add(
        running.isPresent()
            ? running.get().clock()
            : new Check("clock", Answer.NOT_YET, "found a stopped node, expected a running one"));
    Optional<Proposal> proposal = proposal(journal);
    if (proposal.isEmpty()) {
      checks.add(
          new Check(
              "proposal",
              Answer.NOT_YET,
              "found none" + id.map(i -> " with id " + i).orElse("") + " in this node's journal"));
    } else {
      checks.addAll(genesis(preflight, environment, proposal.get()));
      running.ifPresent(node -> checks.add(node.split(proposal.get().id())));
    }
    return tell(proposal.map(Proposal::id).or(() -> id), checks);
  }

  private List<Check> genesis(Preflight preflight, NodeEnvironment environment, Proposal proposal)
      throws IOException {
    GenesisPairId source =
        new ChainPointer(environment.disk(), environment.home())
            .read()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        home.toString(), "no chain", "a home that runs the source chain"));
    Hash demanded =
        proposal
            .terms()
            .id(source.chain(ChainKind.ALPHA), proposal.proposer(), proposal.sequence());
    if (!demanded.equals(proposal.id())) {
      return List.of(
          new Check(
              "proposal",
              id.isPresent() ? Answer.FAILS : Answer.NOT_YET,
              "found one of another chain, expected one of " + source));
    }
    List<Check> checks = new ArrayList<>();
    checks.add(
        new Check("proposal", Answer.OK, "due at height " + proposal.terms().activationHeight()));
    checks.add(Preflight.build(context::runs, Launcher.ofProcess(), proposal.terms()));
    checks.addAll(preflight.genesisChecks(source, proposal.terms()));
    return checks;
  }

  /** The proposal in this node's own journal; without an id the newest open one, or the newest. */
  private Optional<Proposal> proposal(SwapJournal journal) {
    List<Proposal> found = new ArrayList<>();
    Set<Hash> ended = new HashSet<>();
    for (JournalRecord record : journal.records(Streams.GOVERNOR)) {
      if (context.codecs().read(record) instanceof EventReading.Known known) {
        if (known.event() instanceof GovernorEvent.ProposalRecorded recorded) {
          found.addFirst(recorded.proposal());
        } else if (known.event() instanceof GovernorEvent.StatusRecorded status
            && status.status() != ProposalStatus.OPEN) {
          ended.add(status.proposal());
        }
      }
    }
    return found.stream()
        .filter(proposal -> id.orElse(proposal.id()).equals(proposal.id()))
        .min(Comparator.comparing(proposal -> ended.contains(proposal.id())));
  }

  private int tell(Optional<Hash> proposal, List<Check> checks) {
    List<String> lines = new ArrayList<>();
    ObjectNode json = new JsonMapper().createObjectNode();
    boolean fails = checks.stream().anyMatch(c -> c.answer() == Answer.FAILS);
    boolean waits = checks.stream().anyMatch(c -> c.answer() == Answer.NOT_YET);
    json.put("proposal_id", proposal.map(Hash::hex).orElse(null));
    json.put("ready", !fails && !waits);
    ArrayNode array = json.putArray("checks");
    for (Check check : checks) {
      lines.add(
          String.format(
              Locale.ROOT, "%-8s %-17s %s", check.answer().label(), check.name(), check.detail()));
      array
          .addObject()
          .put("name", check.name())
          .put("answer", check.answer().label())
          .put("detail", check.detail());
    }
    print(lines, json);
    if (fails) {
      return ExitCode.PREFLIGHT_FAILS;
    }
    return waits ? ExitCode.PREFLIGHT_NOT_YET : ExitCode.DONE;
  }
}
