package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.JoinerProcess;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Rotations;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A founder's key sends valid attestations of false things to real nodes. */
@NotInMainnetBuild
@Simulated
class FalseAttestationIT {

  @TempDir private Path directory;

  @Test
  void aFalseDeltaHashOfOneGovernorDoesNotStopAnUpgrade() throws Exception {
    try (LiveNetwork network =
        LiveNetwork.found(directory.resolve("homes"), 4, ChainTiming.ON_DEMAND)) {
      // A certificate takes the lowest keys.
      LiveMember byzantine =
          network.members().stream().min(Comparator.comparing(LiveMember::key)).orElseThrow();

      List<LiveMember> honest =
          network.members().stream().filter(one -> !one.equals(byzantine)).toList();
      honest.forEach(network::start);
      WithholdingNode.start(network, byzantine);
      SignedAttestation lie =
          Pairs.attestation(
              Pairs.withFalseDelta(network.genesis(), "false"), byzantine.validatorKeys());
      for (LiveMember member : honest) {
        ProposedUpgrade.await("the true attestations", () -> attested(member) == 3);
        send(network, member, lie);
      }

      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network,
              network.pair(),
              ChainTiming.ON_DEMAND,
              honest,
              ChainTiming.running(100).options(NetworkId.DEVNET));
      upgrade.approve(honest);
      assertThat(honest).allMatch(member -> attested(member) == 3);
      upgrade.activate();
      ProposedUpgrade.await("the upgrade", () -> honest.stream().allMatch(LiveMember::hasUpgraded));

      // The lie did arrive: together with the truth, it is evidence.
      send(
          network,
          honest.getFirst(),
          Pairs.attestation(network.genesis(), byzantine.validatorKeys()));
      awaitEvidence(honest.getFirst(), lie);
    }
  }

  @Test
  void theOldKeyOfASoleFounderLocksOutNeitherAJoinerNorAWallet() throws Exception {
    try (LiveNetwork network = LiveNetwork.found(directory, 1, 100)) {
      LiveMember founder = network.members().getFirst();
      KeyPair old = founder.validatorKeys();
      network.start(founder);
      ProposedUpgrade.await("blocks", () -> founder.height(ChainKind.DELTA) > 0);
      String next = Rotations.writeNextKey(founder.home());
      ProposedUpgrade.adn(
          "validator", "rotate-key", "--home", founder.home(), "--yes", "--saved", next);
      ProposedUpgrade.await("the rotation", () -> founder.has("validators", "delta-followed"));
      GenesisPairId other =
          Records.with(network.pair(), "alpha", Sha256.plain(Bytes.utf8("false")));
      SignedAttestation lie = Pairs.attestation(other, old);
      send(network, founder, lie);
      awaitEvidence(founder, lie);

      String node = "http://127.0.0.1:" + founder.restPort();
      Path recent = directory.resolve("recent.json");
      ProposedUpgrade.adn(
          "genesis",
          "pin",
          recent,
          "--node",
          node,
          "--pins",
          directory.resolve("genesis/pins.json"));
      ProposedUpgrade.adn("account", "show", founder.address(), "--node", node, "--pins", recent);
      joinsOnlyWithTheGenesisHashes(network, recent, lie);
    }
  }

  @Test
  void aMissingAttestationForbidsAYesAndIsNamedIfItIsLostAfterTheVote() throws Exception {

    try (LiveNetwork network =
        LiveNetwork.found(directory.resolve("homes"), 1, ChainTiming.ON_DEMAND)) {
      LiveMember founder = network.members().getFirst();

      WithholdingNode.start(network, founder);
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, ChainTiming.ON_DEMAND);
      awaitNamed(founder, ConditionCode.PREFLIGHT_FAILED);
      assertThatThrownBy(() -> upgrade.vote(founder, "yes"))
          .hasMessageContaining("founders " + founder.address());

      network.kill(founder);
      network.start(founder);
      ProposedUpgrade.await(
          "the attestation", () -> attested(founder) == 1 && founder.height(ChainKind.ALPHA) > 0);
      upgrade.approve(network.members());
      network.kill(founder);
      WithholdingNode.start(network, founder);
      upgrade.activate();
      awaitNamed(founder, ConditionCode.UPGRADE_STALLED);
    }
  }

  private static void awaitNamed(LiveMember founder, ConditionCode code) {
    ProposedUpgrade.await(
        code.label(),
        () ->
            founder.status().stream()
                .flatMap(status -> status.conditions().stream())
                .anyMatch(
                    one ->
                        one.code().equals(code.label())
                            && one.toString().contains("founders " + founder.address())));
  }

  private void joinsOnlyWithTheGenesisHashes(
      LiveNetwork network, Path recent, SignedAttestation lie) throws IOException {
    ListenAddress peer = new ListenAddress("127.0.0.1", network.members().getFirst().p2pPort());
    try (JoinerProcess joiner =
        new JoinerProcess(directory, Pairs.pins(network.genesis()), List.of(peer))) {
      joiner.start();
      ProposedUpgrade.await(
          "a condition that names the second genesis",
          () ->
              joiner
                  .ask("/v1/node/status")
                  .map(status -> status.path("conditions").toString())
                  .filter(
                      all ->
                          all.contains(lie.attestation().pair().alpha().brief())
                              && all.contains("pin file"))
                  .isPresent());
      joiner.kill();
      Files.write(new HomeLayout(joiner.home()).pins(), Files.readAllBytes(recent));
      joiner.start();
      ProposedUpgrade.await(
          "blocks at the joiner", () -> joiner.ask("/network/delta/block/1").isPresent());
    }
  }

  private static long attested(LiveMember member) {
    return member.ask("/network/governors").map(all -> all.path("attested").asLong()).orElse(0L);
  }

  private static void awaitEvidence(LiveMember witness, SignedAttestation lie) {
    ProposedUpgrade.await(
        "evidence",
        () ->
            witness
                .ask("/v1/evidence")
                .filter(all -> all.toString().contains(lie.canonical().hex()))
                .isPresent());
  }

  /** Returns when the node has answered a later request, and so has read the attestation. */
  private static void send(LiveNetwork network, LiveMember to, SignedAttestation attestation)
      throws IOException {

    GenesisPairId pair = network.pair();
    try (WireClient line =
        WireClient.dial(
            to.p2pPort(), pair, KeyPair.generate(new SecureRandom()), Optional.empty())) {
      line.send(new GenesisMessage.Attestations(List.of(attestation)));
      line.send(new GenesisMessage.ParametersRequest(Cid.ofContent(Bytes.EMPTY)));
      while (!(line.next() instanceof GenesisMessage.ParametersResponse)) {
        // Skips the node's own requests.
      }
    }
  }
}
