package org.alphadelta.storage.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.disk.Faults;
import org.junit.jupiter.api.Test;

class AttestationFileTest {
  private static final GenesisPairId PAIR =
      new GenesisPairId(
          NetworkId.TESTNET, 0, Sha256.plain(Bytes.utf8("alpha")), Sha256.plain(Bytes.utf8("d")));

  /** The attestations of the largest committee . */
  private static final List<SignedAttestation> ALL =
      IntStream.range(0, Committee.MAX_MEMBERS).mapToObj(AttestationFileTest::attestation).toList();

  private final FaultyDisk disk = new FaultyDisk();
  private final AttestationFile file = new AttestationFile(disk, Faults.HOME, PAIR);

  private static SignedAttestation attestation(int governor) {

    PublicKey key = new PublicKey(Sha256.plain(Bytes.utf8("governor " + governor)).bytes());
    return new SignedAttestation(
        new Attestation(PAIR, key), Signature.of(new byte[Signature.LENGTH]));
  }

  @Test
  void holdsTheAttestationsOfTheLargestCommittee() {
    assertThat(file.read()).isEmpty();
    file.replace(ALL);
    assertThat(file.read()).isEqualTo(ALL);
  }

  @Test
  void damageOnlyLosesAttestationsThatPeersCanResend() {
    file.replace(ALL.subList(0, 5));
    disk.flipBit(Faults.HOME.attestations(PAIR), 0, 7);
    assertThat(file.read()).isEmpty();
  }
}
