package org.alphadelta.operator.relaunch;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.StopReport.ChainEnd;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.StateClaim;

/**
 * Ends a validator's signing for good, and then makes the {@link StopReport} that a relaunch needs
 * (docs/design.md#relaunch). The stop is on disk before the report is signed, so no later vote can
 * contradict it.
 */
public final class FinalStop {
  /** The running pair, and the source or the target of an upgrade under way. */
  private static final int REPORTED_PAIRS = 2;

  private final CommandContext context;
  private final Consumer<String> confirmation;

  /**
   * The outcome of a stop.
   *
   * @param heads the last blocks that count on Alpha and Delta; empty for a signer, which has no
   *     blocks
   */
  public record Result(StopReport report, List<BlockId> heads) {}

  /** {@code confirmation} receives a warning before anything changes, and throws to cancel. */
  public FinalStop(CommandContext context, Consumer<String> confirmation) {
    this.context = context;
    this.confirmation = confirmation;
  }

  /**
   * Stops the signing of a node's home or a signer's directory. This may be repeated. Fails with
   * exit code 10 while its process runs.
   */
  public Result stopSigningAndBuildReport(Path directory)
      throws IOException, ConfigException, KeyFileException {
    SignerHome signer = SignerHome.of(directory);
    return signer.exists()
        ? stopSigningInSignerHome(signer)
        : stopSigningInNodeHome(HomeFiles.loadConfig(HomeFiles.requireHome(directory), context));
  }

  private Result stopSigningInSignerHome(SignerHome signer) throws IOException, KeyFileException {
    try (StateStore store = signer.openState()) {
      KeyLoader loader = new KeyLoader(signer, context.shell());
      List<HeldKey> held = signer.readSettings().keys();
      List<Signer> keys = new ArrayList<>();
      for (HeldKey key : held) {
        try {
          keys.add(loader.loadAndVerify(key));
        } catch (KeyFileException destroyed) {
          context
              .shell()
              .printNote("note: the report lacks a signature: " + destroyed.getMessage());
        }
      }
      confirmStop(signer.layout());
      signer.findClaim().ifPresent(StateClaim::tryRenewIfOriginal);
      StateMaintenance.Result stopped = StateMaintenance.stopForGood(store);
      List<ChainEnd> ends = new ArrayList<>();
      for (SignRecord state :
          selectNewest(stopped.records(), SignRecord::chain, 2 * REPORTED_PAIRS)) {
        LastVotes votes =
            new LastVotes(state.memory().finalHeight(), signer.readSettings().publicKeys());
        votes.add(state);
        ends.add(
            votes.buildSignedStopReportEntry(
                state.chain(),
                selectKeysIfVotesComplete(
                    stopped.history().knowsAllSignatures()
                        && signer.findClaim().filter(StateClaim::isCopy).isEmpty(),
                    state,
                    votes,
                    keys)));
      }
      return new Result(new StopReport(ends, false), List.of());
    }
  }

