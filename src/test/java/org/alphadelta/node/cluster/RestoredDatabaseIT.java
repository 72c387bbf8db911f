package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.Machine.position;
import static org.alphadelta.node.cluster.Machine.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SigningVerdict;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.Recovery;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery after a real PostgreSQL has lost committed writes. */
class RestoredDatabaseIT extends OnPostgres {
  private static final Position SEVEN = new Position(7, Integer.MAX_VALUE, SigningStep.PRECOMMIT);

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private Path directory;

  private Machine one;
  private Machine two;

  private Machine machine(String name) {
    return new Machine(directory, name, server().port());
  }

  @BeforeEach
  void empty() throws Exception {
    server().recreateSchema();
    machine("m0").fill();
    one = machine("m1");
    two = machine("m2");
  }

  @Test
  void noMachineTakesTheSeatAfterTheDatabaseLostASignature() throws Exception {
    FileSignState signer = one.firstSigns(one.take());
    sign(signer, 1);
    server().saveBaseBackup();
    sign(one.signs(one.take()), 2);
    server().restore();
    assertThatThrownBy(() -> one.signs(one.take()))
        .isInstanceOf(SeatLost.class)
        .hasMessageContaining("failover or restore");
    assertThat(one.look().seat().doubt().reason())
        .as("the public status quotes it")
        .contains(": signing/");
    try (MachinePoller second = two.looks("02")) {
      assertThat(second.awaitNextAction()).isInstanceOf(SeatWatch.Doubted.class);
    }
  }

  @Test
  void aLostLastSignableHeightReturnsToTheDatabase() throws Exception {
    sign(one.firstSigns(one.take()), 2);
    server().saveBaseBackup();
    one.signs(one.take()).update(state -> state.withLastSignableHeight(1));
    server().restore();

    one.shares(one.take());

    assertThat(two.signs(two.take()).load().orElseThrow().lastHeight()).contains(1L);
  }

  /** With a remote signer, the signing state stands still, and only the log shows the loss. */
  @Test
  void resumingWithASignerKeepsTheNewerLog() throws Exception {
    one.signs(one.take()).create();
    beginHeight(one, 1);
    server().saveBaseBackup();
    beginHeight(one, 2);
    server().restore();
    assertThat(SharedHome.hasUndecidedHeight(new FileDisk(), one.home())).isTrue();
    assertThat(SharedHome.hasUndecidedHeight(new FileDisk(), two.home())).isFalse();

    one.beside(one.take()).resumeUnlessLockedBlockMissing(Map.of());

    new FileDisk().mkdirs(two.home().chains().resolve("devnet-g0-00000000"));
    assertThat(beginHeight(two, 3)).isEqualTo(2);
    one.beside(one.take()).resumeUnlessLockedBlockMissing(Map.of());
    assertThat(beginHeight(one, 4)).isEqualTo(3);
  }

  /** The restored log has the lock's height, but ends before the block. */
  @Test
  void onlyAMachineWithTheLockedBlockResumesASoleValidator() throws Exception {
    Bytes block = Bytes.utf8("block");
    var lock = Map.of(Machine.CHAIN, new PolkaCertificate(1, 0, Sha256.plain(block), List.of()));
    one.signs(one.take()).create();
    beginHeight(one, 1);
    server().saveBaseBackup();
    FileConsensusLog log = one.log(one.shares(one.take()));
    log.append(new LogEntry.Built(0, Sha256.plain(block), block));
    log.sync();
    log.close();
    server().restore();
    new FileDisk().mkdirs(two.home().chains().resolve("devnet-g0-00000000"));

    assertThat(two.beside(two.take()).resumeUnlessLockedBlockMissing(lock)).contains(Machine.CHAIN);
    assertThat(one.beside(one.take()).resumeUnlessLockedBlockMissing(lock)).isEmpty();
    assertThat(two.beside(two.take()).resumeUnlessLockedBlockMissing(lock))
        .as("now from the database")
        .isEmpty();
    beginHeight(two, 2);
    assertThat(two.beside(two.take()).resumeUnlessLockedBlockMissing(lock))
        .as("decided since")
        .isEmpty();
  }

  /** Takes the seat, begins a height, and returns the height that the log had before. */
  private static long beginHeight(Machine machine, long height) throws Exception {
    FileConsensusLog log = machine.log(machine.shares(machine.take()));
    long before = log.height();
    log.startHeight(height);
    log.sync();
    log.close();
    return before;
  }

  @Test
  void theMachineThatSignedLastRestoresTheLostSignature() throws Exception {
    one.signs(one.take()).create();
    server().saveBaseBackup();
    try (MachinePoller first = one.looks("01");
        MachinePoller second = two.looks("02")) {
      seen(first, one);
      seen(second, one);
      sign(one.signs(one.take()), 2);
      seen(first, one);
      seen(second, one);
      server().restore();
      SeatWatch.Remind call = (SeatWatch.Remind) until(first, SeatWatch.Remind.class);
      one.beside(one.take(call.look())).restoreLostSignatures();
      SeatWatch.Free free = (SeatWatch.Free) until(second, SeatWatch.Free.class);
      HeldSeat seat = two.take(free.look());
      assertThat(two.signs(seat).load().orElseThrow().watermark()).isEqualTo(position(2));
    }
  }

