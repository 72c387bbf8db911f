package org.alphadelta.storage.signing;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.bootstrap.Generations;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.Faults;
import org.alphadelta.storage.genesis.CertificateStore;
import org.junit.jupiter.api.Test;

class SigningOriginTest {
  private static final ValidatorId OWN = new ValidatorId(Actors.pair(1).publicKey());
  private static final ChainId FIRST = alpha(NetworkId.TESTNET, 0, "first");

  private static final Position AT_NINE = new Position(9, 0, SigningStep.NONE);

  private final Disk disk = new FaultyDisk();
  private final SigningOrigin origin = new SigningOrigin(disk, Faults.HOME, OWN);

  private static ChainId alpha(NetworkId network, int generation, String name) {
    return new ChainId(
        network,
        generation,
        ChainKind.ALPHA,
        Hash.ofHex(Strings.padEnd(Bytes.utf8(name).hex(), 64, '0')));
  }

  @Test
  void aKeyFromElsewhereStartsNoChain() {
    assertThat(origin.tryInitializeState(FIRST)).isFalse();
    new SigningOrigin(disk, Faults.HOME, new ValidatorId(Actors.pair(2).publicKey()))
        .declareNeverSigned();
    assertThat(origin.tryInitializeState(FIRST)).isFalse();
    assertThat(disk.exists(Faults.HOME.signState(FIRST, OWN))).isFalse();
  }

  @Test
  void aNewKeyStartsEachChainOnce() throws IOException {
    origin.declareNeverSigned();
    assertThat(origin.tryInitializeState(FIRST)).isTrue();
    SignRecord used = SignRecord.initial(FIRST, OWN).covering(7);
    FileSignState.overwrite(disk, Faults.HOME, used);
    assertThat(origin.tryInitializeState(FIRST)).isTrue();
    assertThat(new FileSignState(disk, Faults.HOME, FIRST, OWN).load()).contains(used);

    disk.delete(Faults.HOME.signState(FIRST, OWN));
    assertThat(origin.tryInitializeState(FIRST)).isFalse();
  }

  @Test
  void aRecoveredKeyStartsOnlyLaterGenerations() {
    origin.applyRecovery(
        Recovery.beforeAnyUpgrade(Map.of(alpha(NetworkId.TESTNET, 1, "own"), AT_NINE)));

    assertThat(origin.tryInitializeState(FIRST)).isFalse();
    assertThat(origin.tryInitializeState(alpha(NetworkId.TESTNET, 1, "rival"))).isFalse();
    assertThat(origin.tryInitializeState(alpha(NetworkId.DEVNET, 5, "earlier"))).isFalse();
    assertThat(origin.tryInitializeState(alpha(NetworkId.TESTNET, 2, "next"))).isTrue();
    assertThat(origin.tryInitializeState(alpha(NetworkId.MAINNET, 0, "last"))).isTrue();
  }

  @Test
  void signingStaysDisabledOnAnEarlierUpgradeUntilItHasItsOwnRecovery() {
    UpgradeCertificate upgrade = Generations.ONE;
    ChainId target = UpgradeCertificates.successor(upgrade.terms()).chain(ChainKind.ALPHA);
    Map<ChainId, Position> source = Map.of(upgrade.source().chain(), AT_NINE);
    FileSignState.overwrite(disk, Faults.HOME, SignRecord.initial(target, OWN));

    origin.applyRecovery(new Recovery(source, upgrade.activation().timeMillis() + 1));
    assertThat(origin.tryInitializeState(target)).as("without a certificate").isFalse();
    assertThat(origin.tryInitializeState(target, () -> List.of(upgrade))).isFalse();

    origin.applyRecovery(new Recovery(Map.of(target, AT_NINE), Long.MAX_VALUE));
    assertThat(origin.tryInitializeState(target)).isTrue();
  }

  @Test
  void anUpgradeThatActivatesAfterARecoveryStartsFromNothing() {
    UpgradeCertificate upgrade = Generations.ONE;
    ChainId target = UpgradeCertificates.successor(upgrade.terms()).chain(ChainKind.ALPHA);
    origin.applyRecovery(
        new Recovery(Map.of(upgrade.source().chain(), AT_NINE), upgrade.activation().timeMillis()));
    assertThat(origin.tryInitializeState(target)).isFalse();

    new CertificateStore(disk, Faults.HOME).save(upgrade);
    assertThat(origin.tryInitializeState(target)).isTrue();
    assertThat(origin.tryInitializeState(target, List::of)).as("once it has started").isTrue();
  }

  @Test
  void anUpgradeThatOnlyThisValidatorHasSignedMayBeARepetition() {
    GenesisPair alone = Pairs.testnet(1);
    UpgradeCertificate upgrade =
        Pairs.certificate(alone, Pairs.successor(alone, 1, 1000), 40, List.of(1));
    origin.applyRecovery(
        new Recovery(Map.of(upgrade.source().chain(), AT_NINE), upgrade.activation().timeMillis()));

    assertThat(origin.canSignOn(UpgradeCertificates.successor(upgrade.terms()), List.of(upgrade)))
        .isFalse();
  }

  @Test
  void recoveryDisablesSigningOnEarlierChainsAndLowersNothing() throws IOException {
    ChainId next = alpha(NetworkId.TESTNET, 1, "next");
    SignRecord ahead = SignRecord.initial(next, OWN).covering(20);
    FileSignState.overwrite(disk, Faults.HOME, ahead);
    FileSignState.overwrite(
        disk, Faults.HOME, SignRecord.initial(FIRST, OWN).withLastSignableHeight(5));

    origin.applyRecovery(Recovery.beforeAnyUpgrade(Map.of(next, AT_NINE)));

    assertThat(new FileSignState(disk, Faults.HOME, next, OWN).load()).contains(ahead);
    assertThat(new FileSignState(disk, Faults.HOME, FIRST, OWN).load())
        .contains(
            SignRecord.initial(FIRST, OWN).withLastSignableHeight(5).covering(Long.MAX_VALUE - 1));
  }
}
