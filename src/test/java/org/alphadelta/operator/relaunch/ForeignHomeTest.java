package org.alphadelta.operator.relaunch;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.StopReport.ChainEnd;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.ForgedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.genesis.AttestationFile;
import org.alphadelta.storage.genesis.CertificateStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * A restart believes only what the founder's pin file proves, whoever has written the old home, and
 * at any moment of a validator change or an upgrade.
 */
@Tag("campaign")
class ForeignHomeTest extends RelaunchScene {
  /** Governors 1 to 3 vote Yes. Governor 4 and the public validator 5 stay. */
  private static final GenesisPair SOURCE = Pairs.testnet(Actors.committee(4, 1), 1000);

  private static final GenesisPair LISTED = Pairs.successor(SOURCE, 3, 77);
  private static final GenesisPair HEIR =
      GenesisGenerator.generatePair(
          LISTED.alpha().parameters().withInheritedAccounts(),
          LISTED.delta().parameters().withInheritedAccounts(),
          LISTED.alpha().header().predecessor());
  private static final int ACTIVATION = 30;
  private static final PublicKey FORGER = Actors.v(6);

  private final TestChains chains = Pairs.chains(SOURCE);
  private ChainHead activation;
  private ChainHead unclosed;
  private ChainHead closing;
  private UpgradeCertificate certificate;

  @BeforeEach
  void theChainsBegin() throws IOException {
    chains.deltaBlock(pay(chains.delta, 5));
    begin(SOURCE);
  }

  @Test
  void aBlockThatNoQuorumHasSignedIsRefused() throws IOException {
    for (List<PublicKey> signers : List.of(List.<PublicKey>of(), keys(1, 2, 3))) {
      begin(SOURCE);
      store(chains);
      choose(append(chains.alpha, signers), chains.delta, "");

      assertThat(refused(3)).contains("forged", "alpha block 5 is not final");
    }
  }

  @Test
  void aRemainingValidatorsExportNamesTheSplit() throws IOException {
    upgrade(HEIR);
    remainingGoOn();
    store(chains);
    new ChainPointer(new FileDisk(), home()).pointAt(SOURCE.id());

    assertThat(
            new Cli()
                .type("account export --generation 0 --home %s", file("old"))
                .exitsWith(0)
                .err())
        .contains("--height 30");
  }

  @Test
  void aValidatorChangeThatNoQuorumHasSignedIsRefused() throws IOException {
    store(chains);
    Committee forgers = chains.alpha.committee().without(new TreeSet<>(keys(5)));
    Block first = edit(chains.build(chains.alpha), "nextCommittee", forgers.hash());
    ChainHead changed = append(chains.alpha, first, List.of(), forgers, chains.alpha.state());
    choose(append(changed, keys(1, 2, 3)), chains.delta, "");

    assertThat(refused(3)).contains("forged");
  }

  @Test
  void theGenesisMustFollowFromAPinFileOutsideTheHome() throws IOException {
    GenesisPair rich = Pairs.testnet(SOURCE.committee(), 5_000_000);
    TestChains forged = Pairs.chains(rich);
    begin(rich);
    store(forged);
    choose(forged.alpha, forged.delta, "");
    pins = Files.copy(pins, home().pins(), StandardCopyOption.REPLACE_EXISTING);
    assertThat(refused(2)).contains("part of the home");

    pin(Pins.of(SOURCE));
    assertThat(refused(3)).contains("genesis-not-pinned");

    pin(Pairs.pins(SOURCE));
    assertThat(refused(3)).contains("do not confirm");
    new AttestationFile(new FileDisk(), home(), rich.id()).replace(Pairs.attestations(rich, 1, 3));
    assertRelaunches(forged.alpha, forged.delta);
  }

  @Test
  void aPinnedBlockBindsTheCopy() throws IOException {
    store(chains);
    choose(chains.alpha, chains.delta, "");

    pinAlphaBlock(3, chains.alphaHeads.get(3).hash());
    found().exitsWith(0);
    pinAlphaBlock(3, chains.delta.hash());
    assertThat(refused(3)).contains("pinned block 3");
    pinAlphaBlock(9, chains.delta.hash());
    assertThat(refused(4)).contains("behind");
  }

  private void pinAlphaBlock(long height, Hash hash) throws IOException {
    BlockPin alpha = BlockPin.of(History.of(chains.alpha.chain()), height, hash);
    BlockPin delta = BlockPin.of(History.of(chains.delta.chain()), 1, chains.delta.hash());
    pin(Pins.of(SOURCE).withBlocks(Map.of(ALPHA, alpha, DELTA, delta)));
  }

