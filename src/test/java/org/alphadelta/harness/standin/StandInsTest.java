package org.alphadelta.harness.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.testnet.Fixture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy of a home, and the chains that the stand-ins get. */
class StandInsTest {
  private static final ChainParameters CHAIN =
      new ChainParameters(2_000, 900, 90, 9, 9_000, 7, 3, 1_900, 4, 5);
  private static final StandIns REAL = governedBy("real");
  private static final StandIns PLAY = governedBy("play");
  private static final GenesisPair SOURCE =
      pair(
          Optional.empty(),
          kind ->
              REAL.firstGenesisParameters(
                  NetworkId.DEVNET,
                  kind,
                  CHAIN,
                  List.of(new GenesisAccount(key("holder"), kind == ChainKind.ALPHA ? 5 : 6))));

  @TempDir private Path directory;

  private static PublicKey key(String name) {
    return Fixture.address(name).key();
  }

  private static StandIns governedBy(String name) {
    return new StandIns(Committee.of(List.of(new Member(key(name), Role.GOVERNOR))));
  }

  private static GenesisPair pair(
      Optional<Hash> before, Function<ChainKind, GenesisParameters> each) {
    return GenesisGenerator.generatePair(
        each.apply(ChainKind.ALPHA), each.apply(ChainKind.DELTA), before);
  }

  private static GenesisParameters proposed(ChainKind kind, long gate) {
    return GenesisParameters.of(NetworkId.DEVNET, 1, kind, CHAIN, gate, REAL.committee(), List.of())
        .withInheritedAccounts();
  }

  private static RehearsalPlan plan(long gate) {
    return new RehearsalPlan(
        SOURCE, pair(Optional.of(SOURCE.id().alpha()), kind -> proposed(kind, gate)), PLAY);
  }

  private static ChainState state(Map<String, Long> balances, long sequence) {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    balances.forEach((name, credits) -> accounts.put(key(name), new Account(credits, sequence)));
    return ChainState.of(NetworkId.DEVNET, ChainKind.ALPHA, accounts);
  }

  private BalanceCopy copy(ChainState state, String... funded) {
    return BalanceCopy.write(
        state,
        Stream.of(funded).map(name -> new GenesisAccount(key(name), 100)).toList(),
        new StateFiles(new FileDisk(), directory),
        () -> {});
  }

  private static void fails(int exitCode, ThrowingCallable work) {
    assertThatThrownBy(work)
        .isInstanceOfSatisfying(
            OperatorError.class, error -> assertThat(error.exitCode()).isEqualTo(exitCode));
  }

  @Test
  void aCopyHasTheBalancesWithoutSequenceNumbersAndReceipts() {
    List<StateTree> trees = new ArrayList<>(state(Map.of("rich", 7L, "empty", 0L), 3).trees());
    trees.set(
        0,
        trees
            .getFirst()
            .with(
                Map.of(
                    Receipt.treeKey(key("rich"), Receipt.nonceOf("order")),
                    Bytes.utf8("receipt"))));

    BalanceCopy copy =
        copy(ChainState.of(NetworkId.DEVNET, ChainKind.ALPHA, trees), "rich", "empty", "new");

    Hash expected = state(Map.of("rich", 7L, "empty", 100L, "new", 100L), 0).accountsRoot();
    assertThat(copy)
        .isEqualTo(new BalanceCopy(new AccountsRoot(expected, 3), 2, 7, 1, Optional.empty()));
  }

  @Test
  void theRootOfTheBalancesIgnoresOnlyTheSequenceNumbersOfTheSenders() {
    List<GenesisAccount> senders = List.of(new GenesisAccount(key("sender"), 100));
    Hash genesis = state(Map.of("sender", 7L), 0).accountsRoot();

    assertThat(BalanceCopy.rootWithSequencesReset(state(Map.of("sender", 7L), 3), senders))
        .isEqualTo(genesis);
    assertThat(BalanceCopy.rootWithSequencesReset(state(Map.of("sender", 6L), 3), senders))
        .isNotEqualTo(genesis);
    assertThat(
            BalanceCopy.rootWithSequencesReset(
                state(Map.of("sender", 7L, "other", 1L), 0), senders))
        .isNotEqualTo(genesis);
  }

