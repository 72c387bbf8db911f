package org.alphadelta.chaos.attack;

import static org.alphadelta.chaos.behavior.FakeHost.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoiningAttacksTest {
  private static final List<SignedAttestation> TRUE = Pairs.attestations(GENESIS, 1, 4);
  private static final GenesisMessage.Attestations ATTESTATIONS = Pairs.offer(GENESIS, TRUE);

  private static FakeHost host(String does) {
    return new FakeHost(
        "v4", "joiners = [j1, j2], byzantine.v4 = [{ does = " + does + " }]", Attacks.behaviors());
  }

  private static GenesisMessage.ParametersResponse file(GenesisHeader header) {
    return Pairs.file(GENESIS, new GenesisMessage.ParametersRequest(new Cid(header.parameters())));
  }

  private static Bytes fileTo(String peer, FakeHost host, GenesisHeader header) {
    host.says(peer, file(header));
    return host.takeSent(GenesisMessage.ParametersResponse.class).getFirst().content();
  }

  private static List<SignedAttestation> attestedTo(String peer, FakeHost host) {
    host.says(peer, ATTESTATIONS);
    return host.takeSent(GenesisMessage.Attestations.class).getFirst().attestations();
  }

  /** Returns the headers that a peer is sent, with the files that it gets if it asks for them. */
  private static GenesisPair servedTo(String peer, FakeHost host) {
    host.says(peer, ATTESTATIONS);
    List<Genesis> both =
        host.takeSent(GenesisMessage.Attestations.class).getFirst().headers().stream()
            .map(
                header ->
                    new Genesis(
                        header,
                        GenesisParameters.CODEC.decode(fileTo(peer, host, header)).orThrow()))
            .toList();
    return new GenesisPair(both.getFirst(), both.getLast());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "forged-genesis",
        "split-genesis",
        "huge-genesis",
        "lying-governors",
        "rogue-delta",
        "slow-genesis",
        "withheld-genesis"
      })
  void aValidatorGetsTheTruthAndNothingFires(String does) {
    FakeHost host = host(does);
    assertThat(attestedTo("v1", host)).isEqualTo(TRUE);
    assertThat(servedTo("v1", host)).isEqualTo(GENESIS);
    assertThat(host.fired).isEmpty();
  }

  @Test
  void forgedGenesisHidesOtherParametersBehindTheTrueHeaders() {
    FakeHost host = host("forged-genesis");
    assertThat(attestedTo("j1", host)).isEqualTo(TRUE);
    assertThat(host.fired).isEmpty();
    GenesisPair served = servedTo("j1", host);
    assertThat(served.id()).isEqualTo(GENESIS.id());
    assertThat(List.of(served.alpha(), served.delta())).noneMatch(Genesis::parametersMatchHeader);
    assertThat(host.fired).hasSize(2);
  }

  @Test
  void splitGenesisAttestsAndServesAnotherGenesisToEachJoiner() {
    FakeHost host = host("split-genesis");
    Set<GenesisPair> shown = new HashSet<>(Set.of(GENESIS));
    for (String joiner : List.of("j1", "j2")) {
      List<SignedAttestation> attested = attestedTo(joiner, host);
      GenesisPair served = servedTo(joiner, host);
      assertThat(attested).containsExactly(Pairs.attestation(served, 4));
      assertThat(GenesisGenerator.check(served, Pairs.pins(GENESIS))).isEmpty();
      assertThat(shown.add(served)).isTrue();
    }
  }

  @Test
  void hugeGenesisServesTheLargestFiles() {
    assertThat(fileTo("j1", host("huge-genesis"), GENESIS.alpha().header()).length())
        .isEqualTo(GenesisParameters.MAX_FILE_BYTES);
  }

  @Test
  void lyingGovernorsWouldConvinceAJoinerThatVerifiesNothing() {
    List<SignedAttestation> lies = attestedTo("j1", host("lying-governors"));
    AttestationTally empty = AttestationTally.of(Pairs.pins(GENESIS));
    assertThat(empty.withAllValid(lies, (key, message, signature) -> true).result())
        .isInstanceOfSatisfying(
            AttestationTally.Result.Agreed.class,
            agreed -> assertThat(agreed.pair()).isNotEqualTo(GENESIS.id()));
    assertThat(empty.withAllValid(lies, TestChains.VERIFIER).validAttestations()).hasSize(1);
  }

  @Test
  void rogueDeltaKeepsTheTrueAlpha() {
    GenesisPair served = servedTo("j1", host("rogue-delta"));
    assertThat(served.alpha()).isEqualTo(GENESIS.alpha());
    assertThat(served.delta().header().anchor().orElseThrow().hash())
        .isNotEqualTo(GENESIS.alpha().hash());
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow-genesis", "withheld-genesis"})
  void aStallerSendsTheAttestationsAtOnceAndTheFileLateOrNever(String does) {
    FakeHost host = host(does);
    assertThat(attestedTo("j1", host)).isEqualTo(TRUE);
    host.says("j1", file(GENESIS.alpha().header()));
    host.waits(9_999);
    assertThat(host.wire).isEmpty();
    host.waits(1);
    assertThat(host.wire).hasSize(does.equals("slow-genesis") ? 1 : 0);
  }

  @Test
  void onlyItsSignaturesGiveAForgedSnapshotAway() {
    FakeHost host = host("forged-snapshot");
    host.hears("j1", new StateMessage.SnapshotRequest(GENESIS.id()));
    host.says("j1", new StateMessage.SnapshotResponse(Bytes.EMPTY));
    PairSnapshot offered =
        PairSnapshot.CODEC
            .decode(host.takeSent(StateMessage.SnapshotResponse.class).getFirst().content())
            .orThrow();
    assertThat(check(offered, (key, message, signature) -> true)).isEmpty();
    assertThat(check(offered, TestChains.VERIFIER).orElseThrow().sentence()).contains("signature");
  }

  @Test
  void doubleAttestationJudgesEachPeerByWhetherItKeepsTheEvidence() {
    FakeHost host = host("double-attestation");
    host.waits(0);
    GenesisMessage.Attestations both = host.takeSent(GenesisMessage.Attestations.class).getFirst();
    assertThat(
            new DoubleAttestation(both.attestations().getFirst(), both.attestations().getLast())
                .verify(TestChains.VERIFIER))
        .isTrue();
    host.hears("v1", both);
    for (int answers = 0; answers < 31; answers++) {
      host.hears("v2", ATTESTATIONS);
    }
    host.hears("v3", ATTESTATIONS);
    assertThat(host.defences)
        .extracting(seen -> seen.node() + " " + seen.held())
        .containsExactly("v1 true", "v2 false");
  }

  private static Optional<Rejection> check(PairSnapshot snapshot, SignatureVerifier verifier) {
    return snapshot.check(
        new ChainTrust(GENESIS.id().chain(ChainKind.ALPHA), GENESIS.committee(), verifier),
        new ChainTrust(GENESIS.id().chain(ChainKind.DELTA), GENESIS.committee(), verifier));
  }
}
