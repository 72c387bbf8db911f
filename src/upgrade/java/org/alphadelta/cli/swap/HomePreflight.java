package org.alphadelta.cli.swap;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.IpfsKeys;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.home.PreflightResult;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.node.swap.Preflight;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.proposal.SentryAdvice;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/** Collects the checks of a home and a proposal, for {@code upgrade preflight} and for a Yes. */
public final class HomePreflight {
  private final CliContext context;
  private final NodeConfig config;
  private final Pins pinFile;
  private final NodeEnvironment environment;
  private final Optional<NodeChecks> running;
  private final Preflight preflight;

  HomePreflight(CliContext context, HomeLayout home) throws IOException, ConfigException {
    this.context = context;
    config = HomeFiles.loadConfig(home, context);
    environment =
        new NodeEnvironment(
                new FileDisk(),
                home,
                Ed25519.verifier(),
                Optional.empty(),
                HomeFiles.readPins(config))
            .withSettings(
                ProposalBudget.STANDARD,
                IpfsKeys.gateways(config.settings(), context.shell().environment()),
                0);
    pinFile = PinFile.read(home.pins());
    running =
        NodeOption.findRunningNode(home, context)
            .map(node -> new NodeChecks(node, InstantSource.system()));
    preflight =
        new Preflight(
            environment, config.settings().get(ConfigKeys.UPGRADE_FREE_SPACE), running.isPresent());
  }

  /** Implements {@link org.alphadelta.cli.VotePreflight}, so it takes the node's word on clocks. */
  public static PreflightResult runForVote(CliContext context, Path home, Proposal proposal)
      throws IOException, ConfigException, InterruptedException {
    HomePreflight all = new HomePreflight(context, HomeFiles.requireHome(home));
    List<Check> checks = new ArrayList<>(all.checkMachine());
    all.running.map(NodeChecks::fetchNodeClockVerdict).ifPresent(checks::add);
    checks.addAll(all.checkProposal(proposal, Answer.FAILS));
    return new PreflightResult(checks);
  }

  List<Check> checkMachine() {
    return preflight.runMachineChecks();
  }

  /** Waits for a block of another validator, which may take half a minute. */
  Check checkClock() throws InterruptedException {
    return running.isPresent()
        ? running.get().checkClock()
        : new Check("clock", Answer.NOT_YET, "the node is stopped; start it to compare clocks");
  }

  /**
   * Returns the checks that depend on the proposal.
   *
   * @param forOtherChains the answer if the proposal is not for the home's current chains
   */
  List<Check> checkProposal(Proposal proposal, Answer forOtherChains)
      throws IOException, InterruptedException {
    SentryAdvice.findYesVoteWarning(config, proposal.terms().targetNetwork(), context::canRun)
        .ifPresent(context.shell()::printNote);
    GenesisPairId source = readCurrentChains();
    Hash computed =
        proposal
            .terms()
            .id(source.chain(ChainKind.ALPHA), proposal.proposer(), proposal.sequence());
    List<Check> checks = new ArrayList<>();
    if (computed.equals(proposal.id())) {
      long height = proposal.terms().activationHeight();
      String when = running.map(node -> node.formatHeight(height)).orElse(Long.toString(height));
      checks.add(new Check("proposal", Answer.OK, "activates at height " + when));
      findRivalPinFile(source, UpgradeCertificates.successor(proposal.terms()))
          .ifPresent(checks::add);
      if (proposal.terms().targetNetwork() == MainnetHandover.TARGET) {
        checks.addAll(new HandoverChecks(context, config.home(), Launcher.ofProcess()).run());
      } else {
        checks.add(Preflight.checkBuild(context::canRun, proposal.terms()));
      }
      checks.addAll(preflight.runGenesisChecks(source, proposal.terms()));
    } else {
      checks.add(
          new Check(
              "proposal", forOtherChains, "the proposal is for a different chain than " + source));
    }
    return checks;
  }

  /**
   * Checks that the proposal can still pass, if the node runs. A vote leaves this out, because it
   * is no fault of the machine, and the node gives the reason if the vote comes too late.
   */
  Optional<Check> checkSplit(Proposal proposal, Answer forOtherChains) {
    return running.map(node -> node.checkCommitteeSplit(proposal.id(), forOtherChains));
  }

  /** The pin file of another proposal fits the home only until this one takes effect. */
  private Optional<Check> findRivalPinFile(GenesisPairId source, GenesisPairId target) {
    return pinFile
        .genesis()
        .filter(pinned -> pinned.isLaterThan(source) && !pinned.equals(target))
        .map(
            pinned ->
                new Check(
                    "pin file",
                    Answer.FAILS,
                    config.home().pins()
                        + " names another proposal's genesis, "
                        + pinned
                        + ", so the node could not start after this upgrade. Put the earlier pin file back."));
  }

  /** Returns empty if the node is stopped. */
  Optional<List<RivalJson>> fetchRivals(Proposal proposal) {
    return running.map(node -> node.fetchRivals(proposal.id()));
  }

  private GenesisPairId readCurrentChains() {
    return new ChainPointer(environment.disk(), environment.home())
        .read()
        .orElseThrow(
            () ->
                OperatorError.no(
                    environment.home().root()
                        + " has no chain yet. Start the node on the source chain first."));
  }
}
