package org.alphadelta.operator.recovery;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.StateClaim;

/**
 * Lets a validator sign again after its signing state was lost or restored
 * (docs/design.md#recovery). {@link CertifiedHeights} asks the chains, {@link ChainTip} chooses the
 * watermarks, and the {@link StateOwner} stores them once the operator has accepted all of them.
 */
public final class SignerRecovery {
  /**
   * The operator's choices.
   *
   * @param home a stopped signer's directory, or a stopped node's home
   * @param nodes the public ports of other nodes, which are not trusted
   * @param pins the pin file from which their answers are verified; empty for that of the home
   * @param patience how long to watch the chains at most
   * @param acceptsRisk whether to continue although no position is provably safe
   * @param isNewKey whether the operator declares that the key has never signed
   */
  public record Request(
      Path home,
      List<URI> nodes,
      Optional<Path> pins,
      Duration patience,
      boolean acceptsRisk,
      boolean isNewKey) {}

  /**
   * The end of a recovery.
   *
   * @param states the signing state of each chain; empty if no recovery was needed
   * @param outcome a summary for the operator
   */
  public record Result(List<SignRecord> states, String outcome) {}

  private final Request request;
  private final CommandContext context;
  private final ProgressDisplay progress;
  private final Consumer<String> confirmation;

  /** {@code confirmation} receives a warning before anything is stored, and throws to cancel. */
  public SignerRecovery(
      Request request,
      CommandContext context,
      ProgressDisplay progress,
      Consumer<String> confirmation) {
    this.request = request;
    this.context = context;
    this.progress = progress;
    this.confirmation = confirmation;
  }

  /**
   * Finds the owner of the signing state, and stores new watermarks there. Fails with exit code 3
   * if the validator must not sign again on these terms, and with 2 if the request lacks something.
   */
  public Result recoverSigningState() throws IOException, ConfigException, InterruptedException {
    SignerHome signer = SignerHome.locate(request.home());
    HomeLayout layout = new HomeLayout(request.home());
    if (signer.exists()) {
      return runRequestedRecovery(StateOwner.of(signer), Optional.empty());
    }
    if (SigningHold.of(layout).stoppedMarker().isSet()) {
      throw StateOwner.stoppedError(request.home());
    }
    SigningHold.of(layout).requireRestoreFinished();
    NodeConfig config = HomeFiles.loadConfig(HomeFiles.requireHome(request.home()), context);
    if (config.hasSeparateSigner()) {
      return new Result(
          List.of(),
          "Nothing is needed here, because the remote signer owns the signing state. If the signer has lost it, run this command on the signer's directory.");
    }
    return runRequestedRecovery(StateOwner.of(config.home()), Optional.of(config));
  }

  /**
   * Makes a copy the original, with all its locks. Returns false if it is no copy.
   *
   * @param confirmation receives a warning first, and throws to cancel
   */
  @SuppressWarnings("try") // the lock is only held
  public static boolean adoptCopy(Path directory, Consumer<String> confirmation) {
    SignerHome signer = SignerHome.locate(directory);
    HomeLayout home = signer.exists() ? signer.layout() : HomeFiles.requireHome(directory);
    try (HomeLock lock = HomeFiles.lock(home)) {
      StateClaim claim = new StateClaim(new FileDisk(), home);
      boolean isCopy = claim.isCopy();
      if (isCopy) {
        confirmation.accept(
            "If the original has signed since this copy was made, or ever runs again, the validator will sign twice, which can fork the chain.");
        new FormatFile(home).raiseToCurrent(new FileDisk());
        claim.renew();
      }
      return isCopy;
    }
  }

  /** {@code node} is present if the owner is the home of a node. */
  private Result runRequestedRecovery(StateOwner owner, Optional<NodeConfig> node)
      throws IOException, ConfigException, InterruptedException {
    try (owner) {
      if (owner.readSignStates().stream().anyMatch(SignRecord::isRemoteSignerStub)) {
        context
            .shell()
            .printNote(
                "note: a remote signer has had this validator's keys. Make sure that it never runs again.");
      }
      if (request.isNewKey()) {
        confirmKeyNeverSigned(owner);
      } else if (!request.nodes().isEmpty()) {
        recoverFromNodes(owner, node);
      } else {
        recoverFromOwnRecords(owner);
      }
      return new Result(owner.readSignStates(), "The validator may sign again.");
    }
  }

