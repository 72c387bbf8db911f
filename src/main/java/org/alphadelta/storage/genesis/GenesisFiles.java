package org.alphadelta.storage.genesis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Checks the genesis files of a home, and the file {@code chains/current} that names the running
 * chain pair. A damaged genesis file can be restored if the genesis is stored twice, in its chain
 * pair's directory and in {@code genesis.cache}. A damaged {@code chains/current} is moved to
 * quarantine, and the node writes it again from the journal.
 */
public final class GenesisFiles {

  private final Disk disk;
  private final HomeLayout home;

  /** The chain pairs with an intact genesis file, by directory name. */
  private final SortedMap<String, GenesisSummary> pairs = new TreeMap<>();

  private final List<Fault> faults = new ArrayList<>();
  private final Optional<GenesisSummary> cached;
  private final Optional<GenesisPairId> current;

  /** A missing or damaged file. */
  public record Fault(Path file, String what, boolean missing) {}

  private GenesisFiles(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.home = home;
    List<String> directories =
        home.pairNames(disk).stream()
            .filter(name -> !disk.list(home.chains().resolve(name)).isEmpty())
            .filter(
                name -> new FileTree(disk, home.chains().resolve(name)).existsAndIsNotEmptyMount())
            .toList();
    this.cached =
        directories.isEmpty() && !disk.exists(home.genesisCache())
            ? Optional.empty()
            : readSummaryOrRecordFault(home.genesisCache());
    for (String name : directories) {
      readSummaryOrRecordFault(home.chains().resolve(name).resolve(home.genesisFileName()))
          .ifPresent(pair -> pairs.put(name, pair));
    }
    this.current = readPointerOrRecordFault();
  }

  /** Reads and checks the files without changing them. */
  public static GenesisFiles read(Disk disk, HomeLayout home) {
    return new GenesisFiles(disk, home);
  }

  public List<Fault> faults() {
    return List.copyOf(faults);
  }

  /** Returns the chain pairs whose genesis is intact in their directory or in the cache. */
  public Collection<GenesisSummary> pairs() {
    SortedMap<String, GenesisSummary> known = new TreeMap<>(pairs);
    cached
        .filter(pair -> new FileTree(disk, home.pair(pair.pair())).existsAndIsNotEmptyMount())
        .ifPresent(pair -> known.putIfAbsent(pair.pair().directory(), pair));
    return known.values();
  }

  /**
   * Returns whether the cache or a chain pair's directory has a genesis, and all are of this
   * network.
   */
  public boolean showsOnly(NetworkId network) {
    return Stream.concat(cached.stream(), pairs.values().stream())
        .map(held -> held.pair().network())
        .distinct()
        .toList()
        .equals(List.of(network));
  }

  /**
   * Returns the chain pair that {@code chains/current} names, or empty if this home does not have
   * that pair.
   */
  public Optional<GenesisPairId> current() {
    return current;
  }

  /**
   * Moves damaged files to quarantine and restores them where possible. Returns one log line per
   * file.
   */
  public List<PublicText> repairFaults(Disk writable) {
    Quarantine quarantine = new Quarantine(writable, home);
    List<PublicText> lines = new ArrayList<>();
    for (Fault fault : faults) {
      PublicText damaged =
          fault.missing()
              ? PublicText.of("is missing")
              : PublicText.of(
                  "%s; kept in %s",
                  PublicText.of("was damaged").withDetails("was damaged: " + fault.what()),
                  home.relativePathForDisplay(quarantine.moveIn(fault.file())));
      lines.add(
          PublicText.of(
              "%s %s; %s",
              home.relativePathForDisplay(fault.file()),
              damaged,
              restoreFromOtherCopyIfAny(writable, fault.file())));
    }
    return lines;
  }