  @Test
  void forgedAccountsUnderATrueBlockAreRefused() throws IOException {
    ChainHead parent = chains.alpha;
    Block next = chains.alphaBlock().block();
    Bytes rich = new Account(5_000_000, 0).canonical();
    StateNode.Leaf leaf = StateNode.Leaf.of(FORGER.bytes(), rich);
    for (Hash claimed : List.of(leaf.hash(), chains.alpha.state().accountsRoot())) {
      begin(SOURCE);
      store(chains, parent.height(), 1, Retention.STANDARD);
      List<StateTree> trees = new ArrayList<>(parent.state().trees());
      trees.set(0, StateTree.ofStored(Records.with(leaf, "hash", claimed), page -> page));
      ChainState state = ChainState.of(NetworkId.TESTNET, ALPHA, trees);
      choose(append(parent, next, keys(1, 2, 3, 4), parent.committee(), state), chains.delta, "");

      assertThat(refused(3)).contains("forged", "state");
    }
  }

  @Test
  void aForgedSplitCannotTakeBlocksBack() throws IOException {
    ChainHead first = chains.delta;
    CertifiedBlock block = chains.deltaBlocks.getFirst();
    Block paid = chains.deltaBlock(pay(first, 7)).block();
    report("exchange", List.of(), List.of(block.block(), paid), 1, 2, 3, 4);
    store(chains, chains.alpha.height(), 0, Retention.STANDARD);
    ForgedRecords.split(
        home().blocks(SOURCE.id(), DELTA),
        new SplitProof(block.block().header(), block.certificate(), first.committee(), List.of()));
    choose(chains.alpha, first, "");

    assertThat(refused(3)).contains("forged", "split");
  }

  @Test
  void aReportOfLaterValidatorsExposesAChainOfKeysThatHaveLeft() throws IOException {
    TestChains forged = Pairs.chains(ChangedUpgrade.SOURCE);
    Block real = ChangedUpgrade.CHAINS.alphaBlocks.getLast().block();
    forged.alphaTo(real.height() + 1);
    begin(ChangedUpgrade.SOURCE);
    store(forged);
    choose(forged.alpha, forged.delta, "");
    report("bob", List.of(3), List.of(real), 3, 4, 6);

    assertThat(refused(4)).contains("bob", "keys that have left");

    // A member can get such a block into an honest report, but no stranger's vote for it.
    report("bob", List.of(3), List.of(real));
    found().exitsWith(0);
  }

  @Test
  void aRivalFromBeforeTheUpgradeStopsTheRelaunch() throws IOException {
    upgrade(HEIR);
    report("remaining", List.of(4), remainingGoOn(), 4, 5);
    store(chains);
    ChainHead alpha = follow(HEIR, true);
    inherit(DELTA);
    assertRelaunches(alpha, heir(DELTA, closing));

    report("exchange", List.of(), List.of(rival(chains, 3)), 1, 2, 3, 4);
    assertThat(refused(3)).contains("another alpha block 3");

    Directories.delete(home().blocks(SOURCE.id(), ALPHA));
    report("exchange", List.of(), List.of(rival(chains, ACTIVATION)), 1, 2, 3, 4);
    assertThat(refused(3)).contains("another alpha block 30");
  }

  @Test
  void aPrunedHomeWorksAndStillKnowsARival() throws IOException {
    chains.alphaTo(140);
    Retention retention = Retention.of(2, 2, 0);
    store(chains, 140, 1, retention);
    // Pruning runs in the background, and the closing of the store may have ended it early.
    try (LevelBlockStore alpha =
        LevelBlockStore.open(home().blocks(SOURCE.id(), ALPHA), retention)) {
      alpha.startMaintenance(() -> {});
      assertThat(Waiting.until(Duration.ofMinutes(1), () -> alpha.header(3).isEmpty())).isTrue();
    }
    assertRelaunches(chains.alpha, chains.delta);

    report("exchange", List.of(), List.of(rival(chains, 3)), 1, 2, 3, 4);
    assertThat(refused(3)).contains("another alpha block 3");
  }

  @Test
  void aHomeFromASnapshotWorksAndSaysWhatItCannotCheck() throws IOException {
    snapshot();
    report("exchange", List.of(), List.of(rival(chains, 2)), 1, 2, 3, 4);
    assertThat(assertRelaunches(chains.alpha, chains.delta).err()).contains("no longer has");

    report("exchange", List.of(), List.of(rival(chains, 3)), 1, 2, 3, 4);
    assertThat(refused(3)).contains("another alpha block 3");
  }