  private void confirmKeyNeverSigned(StateOwner owner) {
    if (!request.nodes().isEmpty() || request.acceptsRisk()) {
      throw OperatorError.usage("--new-key asks no node. Give it alone, or leave it out.");
    }
    if (!owner.readSignStates().isEmpty()
        || owner.keys().size() > 1
        || owner.readHistory().hasHadSignState()) {
      throw OperatorError.no("This validator has been in use. Give --node in place of --new-key.");
    }
    confirmAndConvert(
        owner, "The key will sign from height 1. If it has ever signed, it can sign twice.");
    owner.declareNeverSigned();
  }

  private void recoverFromOwnRecords(StateOwner owner) {
    Map<ChainId, Position> ends = owner.readLastPositions();
    if (!request.acceptsRisk() || ends.isEmpty()) {
      throw OperatorError.usage(
          "Add --node with the URL of a current node, which supplies the certified heights.");
    }
    ends.forEach(
        (chain, end) ->
            context
                .shell()
                .printNote(
                    lenientFormat(
                        "The validator will continue on %s after %s.", chain, end.describe())));
    for (UpgradeCertificate upgrade : owner.readCertificates()) {
      GenesisPairId target = UpgradeCertificates.successor(upgrade.terms());
      if (ends.keySet().stream().allMatch(target.chain(ChainKind.ALPHA)::isLaterThan)) {
        context
            .shell()
            .printNote(
                "The network has moved to "
                    + target
                    + ". If this validator has followed since its records end, do not go on: add --node with a node of its newest chains.");
      }
    }
    var recovery = new Recovery(ends, CertifiedHeights.nowPlusMaxDriftMillis());
    confirmRecovery(
        owner,
        recovery,
        "That is where its records end. If it has signed since, it will sign those heights twice, which can fork the chain.");
    owner.applyRecovery(recovery, List.of());
  }

  private void recoverFromNodes(StateOwner owner, Optional<NodeConfig> node)
      throws ConfigException, InterruptedException {
    Pins pins = node.isPresent() ? readPinsOfStart(node.get()) : PinFile.read(pinFile());
    progress.showActivity("Watching the chains");
    var heights =
        new CertifiedHeights(
            request.nodes().stream().map(NodeHttpClient::at).toList(),
            new RemoteGenesis.Root(pins, pinFile()),
            owner.keys(),
            new RemoteGenesis.Own(
                owner.readCertificates(),
                new HomeView(new HomeLayout(request.home())).readCommitteeHistories()),
            context.shell());
    requireNodesContinueOwnChains(owner, heights);
    List<ChainTip> tips = heights.pollTipsUntilConclusive(request.patience());
    progress.erase();
    if (!heights.wasSeenInCommittee() && owner.readSignStates().isEmpty()) {
      failOrWarnNotValidator(owner, heights.pair().id());
    }
    Map<ChainId, Position> watermarks = new LinkedHashMap<>();
    heights
        .alphaSplitIfDeltaOpen()
        .ifPresent(split -> watermarks.put(split.header().chain(), Position.SIGNING_DISABLED));
    List<ChainTip> open =
        tips.stream().filter(tip -> maySignOrThrowIfCurrent(owner, tip.chain(), heights)).toList();
    for (ChainTip tip : open) {
      watermarks.put(tip.chain(), tip.chooseWatermark(request.acceptsRisk()));
      requireReachableWatermark(owner, tip);
    }
    Recovery recovery = heights.toRecovery(watermarks);
    open.forEach(this::printWatermark);
    Optional<WayForward> way =
        node.map(
            config -> new WayForward(heights, request.nodes(), followPolicy(config, owner, pins)));
    way.map(one -> one.describe(recovery))
        .orElseGet(() -> WayForward.describeManualSteps(heights))
        .forEach(note -> context.shell().printNote("note: " + note));
    confirmRecovery(owner, recovery, "This cannot be undone.");
    way.ifPresent(one -> one.store(new FileDisk(), owner.home()));
    owner.applyRecovery(
        recovery, node.isPresent() ? List.of() : owner.selectCommittees(heights, tips));
  }

  /** Returns the follow policy with which the node of a home will start. */
  private FollowPolicy followPolicy(NodeConfig node, StateOwner owner, Pins pins) {
    return new FollowPolicy(
        new FollowRule(
            node.settings().get(ConfigKeys.GENESIS_FOLLOW) == NodeConfig.Follow.SUCCESSION,
            Optional.of(owner.validator()),
            context::canRun,
            false),
        Optional.of(new ValidatorKeys(owner.keys().stream().map(MissingKey::new).toList())),
        pins,
        new ChainPointer(new FileDisk(), node.home()).readIfIntact());
  }

  private Path pinFile() {
    return request
        .pins()
        .or(() -> Optional.of(new HomeLayout(request.home()).pins()).filter(FileStatus::exists))
        .orElseThrow(() -> OperatorError.usage("Add --pins with the network's pin file."));
  }

