package org.alphadelta.harness.standin;

import com.google.common.math.LongMath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.SlowLinks;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Volumes;

/**
 * Runs a proposed upgrade on stand-in validators that have a real home's balances.
 *
 * <p>The stand-ins get new homes from {@code adn init}. Only balances and chain parameters reach
 * them, so they know no key, peer or signer of the real node.
 */
public final class Rehearsal {
  /**
   * What to rehearse.
   *
   * @param id the proposal, or empty for the only open one
   * @param params the directory with the proposal's files, or empty for the home's copies
   */
  public record Request(
      Path home, Optional<HashPrefix> id, Optional<Path> params, int validators) {}

  private final Request request;
  private final Headroom room;
  private final Shell shell;
  private final Consumer<String> progress;
  private final Map<ChainKind, BalanceCopy> copies = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Long> heights = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Long> pauses = new EnumMap<>(ChainKind.class);

  /** Prepares a rehearsal in the empty directory of {@code room}, which the caller deletes. */
  public Rehearsal(Request request, Headroom room, Shell shell, Consumer<String> progress) {
    this.request = request;
    this.room = room;
    this.shell = shell;
    this.progress = progress;
  }

  /**
   * Rehearses the upgrade. No node is left running.
   *
   * @throws OperatorError with exit code 3 if the proposal is not open or its genesis is invalid,
   *     and with 4, 11 or 12 if this machine cannot tell the outcome
   */
  public RehearsalReport run() throws IOException {
    Terminal terminal =
        Terminal.open(room.directory().resolve("commands.sh"), typed -> room.requireCanContinue());
    try {
      RealUpgrade real;
      RehearsalPlan plan;
      try (HomeState state = HomeState.openCopyOf(request.home(), room)) {
        real = RealUpgrade.readOpenProposal(state, request);
        if (real.isHandover()) {
          progress.accept("Try the mainnet build");
          terminal.withBuildFor(NetworkId.MAINNET).type("version").orThrow();
        }
        progress.accept("Copy the balances to " + room.directory());
        plan = createStandInNetwork(state, real, terminal);
      }
      try (LiveNetwork network = LiveNetwork.open(room.directory())) {
        return runUpgrade(real, plan, network, new StandInUpgrade(network, terminal, room));
      }
    } catch (MissionFailed failure) {
      room.requireCanContinue();
      throw new OperatorError(
          ExitCode.CANNOT_TELL, "Cannot set the rehearsal up: " + failure.getMessage());
    }
  }

  private RehearsalPlan createStandInNetwork(HomeState state, RealUpgrade real, Terminal terminal)
      throws IOException {
    room.requireRoomForNodes(
        request.validators(),
        Stream.of(ChainKind.values())
            .mapToLong(real::countTargetGenesisAccounts)
            .reduce(state.estimatedAccounts(), LongMath::saturatedAdd));
    List<LiveMember> nodes =
        LiveNetwork.createHomes(
            room.directory(),
            real.source().id().network(),
            LiveNetwork.reservePorts(request.validators()),
            SlowLinks.none(),
            List.of());
    for (LiveMember node : nodes) {
      room.requireCanContinue();
      real.copyAccountsTo(node.home(), shell);
    }
    RehearsalPlan plan = new RehearsalPlan(real.source(), real.target(), StandIns.of(nodes));
    Path genesis = room.directory().resolve("genesis");
    for (ChainKind kind : ChainKind.values()) {
      copies.put(kind, state.copyBalances(kind, plan.senders(), genesis));
      heights.put(kind, state.height(kind));
    }
    StandIns.writeGenesis(
        genesis,
        Optional.empty(),
        kind -> plan.sourceParameters(kind, state.parameters(kind), balanceCopy(kind).stored()));
    LiveNetwork.installGenesis(genesis, nodes, terminal.homeSetup());
    return plan;
  }

  private BalanceCopy balanceCopy(ChainKind kind) {
    return Objects.requireNonNull(copies.get(kind));
  }

  private RehearsalReport runUpgrade(
      RealUpgrade real, RehearsalPlan plan, LiveNetwork network, StandInUpgrade nodes)
      throws IOException {
    Path files = room.directory().resolve("successor");
    GenesisPairId target =
        StandIns.writeGenesis(files, Optional.of(network.pair().alpha()), plan::targetParameters)
            .id();
    progress.accept("Start " + Quantities.formatCount(request.validators(), "stand-in validator"));
    Footprint footprint = nodes.start(plan.submissionHeight());
    long heapBytes = nodes.heapBytes();
    Optional<String> failure = Optional.empty();
    try {
      progress.accept("Propose the upgrade, vote Yes and prepare");
      nodes.proposeAndApprove(files, plan.activationHeight());

      progress.accept("Activate, and wait for both new chains");
      nodes.activateAndAwaitNewChains(plan.activationHeight(), target);
      progress.accept("Compare the balances");
      // A graceful stop could write a class-data archive into the installation.
      network.members().forEach(network::kill);
      HomeLayout home = new HomeLayout(network.members().getFirst().home());
      requireExpectedBalances(real, plan, home);
      long activated =
          readBlockTimeMillis(
              (real.isHandover() ? home.archive() : home).blocks(network.pair(), ChainKind.ALPHA),
              plan.activationHeight());
      for (ChainKind kind : ChainKind.values()) {
        long measured = readBlockTimeMillis(home.blocks(target, kind), 1) - activated;
        pauses.put(kind, LongMath.saturatedAdd(measured, plan.extraRealPauseMillis(kind)));
      }
    } catch (MissionFailed failed) {
      room.requireCanContinue();
      failure = Optional.of(String.valueOf(failed.getMessage()));
    }
    return new RehearsalReport(
        real.id(),
        PairJson.of(real.source().id()),
        PairJson.of(real.target().id()),
        failure.isEmpty(),
        failure,
        !real.inherits(),
        Stream.of(ChainKind.values()).map(kind -> figures(real, kind)).toList(),
        new RehearsalReport.Needs(
            footprint.addedDiskBytes(),
            Volumes.freeBytes(new HomeLayout(request.home()).chains()),
            footprint.residentBytes(),
            heapBytes),
        RehearsalReport.describeNotRehearsed(
            real, plan, copies.values().stream().mapToLong(BalanceCopy::receipts).sum()));
  }

  private void requireExpectedBalances(RealUpgrade real, RehearsalPlan plan, HomeLayout home)
      throws IOException {
    try (HomeState after = HomeState.openCopyOf(home.root(), room)) {
      for (ChainKind kind : ChainKind.values()) {
        Hash expected =
            real.inherits()
                ? balanceCopy(kind).stored().root()
                : GenesisGenerator.initialTreeRoots(real.target().of(kind).parameters())
                    .getFirst()
                    .hash();
        if (!BalanceCopy.rootWithSequencesReset(after.state(kind), plan.senders())
            .equals(expected)) {
          throw new MissionFailed("The new " + kind + " has wrong balances.");
        }
      }
    }
  }

  private static long readBlockTimeMillis(Path store, long height) {
    return StoredBlocks.read(store, Set.of(height))
        .blocks()
        .firstEntry()
        .getValue()
        .block()
        .header()
        .timeMillis();
  }

  private RehearsalReport.ChainFigures figures(RealUpgrade real, ChainKind kind) {
    BalanceCopy copy = balanceCopy(kind);
    return new RehearsalReport.ChainFigures(
        kind,
        Objects.requireNonNull(heights.get(kind)),
        copy.accounts(),
        copy.supply(),
        real.inherits() ? copy.accounts() : real.countTargetGenesisAccounts(kind),
        Optional.ofNullable(pauses.get(kind)));
  }
}