  /** The lost machine may have signed at a later position than any other machine knows. */
  @Test
  void recoveryWithALostMachineNeedsTheOperatorsConfirmation() throws Exception {
    one.signs(one.take()).create();
    server().saveBaseBackup();
    try (MachinePoller second = two.looks("02")) {
      seen(second, one);
      try (MachinePoller first = one.looks("01")) {
        seen(first, one);
        sign(one.signs(one.take()), 2);
        one.take(); // a new epoch makes the machines store their observations
        seen(first, one);
        seen(second, one);
      }
      server().restore();
      until(second, SeatWatch.Doubted.class);
      SigningRecovery known = two.database().readRecovery();
      assertThat(known.silent()).contains("m1");
      assertThat(
              known.unaccountedPositions(
                  RollbackDetector.readSeenPositions(new FileDisk(), two.home())))
          .containsValue(PositionText.of(position(2)));
      two.database().waiveMissingReports(known.seat());
      until(second, SeatWatch.Remind.class);
      two.beside(two.take()).restoreLostSignatures();
      assertThat(two.look().seat().doubt().exists()).isFalse();
      assertThat(two.watermark()).as("what it has seen outweighs that word").isEqualTo(position(2));
    }
  }

  /** Whoever controls the database shows a high position, and then fakes a restore. */
  @Test
  void aForgedPositionRaisesNoWatermarkAndHidesNoGenuineOne() throws Exception {
    FileSignState signer = one.firstSigns(one.take());
    one.database().registerMachine("m1");
    server().saveDump();
    sign(signer, 2);
    String forged = PositionText.of(position(1_000_000));
    try (MachinePoller second = two.looks("02")) {
      seen(second, one);
      one.take().execute("UPDATE file SET position = ? WHERE position IS NOT NULL", forged);
      one.take(); // a new epoch makes the machine store its observation
      seen(second, one);
    }
    assertThat(two.look().now().signed()).singleElement().asString().endsWith(forged);
    server().restoreDump();

    two.database().waiveMissingReports(two.database().pollAndDetectRollback(two.home()).seat());
    two.beside(two.take()).restoreLostSignatures();

    assertThat(two.watermark()).isEqualTo(position(2));
  }

  /** An intruder raises the epoch until it can hardly rise, and the operator restores a backup. */
  @ParameterizedTest
  @ValueSource(longs = {Long.MAX_VALUE, Long.MAX_VALUE - 2})
  void aForgedEpochDoesNotOutliveARestore(long forged) throws Exception {
    FileSignState signer = one.firstSigns(one.take());
    one.database().registerMachine("m1");
    server().saveDump();
    sign(signer, 2);
    one.take().execute("UPDATE seat SET epoch = ?", forged);
    try (MachinePoller second = two.looks("02")) {
      seen(second, one);
    }
    server().restoreDump();

    two.database().waiveMissingReports(two.database().pollAndDetectRollback(two.home()).seat());
    try (MachinePoller second = two.looks("02")) {
      until(second, SeatWatch.Remind.class);
    }
    two.beside(two.take()).restoreLostSignatures();

    assertThat(two.database().pollAndDetectRollback(two.home()).seat().doubt().exists()).isFalse();
    assertThat(two.watermark()).as("the positions are still remembered").isEqualTo(position(2));
  }

  /** With the real machines, the forged ones would be more than any poll accepts. */
  @Test
  void aTableFullOfForgedMachinesDoesNotOutliveARestore() throws Exception {
    FileSignState signer = one.firstSigns(one.take());
    one.database().registerMachine("m1");
    server().saveDump();
    sign(signer, 2);
    server()
        .runPsql(
            "adn",
            "-c",
            "DELETE FROM adn.machine; INSERT INTO adn.machine (name) SELECT 'forged' || generate_series(1, 999)");
    try (MachinePoller second = two.looks("02")) {
      seen(second, one);
    }
    server().restoreDump();

    assertThat(two.database().pollAndDetectRollback(two.home()).seat().doubt().exists()).isTrue();
    assertThat(two.database().readRecovery().silent()).containsExactly("m1");
  }