  @Test
  void aRivalBelowAValidatorChangeStopsTheRelaunch() throws IOException {
    TestChains changed = ChangedUpgrade.CHAINS;
    begin(ChangedUpgrade.SOURCE);
    store(changed);
    assertRelaunches(changed.alpha, changed.delta);

    report("exchange", List.of(), List.of(rival(changed, 2)), 1);
    assertThat(refused(3)).contains("another alpha block 2");

    // The founder has been replaced at that height, but proves another history.
    Block first = changed.alphaBlocks.get(1).block();
    Block late = edit(edit(first, "height", 900L), "nextCommittee", first.hash());
    report("exchange", List.of(), List.of(late), 1);
    assertThat(refused(3)).contains("exchange", "two histories");
  }

  @Test
  void deltaMayLagBehindChangesUnlessALaterCommitteeHasSigned() throws IOException {
    TestChains changed = ChangedUpgrade.CHAINS;
    begin(ChangedUpgrade.SOURCE);
    store(changed, changed.alpha.height(), 0, Retention.STANDARD);
    assertRelaunches(changed.alpha, ChainHead.genesis(changed.delta.origin()));

    report("exchange", List.of(), List.of(changed.deltaBlocks.getLast().block()), 3, 4, 6);
    assertThat(refused(4)).contains("exchange certifies delta block");
  }

  @Test
  void aRemainingValidatorsReportAddsNothingAfterTheSplit() throws IOException {
    upgrade(HEIR);
    store(chains);
    List<Block> after = remainingGoOn();
    report("remaining", List.of(4), after, 4, 5);

    assertThat(assertRelaunches(activation, closing).json().at("/restart/0/later_blocks"))
        .isEmpty();

    choose(chains.alpha, chains.delta, "");
    assertThat(refused(3)).contains("split", "restart.alpha = 30 " + activation.hash().hex());
  }

  @Test
  void aRemainingValidatorsHomeEndsAtTheSplitUnlessTheFileSaysOtherwise() throws IOException {
    store(chains);
    choose(chains.alpha, chains.delta, "restart.stayers = true");
    assertThat(refused(4)).contains("no upgrade has split");

    upgrade(HEIR);
    remainingGoOn();
    chains.alphaTo(ACTIVATION + 10);
    begin(SOURCE);
    store(chains, chains.alpha.height(), chains.delta.height(), Retention.of(2, 2, 0));
    assertRelaunches(activation, closing);

    choose(chains.alpha, chains.delta, "restart.stayers = true");
    assertAccounts(found(), chains.alpha, chains.delta);
  }

  @Test
  void aRemainingValidatorsOwnReportLeadsToTheSplit() throws IOException {
    upgrade(HEIR);
    remainingGoOn();
    store(chains);
    String lines =
        new Cli()
            .type("signer stop --home %s --out %s --yes", file("old"), file("remaining.stop"))
            .exitsWith(0)
            .out();
    assertThat(lines).contains(activation.hash().hex(), closing.hash().hex());

    begin(SOURCE);
    store(chains, ACTIVATION - 1, unclosed.height(), Retention.STANDARD);
    write("remaining", InputFile.read(file("remaining.stop"), StopReport.CODEC));
    assertRelaunches(activation, closing);
  }

  @Test
  void aSnapshotOfTheRemainingValidatorsLacksTheAccountsOfTheSplit() throws IOException {
    upgrade(HEIR);
    remainingGoOn();
    snapshot();
    choose(activation, closing, "");

    assertThat(refused(4)).contains("snapshot after the split");
  }

  @Test
  void theQuorumMayBeLostBetweenTheTwoSplits() throws IOException {
    upgrade(HEIR);
    remainingGoOn();
    store(chains, chains.alpha.height(), unclosed.height(), Retention.STANDARD);
    assertRelaunches(activation, unclosed);

    assertRelaunches(follow(HEIR, true), unclosed);
  }

  @Test
  void aDeltaWithoutBlocksHasTheAccountsOfTheClosingBlock() throws IOException {
    upgrade(HEIR);
    store(chains);
    ChainHead alpha = follow(HEIR, true);
    ChainHead delta = heir(DELTA, closing);
    String hash = assertRelaunches(alpha, delta).json().path("delta_hash").asString();

    inherit(DELTA);
    Directories.delete(home().blocks(SOURCE.id(), DELTA));
    assertThat(assertRelaunches(alpha, delta).json().path("delta_hash").asString()).isEqualTo(hash);

    pin(Pins.of(HEIR));
    assertThat(refused(4)).contains("from before that upgrade");
  }

