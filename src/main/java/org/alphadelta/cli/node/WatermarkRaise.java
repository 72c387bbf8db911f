package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.backup.SignStates;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.crypto.ValidatorKeyFiles;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningFolder;
import org.alphadelta.store.signing.SigningHold;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn signer watermark raise}: lets a validator sign again after its signing state was lost
 * or restored. {@link CertifiedHeights} finds out how far the chains are, and {@link ChainTip}
 * chooses the watermarks. Nothing is written until the watermarks of all chains are accepted.
 */
@Command(
    name = "raise",
    description =
        "After a lost or restored disk, raise the watermarks of both chains above everything that "
            + "the key can have signed. The heights come from other nodes and are verified from the "
            + "pin file. This cannot be undone. The node must be stopped.",
    footer = {
      "  adn signer watermark raise --home node1 --node http://10.0.0.2:4180",
      "  adn signer watermark raise --home node1 --chain delta --height 9000 --unchecked"
    })
final class WatermarkRaise extends ContextCommand {
  /** The home from which a backup was made may still be running, so look for its signatures. */
  private static final int BLOCKS_AFTER_RESTORE = 12;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "Public port of a current node of the network. Can be repeated.")
  private List<URI> nodes = new ArrayList<>();

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long to wait for a new block on each chain (default: 30).")
  private int waitSeconds = 30;

  @Option(
      names = "--chain",
      paramLabel = "alpha|delta",
      description = "Raise the watermark of this chain only.")
  private Optional<ChainKind> only = Optional.empty();

  @Option(
      names = "--genesis",
      paramLabel = "HASH",
      description =
          "With --unchecked, the chain's genesis hash (default: the chain this home runs).")
  private Optional<HashPrefix> genesis = Optional.empty();

  @Option(
      names = "--height",
      paramLabel = "HEIGHT",
      description = "Never sign at or below this height (default: derived from the nodes).")
  private Optional<Long> givenHeight = Optional.empty();

  @Option(
      names = ChainTip.ACCEPT,
      description =
          "Allow a watermark below the safe one, although the key may then sign twice. "
              + "--yes does not imply this.")
  private boolean acceptsRisk;

  @Option(
      names = "--unchecked",
      description =
          "Set --height without asking any node. Too low a height can sign twice, and too "
              + "high a height can stop the chain for ever. In a restored home, "
              + "--accept-double-signing in place of --height continues where the backup ends.")
  private boolean unchecked;

  @Option(
      names = "--round",
      paramLabel = "ROUND",
      description =
          "At the height given by --height, refuse to sign only up to this round "
              + "(default: all rounds).")
  private Optional<Integer> round = Optional.empty();

  @Option(
      names = "--step",
      paramLabel = "STEP",
      description =
          "In the round given by --round, refuse to sign only up to this step: "
              + "proposal, prevote or precommit (default: precommit).")
  private Optional<String> step = Optional.empty();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  /** A signing state as it is on disk, or a new one, and the watermark that it is to get. */
  private record Change(SignRecord before, Position watermark, boolean safe) {
    boolean raises() {
      return watermark.compareTo(before.watermark()) > 0;
    }
  }

  WatermarkRaise(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    Home existing = home.existing();
    HomeLayout layout = HomeFiles.layout(existing);
    Optional<Position> given = givenHeight.map(this::position);
    SharedRecords.requireNone(layout);
    SigningHold.of(layout).requireWhole();
    SigningHold.of(layout).requireNotRetired();
    RestoredHome restored = new RestoredHome(layout);
    if (unchecked && acceptsRisk && given.isEmpty() && nodes.isEmpty() && restored.isHeld()) {
      return continueFromBackup(existing, restored);
    }
    requireOptions(layout);
    try (HomeLock lock = HomeFiles.lock(existing)) {
      List<Change> changes =
          unchecked
              ? List.of(new Change(record(layout, only.orElseThrow()), given.orElseThrow(), false))
              : derive(existing, given);
      if (given.isPresent() && !changes.getFirst().raises()) {
        SignRecord before = changes.getFirst().before();
        throw OperatorError.no(
            lenientFormat(
                "The watermark of %s is already at %s. It can only be raised, so give a later"
                    + " position.",
                before.chain(), SigningReport.position(before.watermark())));
      }
      confirm(changes.stream().filter(Change::raises).toList());
      List<SignRecord> stored = new ArrayList<>();
      for (Change change : changes) {
        stored.add(change.raises() ? store(layout, change) : change.before());
      }
      if (restored.isHeld() && !restored.establish(stored)) {
        shell().say("note: this restored home signs nothing until the other chain is raised too.");
      }
      report(stored);
    }
    return ExitCode.DONE;
  }

  /** Lifts the hold without a new watermark, for a validator that has nobody to ask. */
  private int continueFromBackup(Home existing, RestoredHome restored) {
    if (only.isPresent() || genesis.isPresent() || round.isPresent() || step.isPresent()) {
      throw OperatorError.usage("--chain, --genesis, --round and --step require --height here.");
    }
    try (HomeLock lock = HomeFiles.lock(existing)) {
      List<SignRecord> states = List.copyOf(SignStates.of(restored.home()).values());
      confirmation.require(
          shell(),
          "The key will continue where the backup ends. If it has signed since the backup was"
              + " made, it will sign those heights twice, which can fork the chain.");
      restored.release();
      report(states);
    }
    return ExitCode.DONE;
  }

  private void report(List<SignRecord> stored) {
    record Report(List<Record> signStates) {}
    print(
        stored.stream()
            .map(record -> record.chain() + "  " + SigningReport.position(record.watermark()))
            .toList(),
        new Report(stored.stream().map(SigningReport::json).toList()));
  }

  private void requireOptions(HomeLayout layout) {
    if (nodes.isEmpty() && !unchecked) {
      throw withoutNodes(layout);
    }
    if (unchecked && (givenHeight.isEmpty() || !nodes.isEmpty())) {
      throw OperatorError.usage("--unchecked requires --height, and cannot be used with --node.");
    }
    if (givenHeight.isPresent() && only.isEmpty()) {
      throw OperatorError.usage("--height requires --chain. Leave out both to derive the heights.");
    }
    if (givenHeight.isEmpty() && (round.isPresent() || step.isPresent())) {
      throw OperatorError.usage("--round and --step require --height.");
    }
    if (genesis.isPresent() && !unchecked) {
      throw OperatorError.usage("--genesis requires --unchecked.");
    }
  }

  /** Asks for {@code --node}, and warns if the home's genesis shows that a quorum needs the key. */
  private static OperatorError withoutNodes(HomeLayout layout) {
    GenesisFiles files = GenesisFiles.read(new FileDisk(), layout);
    Optional<PublicKey> key = KeyFile.publicKey(layout.validatorKey());
    boolean needed =
        files.pairs().stream()
            .filter(pair -> files.current().equals(Optional.of(pair.pair())))
            .anyMatch(pair -> key.filter(k -> ChainTip.isNeeded(k, pair.committee())).isPresent());
    String ask = "Add --node with the URL of a current node, which supplies the certified heights.";
    return needed
        ? OperatorError.no(
            "No position is provably safe, because the chain cannot pass the height in progress"
                + " without this key. "
                + ask
                + " The command then explains the choice.")
        : OperatorError.usage(ask);
  }

  private List<Change> derive(Home existing, Optional<Position> given)
      throws IOException, ConfigException, InterruptedException {
    HomeLayout layout = HomeFiles.layout(existing);
    ValidatorId key =
        new ValidatorKeyFiles(existing.validatorKey())
            .identity()
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        existing.validatorKey()
                            + " is missing or unreadable. Restore it from your backup first."));
    List<NodeHttpClient> clients = nodes.stream().map(NodeHttpClient::at).toList();
    progress().busy("Watching the chains");
    var heights =
        new CertifiedHeights(
            clients,
            existing.pinFile(),
            new ValidatorKeyFiles(existing.validatorKey()).publicKeys(),
            shell());
    RestoredHome restored = new RestoredHome(layout);
    requireOwn(restored, heights, key);
    List<Change> changes = new ArrayList<>();
    List<ChainTip> tips =
        heights.watch(
            only.map(List::of).orElse(List.of(ChainKind.values())),
            Duration.ofSeconds(waitSeconds),
            restored.isHeld() ? BLOCKS_AFTER_RESTORE : 1);
    if (!heights.knowsValidator() && !restored.isOf(key)) {
      throw OperatorError.no(
          lenientFormat(
              "The key in %s is not a validator of %s. Restore the keys from your backup first.",
              layout.validatorKey(), heights.pair().id()));
    }
    for (ChainTip tip : tips) {
      Position watermark = tip.watermark(given, acceptsRisk);
      var state = new FileSignState(new FileDisk(), layout, tip.chain(), key);
      try {
        SignRecord before = state.load().orElse(SignRecord.fresh(tip.chain(), key));
        changes.add(new Change(before, watermark, tip.isSafe(watermark)));
      } finally {
        state.close();
      }
    }
    progress().erase();
    return changes;
  }

  private static void requireOwn(RestoredHome restored, CertifiedHeights heights, ValidatorId key) {
    HomeLayout layout = restored.home();
    GenesisPair pair = heights.pair();
    boolean isRestoredKey = restored.isOf(key);
    Optional<GenesisPairId> other =
        new ChainPointer(new FileDisk(), layout)
            .read()
            .or(restored::imported)
            .filter(own -> !own.equals(pair.id()));
    if (other.isPresent() && !(isRestoredKey && heights.succeeds(other.get()))) {
      throw OperatorError.no(
          lenientFormat(
              "This home runs %s, but the nodes run %s. Name other nodes. If the validator has moved"
                  + " since this copy was made, start from an empty home; see docs/damage.md.",
              other.get(), pair.id()));
    }
  }

  private void confirm(List<Change> changes) {
    for (Change change : changes) {
      String risk =
          unchecked
              ? " Too low a height can sign twice, and too high a height can stall the chain."
              : change.safe() ? "" : " The key may sign twice above that position.";
      shell()
          .say(
              lenientFormat(
                  "The key %s will refuse to sign on %s up to %s.%s",
                  change.before().validator().brief(),
                  change.before().chain(),
                  SigningReport.position(change.watermark()),
                  risk));
    }
    if (!changes.isEmpty()) {
      confirmation.require(shell(), "This cannot be undone.");
    }
  }

  private static SignRecord store(HomeLayout layout, Change change) throws IOException {
    SignRecord before = change.before();
    SignRecord after = before.raisedTo(change.watermark());
    var state = new FileSignState(new FileDisk(), layout, before.chain(), before.validator());
    try {
      if (state.exists()) {
        state.store(after);
      } else {
        state.create(after);
      }
      return after;
    } finally {
      state.close();
    }
  }

  private Position position(long height) {
    if (height < 1) {
      throw OperatorError.usage("--height must be at least 1.");
    }
    if (step.isPresent() && round.isEmpty()) {
      throw OperatorError.usage("--step requires --round.");
    }
    int inRound = round.orElse(Integer.MAX_VALUE);
    if (inRound < 0) {
      throw OperatorError.usage("--round must not be negative.");
    }
    String named = step.orElse("precommit");
    SigningStep signed =
        SigningStep.ofLabel(named.toLowerCase(Locale.ROOT))
            .filter(s -> s != SigningStep.NONE)
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "--step must be proposal, prevote or precommit, not '" + named + "'."));
    return new Position(height, inRound, signed);
  }

  private SignRecord record(HomeLayout layout, ChainKind chain) {
    Optional<HashPrefix> wanted =
        genesis.or(
            () ->
                new ChainPointer(new FileDisk(), layout)
                    .read()
                    .map((GenesisPairId pair) -> new HashPrefix(pair.hash(chain).hex())));
    List<SignRecord> found =
        new SigningFolder(layout)
            .entries().stream()
                .flatMap(WatermarkRaise::records)
                .filter(record -> record.chain().kind() == chain)
                .filter(
                    record ->
                        wanted.filter(hash -> !hash.matches(record.chain().genesis())).isEmpty())
                .toList();
    if (found.isEmpty()) {
      throw OperatorError.no(
          lenientFormat(
              "%s has no signing state for %s. 'adn signer status' lists those that exist. If"
                  + " it was lost, give --node instead of --unchecked.",
              layout.signing(), wanted.map(hash -> chain + " " + hash).orElse(chain.label())));
    }
    if (found.size() > 1) {
      throw OperatorError.no(
          lenientFormat(
              "%s has %s signing states for %s. Select one chain with --genesis; 'adn signer"
                  + " status -o json' lists the hashes.",
              layout.signing(),
              found.size(),
              wanted.map(hash -> chain + " " + hash).orElse(chain.label())));
    }
    return found.get(0);
  }

  private static Stream<SignRecord> records(SigningFolder.Entry entry) {
    return switch (entry) {
      case SigningFolder.State(var path, SignRecord record) -> Stream.of(record);
      case SigningFolder.Attested attested -> Stream.empty();
      case SigningFolder.Damaged damaged -> throw damaged.damage();
    };
  }
}
