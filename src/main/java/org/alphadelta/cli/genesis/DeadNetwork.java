package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.cli.ScratchFolder;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.StopReport;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.store.chain.HomeView;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.chain.Retention;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.HomeLayout;

/**
 * A founder's copy of both chains of a network that has lost its quorum (ADR 167). It works on
 * scratch copies of the stores, so the old home stays as it is, and its node may run.
 *
 * @param pairs the genesis of every generation in the old home
 */
record DeadNetwork(List<GenesisPair> pairs, DeadChain alpha, DeadChain delta) {
  static final String RUNBOOK = "docs/runbooks/lost-quorum.md";
  static final String FETCH =
      "Start the old node with a peer that has the later blocks, and try again; see "
          + RUNBOOK
          + ".";

  /**
   * Opens the newest pair whose Alpha has a block. Fails with exit code 4 if the home lacks one of
   * its chains.
   *
   * @param out a directory on the disk that takes the copies
   * @param closer closes and deletes the copies
   */
  static DeadNetwork open(HomeLayout home, NetworkId network, Path out, Closer closer)
      throws IOException {
    HomeView old = new HomeView(home);
    List<GenesisPair> pairs = old.pairs();
    GenesisPair pair =
        pairs.stream()
            .filter(one -> old.hasStore(one.id(), ChainKind.ALPHA))
            .filter(one -> StoredBlocks.height(home.blocks(one.id(), ChainKind.ALPHA)) > 0)
            .max(Comparator.comparing(GenesisPair::id, GenesisPairId.BY_SUCCESSION))
            .filter(one -> old.hasStore(one.id(), ChainKind.DELTA))
            .orElseThrow(DeadNetwork::incomplete);
    if (pair.id().network() != network) {
      throw OperatorError.usage(
          lenientFormat(
              "%s has %s, but the founding file is for %s. A restart keeps the network's name.",
              home.root(), pair.id(), network));
    }
    ScratchFolder scratch = ScratchFolder.onTheDiskOf(out);
    closer.register(scratch::close);
    List<DeadChain> chains = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      Path copy = Files.createDirectory(scratch.path().resolve(kind.label()));
      LevelBlockStore store = old.openCopy(pair.id(), kind, copy, Retention.STANDARD);
      closer.register(store::close);
      chains.add(
          new DeadChain(store.begun(pair.of(kind)).orElseThrow(DeadNetwork::incomplete), store));
    }
    return new DeadNetwork(pairs, chains.getFirst(), chains.getLast());
  }

  private static OperatorError incomplete() {
    return OperatorError.cannotTell("The home that --old-home names lacks a chain. " + FETCH);
  }

  List<DeadChain> chains() {
    return List.of(alpha, delta);
  }

  /** Adds a report. Fails with exit code 3 if it is of another network, or of later chains. */
  void show(Path file, StopReport report) {
    boolean fits = false;
    for (StopReport.ChainEnd end : report.chains()) {
      DeadChain own = end.chain().kind() == ChainKind.ALPHA ? alpha : delta;
      if (end.chain().equals(own.head().chain())) {
        own.show(file, end);
        fits = true;
      } else if (end.chain().isLaterThan(own.head().chain()) && !end.votes().isEmpty()) {
        throw OperatorError.no(
            lenientFormat(
                "%s has votes on %s, of which the old home has no block. Use a home that has followed that upgrade; see %s.",
                file, end.chain(), RUNBOOK));
      }
    }
    if (!fits) {
      throw OperatorError.no(
          lenientFormat(
              "%s says nothing about %s. Ask its sender for the right file.",
              file, alpha.head().chain()));
    }
  }

  /**
   * Takes the certified blocks that the reports show, and requires that the chosen ones are the
   * last. Fails with exit code 3 if they are not, and with 4 if this copy is behind.
   */
  void requireEndAt(FoundingFile.Restart chosen, Shell shell) {
    for (Path file : chains().stream().flatMap(one -> one.damaged().stream()).distinct().toList()) {
      shell.say("warning: " + file + " has an invalid signature or block. Ask for the original.");
    }
    chains().forEach(chain -> chain.catchUp(alpha.asAlpha()));
    for (DeadChain chain : chains()) {
      Anchor block = chosen.block(chain.head().kind());
      chain.omissions(block.height()).forEach(line -> shell.say("warning: " + names().in(line)));
      chain.requireComplete(block);
    }
    if (!chosen.alpha().equals(alpha.last()) || !chosen.delta().equals(delta.last())) {
      throw new OperatorError(
          ExitCode.NO,
          List.of(
              "The founding file does not name the last certified blocks. Put these lines into it, send your stop reports to every founder, and have all apply again:",
              FoundingFile.Restart.line(ChainKind.ALPHA, alpha.last()),
              FoundingFile.Restart.line(ChainKind.DELTA, delta.last())));
    }
  }

  private List<Committee> committees() {
    return Stream.concat(
            pairs.stream().map(GenesisPair::committee), alpha.head().committees().from(0).stream())
        .toList();
  }

  private ValidatorNames names() {
    return ValidatorNames.NONE.following(committees());
  }

  /**
   * Fails with exit code 3 if a founder has a key of the old network. Its old attestation and its
   * new one would prove it a double signer, and could satisfy an old pin file.
   */
  void requireNewKeys(Committee founders) {
    for (Member founder : founders.members()) {
      if (committees().stream().anyMatch(old -> old.contains(founder.key()))) {
        throw OperatorError.no(
            founder.label(alpha.head().chain().network())
                + " has a validator key of the old network. That founder must apply again from a new home.");
      }
    }
  }

  /** Returns the parameters that were in force at Alpha's end, without any accounts. */
  GenesisParameters inForce() {
    ChainHead head = alpha.head();
    return GenesisParameters.of(
        head.chain().network(),
        0,
        ChainKind.ALPHA,
        head.parameters(),
        head.origin().genesis().deltaMinAlphaBlocks(),
        head.origin().founders(),
        List.of());
  }

  List<DeadChain.End> ends() {
    return chains().stream().map(chain -> chain.end(alpha.asAlpha())).toList();
  }

  /** Describes who has stopped, and every later block that may be final. */
  void describe(Table table) {
    for (DeadChain chain : chains()) {
      DeadChain.End end = chain.end(alpha.asAlpha());
      table
          .row("old " + end.chain(), "ends with block " + end.height())
          .row("  stopped", listed(end.stopped()))
          .row("  not stopped", listed(end.notStopped()));
      int all = end.stopped().size() + end.notStopped().size();
      if (Quorum.agreement(end.notStopped().size(), all)) {
        table.row("  warning", "those are a quorum, and can certify blocks that no founder sees");
      }
      end.laterBlocks().forEach(block -> describe(block, table));
      String advice = " without proof; ask its sender for the blocks before it";
      table.optional(
          "  warning", chain.unproven().map(at -> "a report claims block " + at + advice));
    }
    if (alpha.head().split().isPresent()) {
      table.row(
          "warning",
          "an upgrade has activated; if its chains have a block, restart from those instead");
    }
  }

  private void describe(DeadChain.LaterBlock block, Table table) {
    table.row("  MAY BE FINAL", "block " + block.height() + ", " + block.hash().hex());
    if (block.precommits().isEmpty()) {
      table.row("    locked", "a validator has seen a quorum prevote for it");
    } else {
      table.row("    precommitted by", listed(block.precommits()));
    }
    table.row(
        "    transfers",
        block.transfers().map(all -> "" + all.size()).orElse("unknown, or invalid"));
    for (DeadChain.Transfer paid : block.transfers().orElse(List.of())) {
      table.row(
          lenientFormat(
              "      %s: %s from %s to %s",
              paid.id().hex(), Quantities.credits(paid.amount()), paid.sender(), paid.recipient()));
    }
  }

  private String listed(List<Address> validators) {
    return validators.isEmpty()
        ? "nobody"
        : validators.stream()
            .map(one -> names().in(one.toString()))
            .sorted()
            .collect(Collectors.joining(", "));
  }
}
