package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.backup.SignStates;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.cli.keyload.KeyLoader;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.MissingKey;
import org.alphadelta.genesis.StopReport;
import org.alphadelta.genesis.StopReport.ChainEnd;
import org.alphadelta.signer.serve.HeldKey;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningHold;
import org.alphadelta.store.signing.SigningOrigin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn signer stop}: ends all signing on a network that has lost its quorum for good, and
 * then writes the {@link StopReport} that its restart needs (ADR 167). It may be repeated.
 */
@Command(
    name = "stop",
    description =
        "Never sign a block of this network again, and write the report for its restart. Give a stopped node's home or a stopped signer's directory. The node can still fetch and serve blocks. See docs/runbooks/lost-quorum.md.",
    footer = "  adn signer stop --home node1 --out alice.stop")
final class SignerStop extends AdnCommand {

  /** The running pair, and the source or the target of an upgrade under way. */
  private static final int REPORTED_PAIRS = 2;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--out",
      required = true,
      paramLabel = StandardOutput.FILE_OR_DASH,
      description =
          "New file for the report, or - for standard output. It holds no secret; send it to all founders.")
  private Path out = Path.of("");

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    if (StandardOutput.isNamedBy(out)) {
      StandardOutput.requireRedirected(shell());
    } else if (Files.exists(out)) {
      throw OperatorError.usage(out + " exists. Give a new file with --out.");
    } else if (!Files.isWritable(out.toAbsolutePath().resolveSibling("."))) {
      throw OperatorError.usage(out + " is in no writable directory. Give another --out.");
    }
    SignerHome signer = SignerHome.of(home.path());
    return signer.exists() ? stop(signer) : stop(HomeFiles.config(home.existing(), context()));
  }

  private int stop(SignerHome signer) throws IOException, KeyFileException {
    HomeLock lock = HomeLock.require(signer.layout());
    try (lock) {
      KeyLoader loader = new KeyLoader(signer, shell());
      List<HeldKey> held = signer.settings().keys();
      List<Signer> keys = new ArrayList<>();
      for (HeldKey key : held) {
        try {
          keys.add(loader.checked(key));
        } catch (KeyFileException destroyed) {
          say("note: the report lacks a signature: " + destroyed.getMessage());
        }
      }
      List<ChainEnd> ends = new ArrayList<>();
      for (SignRecord state :
          newest(mark(signer.layout()), SignRecord::chain, 2 * REPORTED_PAIRS)) {
        LastVotes votes =
            new LastVotes(state.memory().finalHeight(), signer.settings().publicKeys());
        votes.add(state);
        ends.add(votes.end(state.chain(), witnesses(signer.origin(), state, votes, keys)));
      }
      return report(new StopReport(ends, false), List.of());
    }
  }

  private int stop(NodeConfig config) throws IOException, KeyFileException {
    HomeLayout layout = config.home();
    if (SharedRecords.isMachine(layout)) {
      throw OperatorError.usage(
          "Other machines of this cluster could still sign. Stop them all, run 'adn cluster leave' here, and repeat this command.");
    }
    HomeLock lock = HomeFiles.lock(config.home());
    try (lock) {
      List<GenesisPairId> pairs =
          newest(
              GenesisFiles.read(new ReadOnlyDisk(), layout).pairs().stream()
                  .map(GenesisSummary::pair)
                  .toList(),
              pair -> pair.chain(ChainKind.ALPHA),
              REPORTED_PAIRS);
      if (pairs.isEmpty()) {
        throw OperatorError.no(
            layout.root() + " has no chains. Give the home of the old network's node.");
      }
      Optional<SigningOrigin> origin = HomeFiles.origin(config);
      List<Signer> keys =
          origin.isEmpty() || config.home().validatorKeyFiles().present().isEmpty()
              ? List.of()
              : HomeFiles.readKeys(config).all().stream()
                  .filter(key -> !(key instanceof MissingKey))
                  .toList();
      List<PublicKey> own = HomeFiles.publicKeys(config);
      List<SignRecord> states = mark(layout);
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
              votes.end(
                  chain,
                  origin
                      .flatMap(known -> state.map(one -> witnesses(known, one, votes, keys)))
                      .orElse(List.of())));
          stored.add(votes.split().or(votes::head).orElse(new BlockId(0, chain.genesis())));
          noteStayers(chain, votes);
        }
        heads =
            heads.isEmpty() || stored.stream().anyMatch(one -> one.height() > 0) ? stored : heads;
      }
      return report(new StopReport(ends, config.hasRemoteSigner()), heads);
    }
  }

  private void noteStayers(ChainId chain, LastVotes votes) {
    if (votes.split().isPresent() && !votes.split().equals(votes.head())) {
      BlockId head = votes.head().orElseThrow();
      say(
          lenientFormat(
              "note: the blocks of %s after its split do not count. Only a founding file with restart.stayers names the last of them: %s %s",
              chain, head.height(), head.hash()));
    }
  }

  /** Returns the last {@code count} values by the succession of their chains, oldest first. */
  private static <T> List<T> newest(Collection<T> all, Function<T, ChainId> chain, int count) {
    return all.stream()
        .sorted(Comparator.comparing(chain, ChainId.BY_SUCCESSION))
        .skip(Math.max(0, all.size() - count))
        .toList();
  }

  /** Asks, stops all signing durably, and returns the signing states. */
  private List<SignRecord> mark(HomeLayout layout) {
    List<SignRecord> states = List.copyOf(SignStates.of(layout).values());
    confirmation.require(
        shell(),
        layout.root() + " will never sign a block of this network again. This cannot be undone.");
    SigningHold.of(layout).stopped().set(List.of());
    states.forEach(state -> FileSignState.overwrite(new FileDisk(), layout, state.stoppedAfter(0)));
    return states;
  }

  /** Keys may declare that the report has all their precommits only if none can be forgotten. */
  private List<Signer> witnesses(
      SigningOrigin origin, SignRecord state, LastVotes votes, List<Signer> keys) {
    long height = state.watermark().height();
    boolean isWhole =
        origin.isKnown()
            && !state.isAtSigner()
            && (height <= votes.finalHeight() || votes.knows(state));
    if (!isWhole) {
      say(
          lenientFormat(
              "note: after a restore or a recovery, this validator's last precommits on %s are unknown. That part of the report is unsigned, so collect the reports of more nodes.",
              state.chain()));
    }
    return isWhole ? keys : List.of();
  }

  private int report(StopReport report, List<BlockId> heads) throws IOException {
    record Report(String file, Optional<BlockId> alpha, Optional<BlockId> delta) {}
    List<String> lines = new ArrayList<>();
    Optional<BlockId> alpha = heads.stream().findFirst();
    Optional<BlockId> delta = heads.stream().skip(1).findFirst();
    alpha.ifPresent(head -> lines.add("restart.alpha = " + head.height() + " " + head.hash()));
    delta.ifPresent(head -> lines.add("restart.delta = " + head.height() + " " + head.hash()));
    if (report.awaitsSigner()) {
      say("note: the remote signer can still sign. Run this command on its directory too.");
    }
    byte[] content = report.canonical().toArray();
    if (StandardOutput.isNamedBy(out)) {
      StandardOutput.writeBytes(shell(), bytes -> bytes.write(content));
      lines.forEach(this::say);
    } else {
      HomeFiles.write(out, content, false);
      lines.addFirst("wrote " + out);
      print(lines, new Report(out.toString(), alpha, delta));
    }
    return ExitCode.DONE;
  }
}