  @Test
  void theInheritedAccountsNeedTheOnlyCertifiedClosingBlock() throws IOException {
    upgrade(HEIR);
    Block real = chains.deltaBlocks.getLast().block();
    for (List<PublicKey> signers : List.of(List.<PublicKey>of(), keys(1, 2, 3, 4))) {
      begin(SOURCE);
      store(chains, ACTIVATION, unclosed.height(), Retention.STANDARD);
      choose(follow(HEIR, true), heir(DELTA, closing), "");
      ChainState rich = rich(unclosed.state());
      append(unclosed, edit(real, "stateRoot", rich.root()), signers, closing.committee(), rich);
      inherit(DELTA);
      if (!signers.isEmpty()) {
        report("exchange", List.of(), List.of(real), 1, 2, 3, 4);
      }

      assertThat(refused(3)).contains(signers.isEmpty() ? "forged" : "another delta block");
    }
  }

  @Test
  void aDeltaThatHasNotStartedHasTheAccountsOfItsGenesis() throws IOException {
    upgrade(LISTED);
    store(chains);
    new CertificateStore(new FileDisk(), home()).save(certificate);
    new ChainDirectory(new FileDisk(), home(), LISTED.id()).createIfAbsent(LISTED);
    TestChains next = Pairs.chains(LISTED);
    try (LevelBlockStore alpha = open(LISTED, ALPHA)) {
      next.storeAlpha(alpha);
    }
    assertRelaunches(next.alpha, next.delta);

    Directories.delete(home().certificates());
    assertThat(refused(3)).contains("certificates do not lead");
  }

  @Test
  void theFirstBlockOfAnUpgradeCountsOnceTheReportsCertifyIt() throws IOException {
    upgrade(HEIR);
    store(chains);
    TestChains next = heirs();
    Block first = next.alphaBlock(pay(next.alpha, 9)).block();
    reportOnHeir(first, 1, 2);
    JsonNode later = assertRelaunches(activation, closing).json().at("/restart/0/later_blocks");
    assertThat(later.findValuesAsString("hash")).containsExactly(first.hash().hex());

    reportOnHeir(first, 1, 2, 3);
    assertThat(refused(3)).contains("has followed that upgrade");

    follow(HEIR, false);
    assertRelaunches(next.alpha, next.delta);
  }

  private void upgrade(GenesisPair target) {
    ProposalTerms terms =
        Records.with(Pairs.terms(SOURCE, target, ACTIVATION), "readinessRequired", false);
    Hash id = chains.upgrade(terms, List.of(1, 2, 3));
    activation = chains.alpha;
    unclosed = chains.delta;
    chains.deltaBlock(pay(chains.delta, 6));
    closing = chains.delta;
    SimStore alpha = new SimStore();
    chains.storeAlpha(alpha);
    certificate =
        UpgradeCertificates.assembleFromChain(
                activation, alpha, id, Pairs.attestations(SOURCE, 1, 4))
            .orElseThrow();
  }

  private List<Block> remainingGoOn() {
    return List.of(
        chains.alphaBlock(pay(chains.alpha, 100)).block(),
        chains.deltaBlock(pay(chains.delta, 100)).block());
  }

  private static ChainHead heir(ChainKind kind, ChainHead source) {
    return ChainHead.genesis(
        GenesisGenerator.origin(HEIR.of(kind), source.state().trees().getFirst()));
  }

  private TestChains heirs() {
    return new TestChains(List.of(heir(ALPHA, activation).origin(), heir(DELTA, closing).origin()));
  }

  /** Lets the old home carry out the upgrade on Alpha, and returns that chain's head. */
  private ChainHead follow(GenesisPair target, boolean withBlock) {
    new CertificateStore(new FileDisk(), home()).save(certificate);
    new ChainDirectory(new FileDisk(), home(), target.id()).createIfAbsent(target);
    inherit(ALPHA);
    TestChains next = heirs();
    if (withBlock) {
      CertifiedBlock first = next.alphaBlock(pay(next.alpha, 9));
      try (LevelBlockStore store = open(target, ALPHA)) {
        ChainHead head = ChainHead.genesis(store.begun(target.alpha()).orElseThrow());
        var unused =
            ((LedgerStep.Applied) Ledger.apply(head, first, next.view, TestChains.VERIFIER))
                .storeIn(store);
      }
    }
    return next.alpha;
  }