  private PublicText restoreFromOtherCopyIfAny(Disk writable, Path file) {
    if (file.equals(home.genesisCache())) {
      return pairs.values().stream()
          .min(Comparator.comparing(GenesisSummary::pair, GenesisPairId.BY_SUCCESSION))
          .map(first -> copy(writable, home.genesis(first.pair()), file))
          .orElse(PublicText.of("it will be fetched again"));
    }
    return cached
        .filter(pair -> home.genesis(pair.pair()).equals(file))
        .map(pair -> copy(writable, home.genesisCache(), file))
        .orElse(PublicText.of("the node writes it again on start"));
  }

  /** Restores a genesis file from its other copy. Returns a phrase for the log. */
  private PublicText copy(Disk writable, Path from, Path to) {
    GenesisPair pair = readGenesis(from);
    file(writable, to)
        .replace(
            to.equals(home.genesisCache())
                ? new CachedGenesis(pair, List.of()).canonical()
                : pair.canonical());
    return PublicText.of("restored from %s", home.relativePathForDisplay(from));
  }

  private Optional<GenesisSummary> readSummaryOrRecordFault(Path path) {
    if (!disk.exists(path)) {
      faults.add(new Fault(path, "no such file", true));
      return Optional.empty();
    }
    try {
      GenesisPair pair = readGenesis(path);
      return Optional.of(new GenesisSummary(pair.id(), pair.committee()));
    } catch (StoreDamage damage) {
      faults.add(new Fault(path, damage.what(), false));
    } catch (DiskFailure failure) {
      faults.add(new Fault(path, StoreDamage.of(failure).what(), false));
    }
    return Optional.empty();
  }

  /** Reads the cache or a pair's genesis file, and throws {@link StoreDamage} if it is unsound. */
  private GenesisPair readGenesis(Path path) {
    boolean isCache = path.equals(home.genesisCache());
    CheckedFile file = file(disk, path);
    GenesisPair pair =
        (isCache
                ? file.readOrThrow(CachedGenesis.CODEC).map(CachedGenesis::pair)
                : file.readOrThrow(GenesisPair.CODEC))
            .orElseThrow(() -> new StoreDamage(path, 0, "no such file"));
    if (!pair.alpha().parametersMatchHeader() || !pair.delta().parametersMatchHeader()) {
      throw new StoreDamage(
          path, 0, "the genesis parameters do not match the hash in their header");
    }
    if (!isCache && !home.genesis(pair.id()).equals(path)) {
      throw new StoreDamage(path, 0, "the file holds the genesis of another pair, " + pair.id());
    }
    return pair;
  }

  private static CheckedFile file(Disk disk, Path path) {
    return new CheckedFile(disk, path, CachedGenesis.MAX_BYTES);
  }

  private Optional<GenesisPairId> readPointerOrRecordFault() {
    Optional<GenesisPairId> named = Optional.empty();
    Optional<String> fault = Optional.empty();
    try {
      named = new ChainPointer(disk, home).read();
      fault =
          named
              .filter(pair -> !hasPair(pair))
              .map(pair -> "the file points to " + pair + ", which this home does not have");
    } catch (StoreDamage damage) {
      fault = Optional.of("the file does not name a chain pair");
    } catch (DiskFailure failure) {
      fault = Optional.of(StoreDamage.of(failure).what());
    }
    if (named.isEmpty() && fault.isEmpty() && !pairs().isEmpty()) {
      faults.add(new Fault(home.currentPairFile(), "no such file", true));
    }
    fault.ifPresent(what -> faults.add(new Fault(home.currentPairFile(), what, false)));
    return fault.isPresent() ? Optional.empty() : named;
  }

  /**
   * Returns whether this home has the chain pair {@code named}. If the pair's genesis is readable,
   * its id must equal {@code named}. Otherwise it is enough that the pair's directory exists.
   */
  private boolean hasPair(GenesisPairId named) {
    return pairs().stream()
        .map(GenesisSummary::pair)
        .filter(pair -> pair.directory().equals(named.directory()))
        .findFirst()
        .map(named::equals)
        .orElseGet(() -> disk.exists(home.pair(named)));
  }
}