  private Result stopSigningInNodeHome(NodeConfig config) throws IOException, KeyFileException {
    HomeLayout layout = config.home();
    HomeLock lock = HomeFiles.lock(config.home());
    try (lock) {
      List<GenesisPairId> pairs =
          selectNewest(
              GenesisFiles.read(new ReadOnlyDisk(), layout).pairs().stream()
                  .map(GenesisSummary::pair)
                  .toList(),
              pair -> pair.chain(ChainKind.ALPHA),
              REPORTED_PAIRS);
      if (pairs.isEmpty()) {
        throw OperatorError.no(
            layout.root() + " has no chains. Give the home of the old network's node.");
      }
      Optional<HomeSigning> origin = HomeFiles.findHomeSigning(config);
      List<Signer> keys =
          origin.isEmpty() || config.home().validatorKeyFiles().listExistingFiles().isEmpty()
              ? List.of()
              : HomeFiles.readValidatorKeys(config).all().stream()
                  .filter(key -> !(key instanceof MissingKey))
                  .toList();
      List<PublicKey> own = HomeFiles.readPublicKeys(config);
      List<SignRecord> states = confirmAndStopSigning(layout, origin);
      if (config.hasBuiltInSigner()) {
        try (StateStore store = SignerHome.of(layout.builtInSigner()).openState()) {
          StateMaintenance.stopForGood(store);
        }
      }
      List<ChainEnd> ends = new ArrayList<>();
      List<BlockId> heads = List.of();
      for (GenesisPairId pair : pairs) {
        List<BlockId> stored = new ArrayList<>();
        for (ChainKind kind : ChainKind.values()) {
          ChainId chain = pair.chain(kind);
          LastVotes votes = LastVotes.read(layout, pair, kind, own);
          Optional<SignRecord> state =
              states.stream()
                  .filter(
                      one -> one.chain().equals(chain) && own.contains(one.validator().firstKey()))
                  .findFirst();
          state.ifPresent(votes::add);
          ends.add(
              votes.buildSignedStopReportEntry(
                  chain,
                  origin
                      .flatMap(
                          known ->
                              state.map(
                                  one ->
                                      selectKeysIfVotesComplete(
                                          known.readHistory().knowsAllSignatures()
                                              && !known.claim().isCopy(),
                                          one,
                                          votes,
                                          keys)))
                      .orElse(List.of())));
          stored.add(votes.split().or(votes::head).orElse(new BlockId(0, chain.genesis())));
          noteIfBlocksAfterSplit(chain, votes);
        }
        heads =
            heads.isEmpty() || stored.stream().anyMatch(one -> one.height() > 0) ? stored : heads;
      }
      return new Result(new StopReport(ends, config.hasSeparateSigner()), heads);
    }
  }

  private void noteIfBlocksAfterSplit(ChainId chain, LastVotes votes) {
    if (votes.split().isPresent() && !votes.split().equals(votes.head())) {
      BlockId head = votes.head().orElseThrow();
      context
          .shell()
          .printNote(
              lenientFormat(
                  "note: the blocks of %s after its split do not count. Only a founding file with restart.stayers names the last of them: %s %s",
                  chain, head.height(), head.hash()));
    }
  }

  /** Returns the last {@code count} values by the succession of their chains, oldest first. */
  private static <T> List<T> selectNewest(
      Collection<T> all, Function<T, ChainId> chain, int count) {
    return all.stream()
        .sorted(Comparator.comparing(chain, ChainId.BY_SUCCESSION))
        .skip(Math.max(0, all.size() - count))
        .toList();
  }

  private void confirmStop(HomeLayout layout) {
    confirmation.accept(
        layout.root() + " will never sign a block of this network again. This cannot be undone.");
  }

  /** Asks, stops all signing durably, and returns the signing states. */
  private List<SignRecord> confirmAndStopSigning(HomeLayout layout, Optional<HomeSigning> own) {
    List<SignRecord> states = new SigningFolder(layout).readStates();
    confirmStop(layout);
    own.map(HomeSigning::claim).ifPresent(StateClaim::tryRenewIfOriginal);
    SigningHold.of(layout).stoppedMarker().set(List.of());
    // A home that is not converted stays so, because a damaged store must not prevent the stop.
    if (own.isPresent() && FileStatus.exists(layout.validatorState())) {
      try (StateStore store = own.get().open()) {
        return StateMaintenance.stopForGood(store).records();
      }
    }
    states.forEach(
        state -> FileSignState.overwrite(new FileDisk(), layout, state.withLastSignableHeight(0)));
    return states;
  }

  /** Keys may declare that the report has all their precommits only if none can be forgotten. */
  private List<Signer> selectKeysIfVotesComplete(
      boolean isNewest, SignRecord state, LastVotes votes, List<Signer> keys) {
    long height = state.watermark().height();
    boolean isWhole =
        isNewest
            && !state.isRemoteSignerStub()
            && (height <= votes.finalHeight() || votes.hasAllOwnVotes(state));
    if (!isWhole) {
      context
          .shell()
          .printNote(
              lenientFormat(
                  "note: after a restore or a recovery, and in a copy, this validator's last precommits on %s are unknown. That part of the report is unsigned, so collect the reports of more nodes.",
                  state.chain()));
    }
    return isWhole ? keys : List.of();
  }
}
