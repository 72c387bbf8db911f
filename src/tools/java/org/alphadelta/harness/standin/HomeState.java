package org.alphadelta.harness.standin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.harness.Directories;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.storage.chain.AccountEstimate;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.conversion.AnyStore;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.disk.Volumes;

/**
 * The newest state of both chains in a home, whose node may be running. Opening LevelDB writes, so
 * this class opens copies of the stores. It reads nothing outside the home's {@code chains/}.
 */
public final class HomeState implements AutoCloseable {
  private final GenesisPair pair;
  private final Headroom room;
  private final Path scratch;
  private final Map<ChainKind, LevelBlockStore> stores = new EnumMap<>(ChainKind.class);
  private long estimatedAccounts;

  private HomeState(GenesisPair pair, Headroom room) {
    this.pair = pair;
    this.room = room;
    this.scratch = room.directory().resolve("stores");
  }

  /** Fails with exit code 2 if {@code directory} and any folder of a home contain each other. */
  public static void requireNoPathOverlap(Path home, Path directory) throws IOException {
    Path copy = toRealPath(directory);
    for (Path folder : HomeVolumes.find(new HomeLayout(home)).folders()) {
      if (copy.startsWith(toRealPath(folder)) || toRealPath(folder).startsWith(copy)) {
        throw OperatorError.usage(
            directory
                + " overlaps the home "
                + home
                + ", which must stay unchanged. Choose another --dir.");
      }
    }
  }

  private static Path toRealPath(Path path) throws IOException {
    Path existing = Volumes.nearestExisting(path);
    return existing.toRealPath().resolve(existing.relativize(path.toAbsolutePath())).normalize();
  }

  /** Returns the genesis of the chains that a home runs. Fails with exit code 4 if it has none. */
  public static GenesisPair readCurrentGenesis(Path home) {
    HomeView view = new HomeView(new HomeLayout(home));
    return view.readCurrentPair()
        .filter(id -> Stream.of(ChainKind.values()).allMatch(kind -> view.hasStore(id, kind)))
        .flatMap(view::readGenesis)
        .orElseThrow(HomeState::notStarted);
  }

  private static OperatorError notStarted() {
    return new OperatorError(
        ExitCode.CANNOT_TELL,
        "The home does not hold both chains yet. Start its node, let it catch up, and try again.");
  }

  /** Copies the stores into the directory of {@code room}, where they stay until {@link #close}. */
  public static HomeState openCopyOf(Path home, Headroom room) throws IOException {
    HomeState state = new HomeState(readCurrentGenesis(home), room);
    try {
      for (ChainKind kind : ChainKind.values()) {
        state.openStoreCopy(kind, new HomeLayout(home).blocks(state.pair.id(), kind));
      }
      return state;
    } catch (IOException | RuntimeException e) {
      state.close();
      throw e;
    }
  }

  private void openStoreCopy(ChainKind kind, Path blocks) throws IOException {
    room.requireCanContinue();
    Path copy = Files.createDirectories(scratch.resolve(kind.label()));
    new AnyStore(new StoreFiles(blocks)).copyForOpening(copy);
    // The estimate reads the files, which the open store may compact.
    estimatedAccounts += AccountEstimate.of(copy);
    stores.put(kind, LevelBlockStore.open(copy));
  }

  public GenesisPair pair() {
    return pair;
  }

  /** Returns about how many accounts both chains have together. */
  public long estimatedAccounts() {
    return estimatedAccounts;
  }

  /** Writes a chain's balances into a genesis directory. See {@link BalanceCopy#write}. */
  public BalanceCopy copyBalances(ChainKind kind, List<GenesisAccount> funded, Path genesis) {
    StateFiles files =
        new StateFiles(new FileDisk(), genesis.toAbsolutePath().resolve(AccountsFile.STATE));
    return BalanceCopy.write(state(kind), funded, files, room::requireCanContinue);
  }

  /** Returns a chain's parameters, with the newest that a vote has set. */
  public ChainParameters parameters(ChainKind kind) {
    return state(ChainKind.ALPHA)
        .governance()
        .changes()
        .committees(pair.committee())
        .current()
        .parametersOr(pair.of(kind).parameters().chain());
  }

  public long height(ChainKind kind) {
    return Objects.requireNonNull(stores.get(kind)).height();
  }

  ChainState state(ChainKind kind) {
    LevelBlockStore store = Objects.requireNonNull(stores.get(kind));
    return store.height() > 0
        ? store.state()
        : store.begun(pair.of(kind)).orElseThrow(HomeState::notStarted).state();
  }

  @Override
  public void close() {
    stores.values().forEach(LevelBlockStore::close);
    Directories.delete(scratch);
  }
}