  private void inherit(ChainKind kind) {
    try (LevelBlockStore alpha = open(SOURCE, ALPHA);
        LevelBlockStore delta = open(SOURCE, DELTA)) {
      var stores = new SourceAccounts.Stores(SOURCE.alpha(), alpha, Optional.of(delta));
      new InheritedStores(new FileDisk(), home())
          .createFromSource(HEIR, SourceAccounts.read(kind, stores).orElseThrow());
    }
  }

  private void reportOnHeir(Block block, Integer... precommitted) throws IOException {
    ChainEnd end =
        ChainEnd.of(
            HEIR.id().chain(ALPHA), List.of(block), precommits(block, precommitted), List.of());
    write("voter", new StopReport(List.of(end), false));
  }

  /** Lets the old home begin from a snapshot of the newest blocks. */
  private void snapshot() {
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), home());
    List<StateSnapshot> both = new ArrayList<>();
    for (ChainHead head : List.of(chains.alpha, chains.delta)) {
      head.state()
          .trees()
          .forEach(
              tree ->
                  files
                      .trees()
                      .write(StatePartitioner.divide(tree.leaves(), files.trees()::write)));
      List<CertifiedBlock> blocks = head.kind() == ALPHA ? chains.alphaBlocks : chains.deltaBlocks;
      Optional<SplitProof> split =
          Optional.ofNullable(head.kind() == ALPHA ? activation : closing)
              .flatMap(
                  at ->
                      SplitProof.of(blocks.get((int) at.height() - 1), at.committee(), at.state()));
      both.add(StateSnapshot.of(blocks.getLast(), head.state(), split, head.ancestors()));
    }
    files.saveDownloaded(SOURCE.id(), new PairSnapshot(both.getFirst(), both.getLast()));
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = open(SOURCE, kind)) {
        var unused = new ChainStart(store, files).openOrInitialize(SOURCE.id(), SOURCE.of(kind));
      }
    }
  }

  /** Appends a block that gives the forger 5,000,000 credits. */
  private ChainHead append(ChainHead head, List<PublicKey> signers) {
    ChainState rich = rich(head.state());
    Block block = edit(chains.build(head), "stateRoot", rich.root());
    return append(head, block, signers, head.committee(), rich);
  }

  private ChainHead append(
      ChainHead head, Block block, List<PublicKey> signers, Committee next, ChainState state) {
    try (LevelBlockStore store = open(SOURCE, head.kind())) {
      store.append(TestChains.certify(head.chain(), block, signers), next, state);
      return new ChainHead(
          head.origin(),
          block.height(),
          block.hash(),
          block.header().timeMillis(),
          state,
          next.equals(head.committee())
              ? head.committees()
              : head.committees().withChange(block.height(), next),
          head.anchor(),
          head.split(),
          head.blockTree());
    }
  }

  private static ChainState rich(ChainState state) {
    return state.with(new TreeMap<>(Map.of(FORGER, new Account(5_000_000, 0))), state.governance());
  }

  private static Block rival(TestChains of, int height) {
    return edit(of.alphaBlocks.get(height - 1).block(), "timeMillis", 1L);
  }

  private static Block edit(Block block, String field, Object value) {
    return new Block(Records.with(block.header(), field, value), block.transactions());
  }

  private static List<PublicKey> keys(Integer... validators) {
    return Stream.of(validators).map(Actors::v).toList();
  }

  private static SignedTransaction pay(ChainHead head, long amount) {
    return TestChains.sign(head, Actors.pair(4), TestChains.pay(Actors.v(1), amount));
  }

  private Cli.Outcome assertRelaunches(ChainHead alpha, ChainHead delta) throws IOException {
    choose(alpha, delta, "");
    return assertAccounts(found(), alpha, delta);
  }

  private Cli.Outcome assertAccounts(Cli.Outcome found, ChainHead alpha, ChainHead delta)
      throws IOException {
    GenesisPair pair = pair(found.exitsWith(0).json());
    for (ChainHead head : List.of(alpha, delta)) {
      AccountsRoot accounts = pair.of(head.kind()).parameters().stored().orElseThrow();
      assertThat(accounts.root()).isEqualTo(head.state().accountsRoot());
      assertThat(accounts.restart().map(AccountsRoot.Restart::block))
          .contains(new BlockId(head.height(), head.hash()));
    }
    return found;
  }
}
