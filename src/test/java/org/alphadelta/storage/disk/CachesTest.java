package org.alphadelta.storage.disk;

import static org.alphadelta.node.runtime.Pairs.attestation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.signing.AttestationSlot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachesTest {
  private static final GenesisPair PAIR = pair(1);
  private static final CachedGenesis CACHED =
      new CachedGenesis(PAIR, List.of(attestation(PAIR, 1), attestation(PAIR, 2)));

  private final FaultyDisk disk = new FaultyDisk();

  @Test
  void genesisCacheGivesBackWhatWasCached(@TempDir Path home) {
    HomeLayout layout = new HomeLayout(home);
    GenesisCache cache = new GenesisCache(new FileDisk(), layout, CachesTest::check);
    assertThat(cache.readOrQuarantine()).isEqualTo(new GenesisCache.Absent());
    cache.write(CACHED);
    assertThat(cache.readOrQuarantine()).isEqualTo(new GenesisCache.Valid(CACHED));
    cache.write(new CachedGenesis(PAIR, List.of()));
    assertThat(cache.readOrQuarantine())
        .isEqualTo(new GenesisCache.Valid(new CachedGenesis(PAIR, List.of())));
  }

  @Test
  void genesisCacheMovesAsideAFileWithAnyOneBitChanged() {
    FaultyDisk written = new FaultyDisk();
    cache(written).write(CACHED);
    Path file = Faults.HOME.genesisCache();
    int size = (int) written.open(file).size();
    for (int bit = 0; bit < size * 8; bit++) {
      FaultyDisk disk = written.copy();
      disk.flipBit(file, bit / 8, bit % 8);
      GenesisCache.Reading reading = cache(disk).readOrQuarantine();
      assertThat(reading).as("bit " + bit).isInstanceOf(GenesisCache.Damaged.class);
      Path aside = ((GenesisCache.Damaged) reading).quarantined();
      assertThat(aside).isEqualTo(Faults.HOME.quarantine().resolve("genesis.cache.1"));
      assertThat(disk.exists(aside)).isTrue();
      assertThat(cache(disk).readOrQuarantine()).isEqualTo(new GenesisCache.Absent());
    }
  }

  @Test
  void genesisCacheQuarantinesAGenesisThatFailsItsCheck() {
    SignedAttestation forged = Pairs.forged(PAIR, 1);
    for (int i = 1; i <= 3; i++) {
      cache(disk).write(new CachedGenesis(PAIR, List.of(forged)));
      GenesisCache.Reading reading = cache(disk).readOrQuarantine();
      assertThat(reading).isInstanceOf(GenesisCache.Damaged.class);
      assertThat(((GenesisCache.Damaged) reading).reason()).contains("bad-signature");
      assertThat(disk.list(Faults.HOME.quarantine())).hasSize(i);
    }
  }

  @Test
  void genesisCacheIsOldOrNewAtEachCrashPoint() throws IOException {
    CachedGenesis old = new CachedGenesis(PAIR, List.of());
    Faults.everywhere(
        disk -> cache(disk).write(old),
        disk -> cache(disk).write(CACHED),
        (how, disk) ->
            assertThat(cache(disk).readOrQuarantine())
                .as(how)
                .isIn(new GenesisCache.Valid(old), new GenesisCache.Valid(CACHED)));
  }

  @Test
  void parametersAreFoundByTheirContentIdAndCheckedOnEveryRead() {
    ParameterStore store = new ParameterStore(disk, Faults.HOME);
    Bytes content = PAIR.alpha().parameters().canonical();
    Cid cid = store.write(content);
    assertThat(cid).isEqualTo(PAIR.alpha().parameters().cid());
    assertThat(store.write(content)).isEqualTo(cid);
    assertThat(store.read(cid)).isEqualTo(new ParameterStore.Found(content));
    assertThat(store.list()).containsExactly(cid);
    assertThat(store.read(Cid.ofContent(Bytes.utf8("other"))))
        .isEqualTo(new ParameterStore.Absent());
    disk.flipBit(Faults.HOME.parameters(cid), 5, 3);
    ParameterStore.Reading damaged = store.read(cid);
    assertThat(damaged).isInstanceOf(ParameterStore.Damaged.class);
    assertThat(((ParameterStore.Damaged) damaged).reason()).contains("expected " + cid);
    assertThat(store.read(cid)).isEqualTo(new ParameterStore.Absent());
    assertThat(store.list()).isEmpty();
    store.write(content);
    assertThat(store.read(cid)).isEqualTo(new ParameterStore.Found(content));
  }

  @Test
  void parametersAreWholeOrAbsentAtEachCrashPoint() throws IOException {
    Bytes content = PAIR.alpha().parameters().canonical();
    Cid cid = Cid.ofContent(content);
    Faults.everywhere(
        disk -> {},
        disk -> new ParameterStore(disk, Faults.HOME).write(content),
        (how, disk) -> {
          ParameterStore store = new ParameterStore(disk, Faults.HOME);
          assertThat(store.read(cid))
              .as(how)
              .isIn(new ParameterStore.Absent(), new ParameterStore.Found(content));
          assertThat(store.list().size()).as(how).isLessThanOrEqualTo(1);
        });
  }

  @Test
  void aKeyAttestsOnePairPerNetworkAndGeneration() {
    SignedAttestation first = attestation(PAIR, 1);
    SignedAttestation other = attestation(pair(1_000), 1);
    assertThat(slot(disk).read()).isEmpty();
    assertThat(slot(disk).saveIfAbsent(first)).isEqualTo(new AttestationSlot.Recorded(first));
    assertThat(slot(disk).saveIfAbsent(first)).isEqualTo(new AttestationSlot.Recorded(first));
    assertThat(slot(disk).saveIfAbsent(other)).isEqualTo(new AttestationSlot.Refused(first));
    assertThat(slot(disk).read()).contains(first);
    assertThat(new AttestationSlot(disk, Faults.HOME, NetworkId.TESTNET, 1, Actors.v(1)).read())
        .isEmpty();
  }

  @Test
  void anAttestationIsNeverForgottenOnceItMayBeReleased() throws IOException {
    SignedAttestation first = attestation(PAIR, 1);
    boolean[] released = new boolean[1];
    Faults.everywhere(
        disk -> {},
        disk -> {
          released[0] = false;
          slot(disk).saveIfAbsent(first);
          released[0] = true;
        },
        (how, disk) -> {
          Optional<SignedAttestation> found = slot(disk).read();
          assertThat(found.isEmpty() || found.get().equals(first)).as(how).isTrue();
          assertThat(released[0] && found.isEmpty()).as(how).isFalse();
        });
  }

  @Test
  void aDamagedAttestationSlotStops() {
    slot(disk).saveIfAbsent(attestation(PAIR, 1));
    Path file = Faults.HOME.attestation(1, 0, Actors.v(1));
    disk.flipBit(file, 100, 0);
    assertThatThrownBy(() -> slot(disk).read())
        .isInstanceOf(StoreDamage.class)
        .hasMessageContaining(file.toString());
  }

  @Test
  void certificatesAreKeptForEverAndContradictionsBothKept() {
    CertificateStore store = new CertificateStore(disk, Faults.HOME);
    Samples samples = new Samples(5);
    UpgradeCertificate one = samples.of(UpgradeCertificate.class);
    UpgradeCertificate unrelated = samples.of(UpgradeCertificate.class);
    UpgradeCertificate contradiction = Records.with(one, "activation", unrelated.activation());
    store.save(one);
    store.save(one);
    store.save(unrelated);
    assertThat(store.readAll()).containsOnlyOnce(one).doesNotContain(contradiction);
    store.save(contradiction);
    assertThat(store.readAll()).contains(one, contradiction);
    assertThat(store.readAll()).hasSize(3);
    String name = disk.list(Faults.HOME.certificates()).get(0);
    disk.flipBit(Faults.HOME.certificates().resolve(name), 50, 1);
    assertThatThrownBy(store::readAll).isInstanceOf(StoreDamage.class);
  }

  @Test
  void chainDirectoryIsMadeRepeatablyAndKeepsItsGenesis() throws IOException {
    boolean[] said = new boolean[1];
    Faults.everywhere(
        disk -> {},
        disk -> {
          said[0] = false;
          new ChainDirectory(disk, Faults.HOME, PAIR.id()).createIfAbsent(PAIR);
          said[0] = true;
        },
        (how, disk) -> {
          ChainDirectory directory = new ChainDirectory(disk, Faults.HOME, PAIR.id());
          assertThat(said[0] && !directory.exists()).as(how).isFalse();
          directory.createIfAbsent(PAIR);
          assertThat(directory.readGenesis()).as(how).contains(PAIR);
          assertThat(disk.exists(Faults.HOME.chain(PAIR.id(), ChainKind.DELTA))).as(how).isTrue();
        });
    assertThatThrownBy(
            () ->
                new ChainDirectory(new FaultyDisk(), Faults.HOME, PAIR.id())
                    .createIfAbsent(pair(1_000)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static GenesisCache cache(FaultyDisk disk) {
    return new GenesisCache(disk, Faults.HOME, CachesTest::check);
  }

  private static AttestationSlot slot(FaultyDisk disk) {
    return new AttestationSlot(disk, Faults.HOME, NetworkId.TESTNET, 0, Actors.v(1));
  }

  private static Optional<Rejection> check(CachedGenesis genesis) {
    boolean signed = genesis.attestations().stream().allMatch(a -> a.verify(Ed25519.verifier()));
    return signed
        ? GenesisGenerator.check(genesis.pair())
        : Optional.of(Rejection.of("bad-signature", "one", "none"));
  }

  private static GenesisPair pair(long balance) {
    return Pairs.pair(0, Actors.committee(3, 1), balance, Optional.empty());
  }
}