  /** Without its prevote, a sole validator can never finish the round. */
  @Test
  void aReturningMachineBringsBackTheSignatureAtARaisedWatermark() throws Exception {
    OwnMessage prevote =
        new OwnMessage.OfVote(
            new SignedVote(
                new Vote(VoteType.PREVOTE, 2, 0, Optional.empty(), Machine.VALIDATOR.firstKey()),
                Signature.of(new byte[Signature.LENGTH])));
    one.signs(one.take()).create();
    one.database().registerMachine("m1");
    server().saveDump();
    one.signs(one.take()).update(record -> record.withSigned(prevote));
    try (MachinePoller second = two.looks("02")) {
      seen(second, one);
    }
    server().restoreDump();
    two.database().waiveMissingReports(two.database().pollAndDetectRollback(two.home()).seat());
    two.beside(two.take()).restoreLostSignatures();
    assertThat(two.watermark()).isEqualTo(prevote.position());

    assertThat(one.database().pollAndDetectRollback(one.home()).seat().doubt().exists()).isTrue();
    two.database().pollAndDetectRollback(two.home());
    one.beside(one.take()).restoreLostSignatures();

    assertThat(two.database().pollAndDetectRollback(two.home()).seat().doubt().exists()).isFalse();
    SignRecord recovered = two.signs(two.take()).load().orElseThrow();
    assertThat(recovered.watermark()).isEqualTo(prevote.position());
    assertThat(recovered.checkSigning(prevote))
        .isEqualTo(new SigningVerdict.Repeat(prevote.signature()));
  }

  @Test
  void forbidsHeightsThatMayHaveBeenSigned() throws Exception {
    FileSignState signer = one.firstSigns(one.take());
    sign(signer, 1);
    one.beside(one.take())
        .applyRecovery(Machine.VALIDATOR, Recovery.beforeAnyUpgrade(Map.of(Machine.CHAIN, SEVEN)));
    assertThat(one.watermark().height()).isEqualTo(7);
    one.beside(one.take())
        .applyRecovery(
            Machine.VALIDATOR,
            Recovery.beforeAnyUpgrade(
                Map.of(
                    Pairs.pair(1, Actors.committee(4, 0), 1000, Optional.empty())
                        .id()
                        .chain(ChainKind.ALPHA),
                    SEVEN)));
    assertThat(one.watermark().height()).isEqualTo(Long.MAX_VALUE - 1);
  }

  /** The holder may have signed on that chain after an upgrade that the database has lost. */
  @Test
  void forbidsSigningOnAChainThatTheDatabaseDoesNotKnow() throws Exception {
    one.beside(one.take())
        .applyRecovery(Machine.VALIDATOR, Recovery.beforeAnyUpgrade(Map.of(Machine.CHAIN, SEVEN)));
    assertThat(two.watermark().height()).isEqualTo(7);
  }

  @Test
  void ignoresReportsAndPollsFromAnotherServer() throws Exception {
    one.take().markRolledBack("restored");
    try (Connection open = one.watch()) {
      assertThat(
              new MachineSession(open, "m1", "a second start")
                  .tryReportSignPositions(one.epoch(), List.of(), List.of()))
          .isFalse();
      new MachineSession(open, "m1", "").tryReportSignPositions(one.epoch(), List.of(), List.of());
    }
    assertThat(one.database().readRecovery().silent()).isEmpty();
    SeatPoll before = one.look();
    server().kill();
    server().startServer();
    assertThatThrownBy(() -> one.take(before)).hasMessageContaining("server has changed");
    assertThat(one.database().readRecovery().silent()).containsExactly("m1");
  }

  @Test
  void aMachineWithAFreshHomeCannotReportOrFinishARecovery() throws Exception {
    one.take().markRolledBack("restored");
    one.database().pollAndDetectRollback(one.home());
    one.beside(one.take()).restoreLostSignatures();
    assertThat(one.database().readRecovery().silent()).containsExactly("m1");
    assertThat(one.look().seat().doubt().exists()).isTrue();
  }

  @Test
  void repeatsAnUpgradeThatTheDatabaseLost() throws Exception {
    GenesisPair followed = Pairs.pair(0, Actors.committee(4, 0), 1000, Optional.empty());
    PublicKey governor = Actors.pair(1).publicKey();
    new ChainDirectory(new FileDisk(), one.home(), followed.id()).createIfAbsent(followed);
    one.beside(one.take())
        .applyRecovery(
            new ValidatorId(governor),
            Recovery.beforeAnyUpgrade(
                Map.of(
                    followed.id().chain(ChainKind.ALPHA), SEVEN,
                    followed.id().chain(ChainKind.DELTA), SEVEN)));
    one.shares(one.take()).quarantinePairsWithoutSignState(new ValidatorId(governor));
    assertThat(one.home().pair(followed.id())).doesNotExist();
  }

  /** Waits until a machine knows the newest epoch. */
  private static void seen(MachinePoller looking, Machine any) {
    await().atMost(PATIENCE).until(() -> looking.status().epoch() == any.epoch());
  }

  private static SeatWatch.Call until(
      MachinePoller looking, Class<? extends SeatWatch.Call> wanted) {
    return await().atMost(PATIENCE).until(looking::awaitNextAction, wanted::isInstance);
  }
}
