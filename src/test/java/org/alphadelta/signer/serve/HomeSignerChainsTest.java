package org.alphadelta.signer.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.bootstrap.Generations;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningOrigin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeSignerChainsTest {
  private static final ValidatorId OWN = new ValidatorId(Actors.pair(1).publicKey());
  private static final ChainId FIRST = alpha(NetworkId.TESTNET, 0, "first");

  private static final Position AT_NINE = new Position(9, 0, SigningStep.NONE);

  private static final GenesisPairId TARGET =
      UpgradeCertificates.successor(Generations.ONE.terms());

  private final Disk disk = new FileDisk();
  @TempDir private Path root;
  private List<PublicKey> keys = List.of(OWN.firstKey());

  private HomeLayout home() {
    return new HomeLayout(root);
  }

  private HomeSigning state() {
    return new HomeSigning(disk, home(), keys);
  }

  @BeforeEach
  void writeFormat() {
    new FormatFile(home()).writeIfAbsent(disk);
  }

  private static GenesisPairId pairOf(ChainId alpha) {
    return new GenesisPairId(
        alpha.network(),
        alpha.generation(),
        alpha.genesis(),
        Sha256.plain(alpha.genesis().bytes()));
  }

  private boolean starts(ChainId alpha) {
    return starts(alpha.equals(TARGET.chain(ChainKind.ALPHA)) ? TARGET : pairOf(alpha), false);
  }

  private boolean starts(GenesisPairId pair, boolean hasRun) {
    try (HomeSigner signer = new HomeSigner(state())) {
      return signer.tryCreate(pair, hasRun);
    }
  }

  private boolean startsWith(UpgradeCertificate upgrade) {
    new CertificateStore(disk, home()).save(upgrade);
    return starts(UpgradeCertificates.successor(upgrade.terms()), false);
  }

  private void recover(Recovery recovery) {
    try (StateStore store = state().open()) {
      StateMaintenance.recover(store, recovery, List.of());
    }
  }

  private Optional<DisabledReason> disabledReason(ChainId chain) {
    try (StateStore store = state().open()) {
      return store.readChain(chain).orElseThrow().record().disabledReason();
    }
  }

  @Test
  void chainsShowALostSigningState() {
    new SigningOrigin(disk, home(), OWN).declareNeverSigned();
    assertThat(starts(pairOf(FIRST), true)).isFalse();
  }

  private static ChainId alpha(NetworkId network, int generation, String name) {
    return new ChainId(
        network,
        generation,
        ChainKind.ALPHA,
        Hash.ofHex(Strings.padEnd(Bytes.utf8(name).hex(), 64, '0')));
  }

  @Test
  void aKeyFromElsewhereStartsNoChain() {
    assertThat(starts(FIRST)).isFalse();
    new SigningOrigin(disk, home(), new ValidatorId(Actors.pair(2).publicKey()))
        .declareNeverSigned();
    assertThat(starts(FIRST)).isFalse();
    assertThat(disk.exists(home().signState(FIRST, OWN))).isFalse();
  }

  @Test
  void aNewKeyStartsEachChainOnce() throws IOException {
    new SigningOrigin(disk, home(), OWN).declareNeverSigned();
    assertThat(starts(FIRST)).isTrue();
    SignRecord used = SignRecord.initial(FIRST, OWN).covering(7);
    FileSignState.overwrite(disk, home(), used);
    assertThat(starts(FIRST)).isTrue();
    assertThat(new FileSignState(disk, home(), FIRST, OWN).load()).contains(used);

    disk.delete(home().signState(FIRST, OWN));
    assertThat(starts(FIRST)).isFalse();
  }

  @Test
  void aRecoveredKeyStartsOnlyLaterGenerations() {
    recover(Recovery.beforeAnyUpgrade(Map.of(alpha(NetworkId.TESTNET, 1, "own"), AT_NINE)));

    assertThat(starts(alpha(NetworkId.TESTNET, 1, "rival"))).isFalse();
    for (ChainId earlier : List.of(FIRST, alpha(NetworkId.DEVNET, 5, "earlier"))) {
      assertThat(starts(earlier)).as("its node may pass through").isTrue();
      assertThat(disabledReason(earlier)).contains(DisabledReason.RECOVERED_LATER);
    }
    assertThat(starts(alpha(NetworkId.TESTNET, 2, "next"))).isTrue();
    assertThat(starts(alpha(NetworkId.MAINNET, 0, "last"))).isTrue();
  }

  @Test
  void signingStaysDisabledOnAnEarlierUpgradeUntilItHasItsOwnRecovery() {
    UpgradeCertificate upgrade = Generations.ONE;
    ChainId target = UpgradeCertificates.successor(upgrade.terms()).chain(ChainKind.ALPHA);
    Map<ChainId, Position> source = Map.of(upgrade.source().chain(), AT_NINE);
    FileSignState.overwrite(disk, home(), SignRecord.initial(target, OWN));

    recover(new Recovery(source, upgrade.activation().timeMillis() + 1));
    assertThat(starts(target)).as("without a certificate").isFalse();
    assertThat(startsWith(upgrade)).isFalse();

    recover(
        new Recovery(
            Map.of(target, AT_NINE, TARGET.chain(ChainKind.DELTA), AT_NINE), Long.MAX_VALUE));
    assertThat(starts(target)).isTrue();
  }

  @Test
  void anUpgradeThatActivatesAfterARecoveryStartsFromNothing() {
    UpgradeCertificate upgrade = Generations.ONE;
    ChainId target = UpgradeCertificates.successor(upgrade.terms()).chain(ChainKind.ALPHA);
    recover(
        new Recovery(Map.of(upgrade.source().chain(), AT_NINE), upgrade.activation().timeMillis()));
    assertThat(starts(target)).isFalse();

    new CertificateStore(disk, home()).save(upgrade);
    assertThat(starts(target)).isTrue();
    assertThat(starts(target)).as("once it has started").isTrue();
  }

  @ParameterizedTest(
      name = "signed by key 1, recovered with key {0}, then given key {1}: starts {2}")
  @CsvSource({"1, 3, false", "2, 1, false", "2, 3, true"})
  void anUpgradeThatOnlyThisValidatorHasSignedMayBeARepetition(
      int first, int added, boolean starts) {
    keys = List.of(Actors.v(first));
    GenesisPair alone = Pairs.testnet(1);
    UpgradeCertificate upgrade =
        Pairs.certificate(alone, Pairs.successor(alone, 1, 1000), 40, List.of(1));
    recover(
        new Recovery(Map.of(upgrade.source().chain(), AT_NINE), upgrade.activation().timeMillis()));
    keys = List.of(Actors.v(first), Actors.v(added));

    assertThat(startsWith(upgrade)).isEqualTo(starts);
  }

  @Test
  void recoveryDisablesSigningOnEarlierChainsAndLowersNothing() throws IOException {
    ChainId next = alpha(NetworkId.TESTNET, 1, "next");
    SignRecord ahead = SignRecord.initial(next, OWN).covering(20);
    FileSignState.overwrite(disk, home(), ahead);
    FileSignState.overwrite(disk, home(), SignRecord.initial(FIRST, OWN).withLastSignableHeight(5));

    recover(Recovery.beforeAnyUpgrade(Map.of(next, AT_NINE)));

    assertThat(new FileSignState(disk, home(), next, OWN).load()).contains(ahead);
    assertThat(new FileSignState(disk, home(), FIRST, OWN).load())
        .contains(
            SignRecord.initial(FIRST, OWN).withLastSignableHeight(5).covering(Long.MAX_VALUE - 1));
  }
}