  /** Returns the pins with which a node will start, and fails where its start would. */
  private Pins readPinsOfStart(NodeConfig node) throws ConfigException {
    Pins pins = HomeFiles.readPins(node);
    if (!PinFile.read(node.home().pins()).equals(PinFile.read(pinFile()))) {
      throw OperatorError.usage(
          "A node starts with the pin file in its home, and "
              + pinFile()
              + " differs from that. Leave out --pins.");
    }
    return pins;
  }

  /**
   * An earlier recovery may have disabled signing on the old Delta, which then closes without this
   * validator.
   */
  private static boolean maySignOrThrowIfCurrent(
      StateOwner owner, ChainId chain, CertifiedHeights heights) {
    Optional<DisabledReason> disabled =
        owner.readSignStates().stream()
            .filter(state -> state.chain().equals(chain))
            .findFirst()
            .flatMap(SignRecord::disabledReason);
    if (disabled.isPresent() && heights.pair().id().chain(chain.kind()).equals(chain)) {
      throw OperatorError.no(
          lenientFormat(
              "This validator never signs on %s again, because %s. See docs/runbooks/not-signing.md#signing-is-disabled.",
              chain, disabled.get().reason()));
    }
    return disabled.isEmpty();
  }

  /**
   * Recovery disables signing on every other chain, so the nodes' chains must continue the owner's.
   */
  private static void requireNodesContinueOwnChains(StateOwner owner, CertifiedHeights heights) {
    Optional<ChainId> other =
        owner.readUsedChains().filter(own -> !heights.isSameOrSuccessorOf(own)).findFirst();
    if (other.isPresent()) {
      throw OperatorError.no(
          lenientFormat(
              "This validator has run %s, but the nodes run %s. Name nodes of its newest chains.",
              other.get(), heights.pair().id()));
    }
  }

  /**
   * The keys that 'adn init' has made a moment ago are a mistake. Those of an applicant are not.
   */
  private void failOrWarnNotValidator(StateOwner owner, GenesisPairId pair) {
    String found = owner.validator().brief() + " is not a validator of " + pair + ".";
    if (owner.readHistory().knowsAllSignatures() || !SignStates.readAll(owner.home()).isEmpty()) {
      throw OperatorError.no(found + " Restore the keys from your backup first.");
    }
    context.shell().printNote("note: " + found);
  }

  private static void requireReachableWatermark(StateOwner owner, ChainTip tip) {
    for (SignRecord state : owner.readSignStates()) {
      if (state.chain().equals(tip.chain())
          && state.isWatermarkRaisedByOperator()
          && !tip.canChainAdvancePast(state.watermark())) {
        throw OperatorError.no(
            lenientFormat(
                "The watermark is already at %s, which %s cannot reach from height %s. Name a more current node, or recover into a new directory.",
                state.watermark().describe(), tip.chain(), tip.height()));
      }
    }
  }

  private void printWatermark(ChainTip tip) {
    Position watermark = tip.chooseWatermark(request.acceptsRisk());
    context
        .shell()
        .printNote(
            lenientFormat(
                "The validator will refuse to sign on %s up to %s.%s",
                tip.chain(),
                watermark.describe(),
                tip.hasSafeWatermark()
                    ? ""
                    : " It may sign twice above that. Compare the height with other operators, because nothing proves that these nodes are current."));
  }

  /** Says what becomes of the chains that the recovery does not cover, and asks the operator. */
  private void confirmRecovery(StateOwner owner, Recovery recovery, String warning) {
    Stream.concat(
            owner.readSignStates().stream().map(SignRecord::chain),
            recovery.watermarks().keySet().stream())
        .distinct()
        .filter(recovery::disablesSigningOn)
        .forEach(
            chain ->
                context.shell().printNote("The validator will never sign on " + chain + " again."));
    if (!recovery.precedesAnyUpgrade()
        && !Progression.isNeverUpgraded(recovery.newestChain().network())) {
      context
          .shell()
          .printNote(
              "If an upgrade has already activated, signing on its chains is disabled until you repeat this command with one of their nodes. The same holds for the next upgrade, if this validator is the whole committee.");
    }
    confirmAndConvert(owner, warning);
  }

  /** A signer's directory was converted when its state was opened, so nothing is due there. */
  private void confirmAndConvert(StateOwner owner, String warning) {
    confirmation.accept(
        owner.store().findRecoveryWarning().map(risk -> risk + " ").orElse("") + warning);
    HomeFiles.convert(owner.home(), context.shell());
  }
}
