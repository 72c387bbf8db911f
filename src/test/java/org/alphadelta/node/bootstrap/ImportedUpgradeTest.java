package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node has imported the genesis of validators 1 to 5. The source has eight more validators. */
class ImportedUpgradeTest {
  private static final GenesisPair SOURCE = Pairs.testnet(Actors.committee(4, 9), 1000);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 5, 1);
  private static final UpgradeCertificate REAL =
      Pairs.certificate(SOURCE, TARGET, 32, List.of(1, 2, 3, 4));

  @TempDir private Path home;
  private final TestInbox<GenesisFetcher.Command> reports = TestInbox.create();
  private ImportedUpgrade search;

  @BeforeEach
  void importGenesis() {
    search = importing(TARGET);
  }

  private ImportedUpgrade importing(GenesisPair pair) {
    return new ImportedUpgrade(Pairs.observer(home, pair), pair, reports.getRef());
  }

  private static UpgradeCertificate signedBy(int first, int last) {
    List<PublicKey> signers = IntStream.rangeClosed(first, last).mapToObj(Actors::v).toList();
    Header block = REAL.activation();
    return Records.with(
        REAL, "commit", TestChains.commit(block.chain(), block.height(), 0, block.hash(), signers));
  }

  private Optional<String> offer(int validator, UpgradeCertificate certificate) {
    return search
        .onCertificates(
            FakePeer.ofMember(TestInbox.<Peer.Command>create().getRef(), validator, TARGET),
            List.of(certificate))
        .map(Rejection::code);
  }

  private boolean isProven() {
    return reports.getAllReceived().contains(new GenesisFetcher.Upgraded(Optional.empty()));
  }

  @Test
  void aCertificateOfOtherKeysNeedsTheOffersOfAThirdOfTheNewCommittee() {
    UpgradeCertificate foreign = signedBy(5, 13);
    for (int validator : List.of(9, 10, 1, 1)) {
      assertThat(offer(validator, foreign)).hasValue("certificate-unsupported");
    }
    search.tick(Set.of());
    assertThat(((GenesisFetcher.Upgraded) reports.receiveMessage()).lacks().orElseThrow())
        .contains(address(2))
        .doesNotContain(address(1));
    assertThat(offer(2, foreign)).isEmpty();
    assertThat(isProven()).isTrue();
    assertThat(search.vouchedCertificate()).hasValue(foreign);
  }

  private static String address(int validator) {
    return new Address(NetworkId.TESTNET, Actors.v(validator)).toString();
  }

  @Test
  void signaturesOfTheNewCommitteeProveNothing() {
    assertThat(offer(9, signedBy(1, 12))).hasValue("certificate-unsupported");
    assertThat(isProven()).isFalse();
    assertThat(search.vouchedCertificate()).isEmpty();
  }

  @Test
  void refusesAnInvalidCertificate() {
    UpgradeCertificate few = signedBy(1, 5);
    var verdict =
        (UpgradeVerdict.Refused)
            UpgradeCertificates.verify(few, Pairs.pins(SOURCE), TestChains.VERIFIER);
    offer(2, few);
    assertThat(offer(1, few)).hasValue(verdict.rejection().code());
    assertThat(isProven()).isFalse();
  }

  @Test
  void theCertificateOfAnotherProposalProvesNothing() {
    search = importing(Pairs.successor(SOURCE, 5, 2));
    offer(1, REAL);
    offer(2, REAL);
    assertThat(isProven()).isFalse();
  }
}
