package org.alphadelta.operator.relaunch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.QuickKeys;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.StopReport.ChainEnd;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerSettings;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningOrigin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validator 1 has stored block 4, and has precommitted block 5 when the others disappear. */
class SignerStopTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final ChainId ALPHA = PAIR.id().chain(ChainKind.ALPHA);
  private static final GenesisPairId LATER = Pairs.successor(PAIR, 3, 1000).id();
  private static final ValidatorId SELF = new ValidatorId(Actors.v(1));

  @TempDir private Path directory;
  private final Disk disk = new FileDisk();
  private final TestChains chains = Pairs.chains(PAIR);
  private Block pending;

  @BeforeEach
  void build() {
    chains.alphaTo(4);
    pending = chains.build(chains.alpha);
  }

  private SignedVote vote(VoteType type, int round, int signer) {
    Vote vote = new Vote(type, 5, round, Optional.of(pending.hash()), Actors.v(signer));
    return new SignedVote(vote, Actors.pair(signer).sign(vote.signingBytes(ALPHA)));
  }

  private OwnMessage own(VoteType type) {
    return new OwnMessage.OfVote(vote(type, 1, 1));
  }

  private SignRecord precommitted() {
    return SignRecord.initial(ALPHA, SELF)
        .withSigned(own(VoteType.PREVOTE))
        .withSigned(own(VoteType.PRECOMMIT));
  }

  /** A crash has kept the precommit out of the log. */
  private HomeLayout node() throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve("node"));
    Cli.init(home.root(), "testnet");
    try {
      QuickKeys.write(
          home.validatorKey(),
          Actors.pair(1),
          Passphrase.read(home.root().resolve("keys/passphrase")));
    } catch (KeyFileException e) {
      throw new IOException(e);
    }
    SigningOrigin origin = new SigningOrigin(disk, home, SELF);
    origin.declareNeverSigned();
    createStates(home, PAIR.id());
    FileSignState.overwrite(disk, home, precommitted());
    new ChainDirectory(disk, home, PAIR.id()).createIfAbsent(PAIR);
    try (LevelBlockStore store = LevelBlockStore.open(home.blocks(PAIR.id(), ChainKind.ALPHA))) {
      chains.storeAlpha(store);
    }
    FileConsensusLog log =
        FileConsensusLog.open(disk, home.consensusLog(PAIR.id(), ChainKind.ALPHA));
    log.startHeight(5);
    log.append(new LogEntry.BodyReceived(pending.hash(), pending.canonical()));
    log.append(new LogEntry.VoteReceived(vote(VoteType.PREVOTE, 0, 4)));
    log.append(new LogEntry.Own(own(VoteType.PREVOTE)));
    log.append(new LogEntry.VoteReceived(vote(VoteType.PREVOTE, 1, 2)));
    log.append(new LogEntry.VoteReceived(vote(VoteType.PRECOMMIT, 1, 2)));
    log.sync();
    log.close();
    return home;
  }

  private Cli.Outcome stop(Path home, String file, String options) {
    return new Cli()
        .type("signer stop --home %s --out %s " + options, home, directory.resolve(file));
  }

  private ChainEnd alphaIn(String file) throws IOException {
    return InputFile.read(directory.resolve(file), StopReport.CODEC).chains().stream()
        .filter(end -> end.chain().equals(ALPHA))
        .findFirst()
        .orElseThrow();
  }

  private static void assertSignsNothing(HomeLayout home, int chains) {
    assertThat(SignStates.readAll(home).values())
        .hasSize(chains)
        .map(SignRecord::lastHeight)
        .containsOnly(Optional.of(0L));
  }

  @Test
  void theReportHasTheLastBlockAndEveryLaterPrecommitWithItsBlockAndPolka() throws IOException {
    HomeLayout home = node();
    assertThat(stop(home.root(), "one.stop", "--yes").exitsWith(0).out())
        .contains(
            "restart.alpha = 4 " + chains.alpha.hash(), "restart.delta = 0 " + PAIR.id().delta());
    ChainEnd end = alphaIn("one.stop");
    assertThat(end.blocks()).containsExactly(chains.alphaBlocks.getLast().block(), pending);
    assertThat(end.votes()).filteredOn(signed -> signed.vote().height() == 4).hasSize(3);
    assertThat(end.votes())
        .filteredOn(signed -> signed.vote().height() == 5)
        .containsExactlyInAnyOrder(
            vote(VoteType.PREVOTE, 1, 1),
            vote(VoteType.PREVOTE, 1, 2),
            vote(VoteType.PRECOMMIT, 1, 1),
            vote(VoteType.PRECOMMIT, 1, 2));
    assertThat(end.stoppedKeys(TestChains.VERIFIER)).containsExactly(Actors.v(1));

    stop(home.root(), "one.stop", "--yes").isRefused(2, "exists");
    stop(home.root(), "again.stop", "--yes").exitsWith(0);
    assertThat(alphaIn("again.stop")).isEqualTo(end);
  }

  private void createStates(HomeLayout home, GenesisPairId pair) {
    try (HomeSigner signer = new HomeSigner(HomeFiles.homeSigning(disk, home, SELF))) {
      assertThat(signer.tryCreate(pair, false)).isTrue();
    }
  }

  @Test
  void neitherARecoveryNorAnUpgradeLetsTheValidatorSignAgain() throws IOException {
    HomeLayout home = node();
    stop(home.root(), "one.stop", "--yes").exitsWith(0);
    new Cli()
        .type("signer recover --home %s --accept-double-signing --yes", home.root())
        .isRefused(3, "lost-quorum.md");
    try (StateStore store = HomeFiles.homeSigning(disk, home, SELF).open()) {
      StateMaintenance.recover(
          store,
          Recovery.beforeAnyUpgrade(Map.of(ALPHA, new Position(9, 0, SigningStep.NONE))),
          List.of());
    }
    createStates(home, LATER);
    assertSignsNothing(home, 4);

    // The recovery has forgotten what was signed up to height 9.
    stop(home.root(), "again.stop", "--yes").exitsWith(0);
    assertThat(alphaIn("again.stop").stopped()).isEmpty();
  }

  @Test
  void nothingChangesBesideARunningNodeOrWithoutConsent() throws IOException {
    HomeLayout home = node();
    stop(home.root(), "one.stop", "").exitsWith(6);
    stop(home.root(), "missing/one.stop", "--yes").isRefused(2, "--out");
    HomeLock running = HomeLock.acquire(home);
    try (running) {
      stop(home.root(), "one.stop", "--yes").exitsWith(10);
    }
    assertThat(SignStates.readAll(home).values()).contains(precommitted());
    assertThat(directory.resolve("one.stop")).doesNotExist();
  }

  @Test
  void aSignerReportsWhatItRemembers() throws IOException {
    SignerHome signer = SignerHome.of(directory.resolve("signer"));
    Path passphrase = Files.createDirectories(signer.root()).resolve("passphrase");
    HomeFiles.createFile(passphrase, "a passphrase\n", true);
    QuickKeys.write(
        signer.root().resolve("one.key"), Actors.pair(1), Passphrase.of("a passphrase"));
    HeldKey.Source file = new HeldKey.InFile(Path.of("one.key"), Optional.of(passphrase));
    signer.write(new SignerSettings(NetworkId.TESTNET, List.of(new HeldKey(Actors.v(1), file))));
    new SigningOrigin(disk, signer.layout(), SELF).declareNeverSigned();
    HeightMemory memory =
        HeightMemory.EMPTY
            .forHeightAfter(chains.alphaBlocks.getLast().certificate())
            .with(own(VoteType.PRECOMMIT));
    OwnMessage later = new OwnMessage.OfVote(vote(VoteType.PREVOTE, 2, 1));
    FileSignState.overwrite(
        disk, signer.layout(), precommitted().withSigned(later).with(memory.with(later)));

    stop(signer.root(), "signer.stop", "--yes").exitsWith(0);

    assertSignsNothing(signer.layout(), 1);
    assertThat(alphaIn("signer.stop").votes()).hasSize(4).contains(vote(VoteType.PRECOMMIT, 1, 1));
    assertThat(alphaIn("signer.stop").stoppedKeys(TestChains.VERIFIER))
        .containsExactly(Actors.v(1));
  }
}