  @Test
  void theRichestAccountPaysWhereTheSupplyCannotGrow() {
    BalanceCopy copy = copy(state(Map.of("rich", Long.MAX_VALUE - 1, "poor", 1L), 0), "new");

    assertThat(copy.supply()).isEqualTo(Long.MAX_VALUE);
    assertThat(copy.payer()).contains(key("rich"));
    assertThat(copy.stored().root())
        .isEqualTo(
            state(Map.of("rich", Long.MAX_VALUE - 101, "poor", 1L, "new", 100L), 0).accountsRoot());
  }

  @Test
  void theTargetHasTheProposedParametersButNeverTheProposedHashes() {
    RehearsalPlan plan = plan(10);
    GenesisPair target = pair(Optional.of(SOURCE.id().alpha()), plan::targetParameters);

    for (ChainKind kind : ChainKind.values()) {
      assertThat(target.of(kind).parameters())
          .usingRecursiveComparison()
          .ignoringFields("committee")
          .isEqualTo(proposed(kind, 10));
      assertThat(target.id().hash(kind)).isNotEqualTo(plan.realTarget().id().hash(kind));
      assertThat(plan.extraRealPauseMillis(kind)).isZero();
    }
  }

  @Test
  void onlyTheAlphaOfAnUpgradeHasQuickBlocksAndAtMostAHundred() {
    assertThat(plan(10).realTarget().alpha().header().initialBlocksWithoutInterval()).isEqualTo(10);
    assertThat(plan(1_000).realTarget().alpha().header().initialBlocksWithoutInterval())
        .isEqualTo(100);
    assertThat(plan(10).realTarget().delta().header().initialBlocksWithoutInterval()).isOne();
    assertThat(SOURCE.alpha().header().initialBlocksWithoutInterval()).isZero();
  }

  @Test
  void aLongWaitOfDeltaIsCalculated() {
    assertThat(plan(1_000).targetParameters(ChainKind.DELTA).deltaMinAlphaBlocks()).isEqualTo(115);
    assertThat(plan(1_000).extraRealPauseMillis(ChainKind.DELTA)).isEqualTo(885 * 2_000);
  }

  @Test
  void aFaultOfTheRealGenesisIsNotHiddenByTheStandIns() throws IOException {
    // Only the committees differ, and a rehearsal replaces both.
    GenesisPair wrong =
        StandIns.writeGenesis(
            directory,
            Optional.of(SOURCE.id().alpha()),
            kind -> kind == ChainKind.ALPHA ? proposed(kind, 10) : plan(10).targetParameters(kind));

    fails(
        ExitCode.NO,
        () ->
            RealUpgrade.rebuildGenesis(wrong.alpha().header(), wrong.delta().header(), directory));
    fails(
        ExitCode.CANNOT_TELL,
        () ->
            RealUpgrade.rebuildGenesis(
                SOURCE.alpha().header(), SOURCE.delta().header(), directory));
  }

  @Test
  void readingAHomeLeavesItUnchanged() throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    new ChainDirectory(new FileDisk(), home, SOURCE.id()).createIfAbsent(SOURCE);
    new ChainPointer(new FileDisk(), home).pointAt(SOURCE.id());
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = LevelBlockStore.open(home.blocks(SOURCE.id(), kind))) {
        store.initialize(GenesisGenerator.origin(SOURCE.of(kind)));
      }
    }
    Map<Path, String> before = Fixture.contents(home.root());

    try (HomeState state =
        HomeState.openCopyOf(home.root(), new Headroom(directory, () -> false))) {
      assertThat(state.copyBalances(ChainKind.ALPHA, List.of(), directory).supply()).isEqualTo(5);
      assertThat(state.copyBalances(ChainKind.DELTA, List.of(), directory).supply()).isEqualTo(6);
    }

    assertThat(Fixture.contents(home.root())).isEqualTo(before);
  }

  @Test
  void aCopyLiesNeitherInNorAroundAnyFolderOfTheHome() throws IOException {
    Path home = Files.createDirectory(directory.resolve("home"));
    Files.createSymbolicLink(
        home.resolve("chains"), Files.createDirectory(directory.resolve("disk")));
    Files.createSymbolicLink(directory.resolve("link"), home);

    for (String place : List.of("", "home/new", "link/new", "disk/new", "new/../home")) {
      fails(ExitCode.USAGE, () -> HomeState.requireNoPathOverlap(home, directory.resolve(place)));
    }
    HomeState.requireNoPathOverlap(home, directory.resolve("home2"));
  }

  @Test
  void aCopyThatWouldFillTheDiskIsRefused() {
    fails(
        ExitCode.NO_ROOM,
        () -> new Headroom(directory, () -> false).requireRoomForNodes(1, Long.MAX_VALUE));
  }
}
