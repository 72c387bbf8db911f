package org.alphadelta.storage.signing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.QuickKeys;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.DriverStage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses a single-validator chain that ends at height 4. Each test damages one of the files that
 * prevent double signing, on a real disk.
 */
class SigningCheckTest {
  private static final KeyPair VALIDATOR = Actors.pair(1);
  private static final PublicKey KEY = VALIDATOR.publicKey();
  private static final GenesisPair PAIR = Pairs.first(NetworkId.DEVNET, Actors.committee(1, 0));
  private static final TestChains CHAINS = Pairs.chains(PAIR);
  private static final ChainId ALPHA = PAIR.id().chain(ChainKind.ALPHA);

  private static final OwnMessage NEWEST =
      vote(VoteType.PRECOMMIT, 4, Optional.of(CHAINS.alphaBlocks.get(3).block().hash()));

  private final Disk disk = new FileDisk();
  @TempDir private Path folder;
  private HomeLayout home;

  @BeforeEach
  void aValidatorThatSignedTheNewestBlock() throws IOException {
    home = new HomeLayout(folder);
    Files.createDirectories(home.validatorKey().getParent());
    Files.write(home.validatorKey(), new byte[1]);
    AttestationSlot.attest(disk, home, PAIR, VALIDATOR);
    new ChainDirectory(disk, home, PAIR.id()).createIfAbsent(PAIR);
    new ChainPointer(disk, home).pointAt(PAIR.id());
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = LevelBlockStore.open(home.blocks(PAIR.id(), kind))) {
        if (kind == ChainKind.ALPHA) {
          CHAINS.storeAlpha(store);
        } else {
          store.initialize(CHAINS.delta.origin());
        }
      }
      createState(kind, KEY);
    }
    hasSigned(NEWEST);
    logs(4, NEWEST);
  }

  private void createState(ChainKind kind, PublicKey key) {
    FileSignState.overwrite(
        disk, home, SignRecord.initial(PAIR.id().chain(kind), new ValidatorId(key)));
  }

  private FileSignState signState(ChainKind kind) {
    return new FileSignState(disk, home, PAIR.id().chain(kind), new ValidatorId(KEY));
  }

  private static OwnMessage vote(VoteType type, long height, Optional<Hash> value) {
    return vote(ALPHA, type, height, value);
  }

  private static OwnMessage vote(ChainId chain, VoteType type, long height, Optional<Hash> value) {
    Vote vote = new Vote(type, height, 0, value, KEY);
    return new OwnMessage.OfVote(new SignedVote(vote, VALIDATOR.sign(vote.signingBytes(chain))));
  }

  /** Writes the signing state that results from these messages. */
  private void hasSigned(OwnMessage... messages) throws IOException {
    SignRecord record = SignRecord.initial(ALPHA, new ValidatorId(KEY));
    for (OwnMessage message : messages) {
      record = record.withSigned(message);
    }
    signState(ChainKind.ALPHA).store(record);
  }

  /** Writes the consensus log of one height. */
  private void logs(long height, OwnMessage... messages) throws IOException {
    Path path = home.consensusLog(PAIR.id(), ChainKind.ALPHA);
    FileConsensusLog log = FileConsensusLog.open(disk, path);
    log.startHeight(height);
    for (OwnMessage message : messages) {
      log.append(new LogEntry.Own(message));
    }
    log.sync();
    log.close();
  }

  private List<String> damages() {
    List<String> found = new ArrayList<>();
    SigningCheck.run(
        home,
        GenesisFiles.read(disk, home),
        damage -> found.add(String.valueOf(damage.getMessage())));
    return found;
  }

  private void assertDamage(String what) {
    assertThat(damages()).singleElement().asString().contains(what);
  }

  @Test
  void acceptsTheFilesLeftByACrash() throws IOException {
    assertThat(damages()).isEmpty();
    OwnMessage logged = vote(VoteType.PREVOTE, 5, Optional.empty());
    hasSigned(logged, vote(VoteType.PRECOMMIT, 5, Optional.empty()));
    logs(5, logged);
    assertThat(damages()).isEmpty();
  }

  @Test
  void countsTheMessagesThatACheckpointHasForgotten() throws IOException {
    OwnMessage last = vote(VoteType.PREVOTE, 5, Optional.empty());
    signState(ChainKind.ALPHA)
        .store(
            new SignRecord(
                ALPHA,
                new ValidatorId(KEY),
                last.position(),
                Optional.of(last),
                100,
                Optional.empty()));
    RecentRounds rounds = RecentRounds.of(DriverStage.ofFour().driver());
    FileConsensusLog log =
        FileConsensusLog.open(disk, home.consensusLog(PAIR.id(), ChainKind.ALPHA));
    log.startHeight(5);
    log.replace(List.of(new LogEntry.RoundCheckpoint(rounds, List.of(last), 98, List.of())));
    assertThat(damages()).isEmpty();
    log.replace(List.of(new LogEntry.RoundCheckpoint(rounds, List.of(last), 97, List.of())));
    log.close();
    assertDamage("98 of the 100");
  }

  @Test
  void reportsASigningStateOlderThanTheNewestCertificate() throws IOException {
    OwnMessage older =
        vote(VoteType.PRECOMMIT, 3, Optional.of(CHAINS.alphaBlocks.get(2).block().hash()));
    Files.delete(signState(ChainKind.ALPHA).path());
    createState(ChainKind.ALPHA, KEY);
    hasSigned(older);
    Files.delete(home.consensusLog(PAIR.id(), ChainKind.ALPHA));
    logs(3, older);
    assertDamage("block 4 holds a later or different signature");
  }

  @Test
  void reportsASigningStateOlderThanTheLog() throws IOException {
    OwnMessage newest = vote(VoteType.PREVOTE, 5, Optional.empty());
    logs(5, newest);
    assertDamage("holds a signature at " + newest.position());
  }

  @Test
  void reportsALogOfAnotherChain() throws IOException {
    ChainId delta = PAIR.id().chain(ChainKind.DELTA);
    hasSigned(vote(VoteType.PREVOTE, 5, Optional.empty()));
    logs(5, vote(delta, VoteType.PREVOTE, 5, Optional.empty()));
    assertDamage("did not sign for " + ALPHA);
  }

  @Test
  void reportsALogThatLacksMoreThanItsLastMessage() throws IOException {
    hasSigned(
        vote(VoteType.PREVOTE, 5, Optional.empty()), vote(VoteType.PRECOMMIT, 5, Optional.empty()));
    logs(5);
    assertDamage("0 of the 2 messages");
  }

  @Test
  void aLogThatIsGone() throws IOException {
    Files.delete(home.consensusLog(PAIR.id(), ChainKind.ALPHA));
    assertDamage("the consensus log is missing or empty");
  }

  @Test
  void reportsABlockStoreThatIsBehindConsensus() throws IOException {
    OwnMessage newest = vote(VoteType.PREVOTE, 6, Optional.empty());
    hasSigned(newest);
    logs(6, newest);
    assertDamage("ends at height 4, but consensus had already started height 6");
  }

  @Test
  void reportsAMissingAttestation() throws IOException {
    Files.delete(home.attestation(NetworkId.DEVNET.number(), 0, KEY));
    assertDamage("though this governor has attested");
  }

  @Test
  void aRemoteSignerMayAttestAfterTheChainsHaveOpened() throws IOException {
    Files.delete(home.attestation(NetworkId.DEVNET.number(), 0, KEY));

    Files.delete(signState(ChainKind.ALPHA).path());
    createState(ChainKind.ALPHA, KEY);
    assertThat(missesAttestation()).as("with a key file").isTrue();

    Files.delete(home.validatorKey());
    Files.writeString(
        PublicKeyFile.pathFor(home.validatorKey()), PublicKeyFile.format(List.of(KEY)));
    assertThat(missesAttestation()).as("with a signer").isFalse();
  }

  private boolean missesAttestation() {
    List<StoreDamage> found = new ArrayList<>();
    SigningCheck.runWithoutConsensusLogs(home, GenesisFiles.read(disk, home), found::add);
    return found.stream().anyMatch(damage -> damage.toString().contains("has attested"));
  }

  @Test
  void reportsAMissingSigningState() throws IOException {
    Files.delete(signState(ChainKind.DELTA).path());
    assertDamage("signing state is missing for " + PAIR.id().chain(ChainKind.DELTA));
  }

  @Test
  void reportsADamagedCertificate() throws IOException {
    Files.createDirectories(home.certificates());
    Files.write(home.certificates().resolve("any.certificate"), new byte[100]);
    assertDamage("any.certificate");
  }

  private OwnMessage prevoteOf(KeyPair key, long height) {
    Vote vote = new Vote(VoteType.PREVOTE, height, 0, Optional.empty(), key.publicKey());
    return new OwnMessage.OfVote(new SignedVote(vote, key.sign(vote.signingBytes(ALPHA))));
  }

  @Test
  void acceptsALogOfARotatedKeyButNotOfAnotherValidator() throws IOException {
    OwnMessage rotated = prevoteOf(Actors.pair(2), 5);
    hasSigned(rotated);
    logs(5, rotated);
    assertThat(damages()).isEmpty();

    logs(5, prevoteOf(Actors.pair(3), 5));
    assertDamage("did not sign for " + ALPHA);
  }

  @Test
  void ignoresTheSigningStateOfAKeyThatANewKeyHasReplaced() throws IOException {
    KeyPair next = Actors.pair(2);
    QuickKeys.write(home.validatorKey(), next, Passphrase.of("a passphrase"));
    OwnMessage vote = prevoteOf(next, 5);
    FileSignState.overwrite(
        disk, home, SignRecord.initial(ALPHA, new ValidatorId(next.publicKey())).withSigned(vote));
    createState(ChainKind.DELTA, next.publicKey());
    logs(5, vote);
    assertThat(damages()).isEmpty();
  }
}
