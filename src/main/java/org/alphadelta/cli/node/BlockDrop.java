package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.node.home.LeftChains;
import org.alphadelta.node.home.LeftChains.Stored;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.forensics.UnclosedSources;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn block drop}: deletes the blocks and state of the chains that a node has left. */
@Command(
    name = "drop",
    description =
        "Delete the blocks and state of the chains that a stopped node has left. Genesis files, "
            + "certificates, validator changes and signing state are kept. Exits with 3 if the "
            + "node still needs the chains.",
    footer = {"  adn block drop --home node1 --yes"})
public final class BlockDrop extends AdnCommand {
  private static final String USERS =
      """
      Make sure that another node keeps the old chains if any of these still need them:
        - validators that voted Yes or follow late, and have not reached the new chains yet
        - joiners that stay on these chains, or need the accounts that these chains inherited
        - exchanges whose account feed has not passed the upgrade
        - anybody who wants the proof of a payment on these chains
      Joiners with an old pin file still get the certificates and validator changes from this node.""";

  @Parameters(
      paramLabel = "CHAINS",
      description =
          "Network and generation, such as testnet-g0 (default: all chains that the node has "
              + "left, also those in its archive).")
  private List<String> names = new ArrayList<>();

  @Mixin private final HomeOption home = new HomeOption();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  private record Report(List<String> dropped, long freedBytes) {}

  @Override
  protected int run() throws IOException {
    HomeLayout existing = home.requireHome();
    LeftChains chains = new LeftChains(new FileDisk(), existing);
    HomeFiles.lock(existing).close(); // a running node is refused before anything else
    // The journal cannot be read under the lock. A source that has closed stays closed.
    List<Stored> chosen = selectPairsToDrop(chains);
    Set<Hash> unclosed =
        chosen.isEmpty() ? Set.of() : UnclosedSources.readFromJournal(existing.root(), context());
    try (HomeLock lock = HomeFiles.lock(existing)) {
      for (Stored pair : chosen) {
        Optional<String> obstacle = chains.whyNotDroppable(pair, unclosed);
        if (obstacle.isPresent()) {
          throw OperatorError.no(
              lenientFormat("Cannot drop %s, because %s.", name(pair), obstacle.get()));
        }
      }
      if (chosen.stream().allMatch(pair -> pair.place().equals(existing))) {
        return confirmAndDrop(chains, chosen);
      }
      try (HomeLock archive = HomeLock.acquire(existing.archive())) {
        return confirmAndDrop(chains, chosen);
      }
    }
  }

  private List<Stored> selectPairsToDrop(LeftChains chains) {
    List<Stored> all = chains.listPairs();
    List<String> known = all.stream().map(BlockDrop::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw OperatorError.usage(
            lenientFormat(
                "This home has no chains named '%s'. It has %s.",
                name, known.isEmpty() ? "none" : String.join(", ", known)));
      }
    }
    return all.stream()
        .filter(
            pair ->
                names.isEmpty()
                    ? chains.status(pair) == PairStatus.LEFT
                    : names.contains(name(pair)))
        .filter(pair -> !chains.isFullyDropped(pair))
        .toList();
  }

  private int confirmAndDrop(LeftChains chains, List<Stored> chosen) {
    List<String> dropped = chosen.stream().map(BlockDrop::name).toList();
    if (chosen.isEmpty()) {
      print("nothing to drop: the node has no blocks of such chains", new Report(dropped, 0));
      return ExitCode.DONE;
    }
    long blocks = chosen.stream().mapToLong(chains::reclaimableBytes).sum();
    USERS.lines().forEach(this::printNote);
    confirmation.warnAndConfirm(
        shell(),
        lenientFormat(
            "the blocks and state of %s will be deleted for good, which frees at least %s.",
            String.join(", ", dropped), Quantities.formatBytes(blocks)));
    long before = measureDiskBytes(chains.home());
    chosen.forEach(chains::drop);
    long freed = Math.max(0, before - measureDiskBytes(chains.home()));
    print(
        lenientFormat(
            "dropped %s, freed %s", String.join(", ", dropped), Quantities.formatBytes(freed)),
        new Report(dropped, freed));
    return ExitCode.DONE;
  }

  private static long measureDiskBytes(HomeLayout home) {
    return Stream.of(home, home.archive())
        .flatMap(place -> Stream.of(place.chains(), place.state()))
        .mapToLong(folder -> new FileTree(new FileDisk(), folder).bytesDividedAmongHardLinks())
        .sum();
  }

  private static String name(Stored pair) {
    return pair.id().network().label() + "-g" + pair.id().generation();
  }
}
