package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.AttestationSlot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * All four validators vote for chains that inherit their accounts, so nobody stays. Five nodes that
 * were not there at the activation height must then arrive at the same balances.
 *
 * <p>The new committee has two punctual validators, a late one and a new member, and needs three of
 * them. The fourth voter only follows the new chains. It keeps its blocks, which the punctual
 * validators prune.
 */
@NotInMainnetBuild
@Simulated
class InheritingJoinersIT {
  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;
  private static final int KEPT = 10;

  /** Short timeouts, because an absent validator is the proposer of every fourth block. */
  private static final Map<String, String> KEEPS_BLOCKS =
      Map.of(
          "ADN_CONSENSUS_PROPOSE_TIMEOUT", "100ms",
          "ADN_CONSENSUS_PRECOMMIT_TIMEOUT", "10ms",
          "ADN_STATE_SNAPSHOT_HEIGHTS", "5");

  private static final Map<String, String> PRUNES = pruning();

  @TempDir private Path directory;

  private static Map<String, String> pruning() {
    Map<String, String> settings = new HashMap<>(KEEPS_BLOCKS);
    settings.put("ADN_LEDGER_KEEP_BLOCKS", String.valueOf(KEPT));
    return Map.copyOf(settings);
  }

  @Test
  void aNewMemberALateVoterAndJoinersGetTheInheritedAccounts() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, TIMING)) {
      LiveMember late = network.proposer(0);
      LiveMember follower = network.proposer(1);
      List<LiveMember> punctual = List.of(network.proposer(2), network.proposer(3));
      LiveMember first = punctual.getFirst();
      LiveMember newMember = network.createNewcomer("new-member");
      punctual.forEach(member -> network.start(member, PRUNES));
      List.of(late, follower).forEach(member -> network.start(member, KEEPS_BLOCKS));
      ProposedUpgrade upgrade =
          approved(network, List.of(first, punctual.getLast(), late, newMember), follower);
      upgrade.holdBeforeActivation(late);
      network.kill(late);

      importLapsedGenesis(network, newMember);
      // Without the late voter, too few governors attest the genesis for a download.
      pinTarget(newMember);
      HomeSetup.QUIET.importGenesis(directory.resolve("successor"), newMember.home());
      network.start(newMember, KEEPS_BLOCKS);
      awaitsTheUpgrade(newMember);
      assertThat(attestation(newMember, upgrade.target())).isEmpty();
      upgrade.activate();
      await("pruning", () -> isAt(first, KEPT + 10) && isAt(follower, KEPT + 10));
      await("the new Delta", () -> hasAccounts(newMember));
      SnapshotFiles snapshots = new SnapshotFiles(new FileDisk(), new HomeLayout(first.home()));
      await("a snapshot", () -> snapshots.offered(upgrade.target()).isPresent());
      assertSameAccounts(network, newMember, first);
      assertThat(attestation(newMember, upgrade.target()).map(own -> own.attestation().pair()))
          .hasValue(upgrade.target());
      assertThat(newMember.has("genesis", "genesis.attested")).isTrue();
      assertThat(new CertificateStore(new FileDisk(), new HomeLayout(newMember.home())).readAll())
          .hasSize(1);
      assertThat(first.ask("/network/alpha/block/2")).isEmpty();
      network.kill(newMember);
      OperatorCommands.json(List.of("journal", "verify", "--home", newMember.home().toString()));

      joinersArrive(network, upgrade.target(), first);

      network.start(late, KEEPS_BLOCKS);
      await("the late voter's upgrade", () -> late.hasUpgraded() && hasAccounts(late));
      assertSameAccounts(network, late, first);
      long height = first.newestHeight();
      await("blocks that need the late voter", () -> isAt(first, height + 3));
      aPinnedJoinerArrives(network, first);
    }
  }

  /** Runs the new member with the genesis of a proposal that is never approved. */
  private void importLapsedGenesis(LiveNetwork network, LiveMember member) throws IOException {
    Path lapsed = directory.resolve("lapsed");
    OperatorCommands.json(
        List.of(
            "genesis",
            "create",
            "--network",
            network.pair().network().label(),
            "--generation",
            "1",
            "--predecessor",
            network.pair().alpha().hex(),
            "--governor",
            member.address(),
            "--out",
            lapsed.toString()));
    Files.delete(new HomeLayout(member.home()).pins());
    HomeSetup.copyPins(lapsed, member.home());
    HomeSetup.QUIET.importGenesis(lapsed, member.home());
    network.start(member, KEEPS_BLOCKS);
    awaitsTheUpgrade(member);
    network.kill(member);
  }

  private static void awaitsTheUpgrade(LiveMember member) {
    await(
        "the wait for the upgrade",
        () -> member.status().toString().contains("its upgrade certificate"));
  }

  private static Optional<SignedAttestation> attestation(LiveMember member, GenesisPairId pair) {
    return new AttestationSlot(
            new FileDisk(),
            new HomeLayout(member.home()),
            pair.network(),
            pair.generation(),
            member.key())
        .read();
  }

  private static ProposedUpgrade approved(
      LiveNetwork network, List<LiveMember> committee, LiveMember leftOut) {
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network,
            network.pair(),
            TIMING,
            committee,
            ChainTiming.running(100).inheritingOptions());
    upgrade.vote(leftOut, "yes");
    upgrade.approve(network.members().stream().filter(committee::contains).toList());
    String tally = "/v1/proposals/" + upgrade.id() + "/tally";
    await("all votes", () -> leftOut.node().get(tally).at("/governors/yes").asInt() == 4);
    return upgrade;
  }

  /** One joiner has the old pin file and executes every block. The other has the new pin file. */
  private void joinersArrive(LiveNetwork network, GenesisPairId target, LiveMember witness)
      throws IOException {
    LiveMember replaying = network.newcomer("replaying", List.of("--observer"));
    network.start(replaying, KEEPS_BLOCKS);
    LiveMember skipping = network.newcomer("skipping", List.of("--observer"));
    pinTarget(skipping);
    network.start(skipping, PRUNES);

    for (LiveMember joiner : List.of(replaying, skipping)) {
      await("blocks at " + joiner.name(), () -> isAt(joiner, KEPT + 10) && hasAccounts(joiner));
      assertSameAccounts(network, joiner, witness);
    }
    assertThat(replaying.ask("/network/alpha/block/2")).isPresent();
    for (ChainKind kind : ChainKind.values()) {
      assertThat(proof(replaying, target, kind))
          .containsInstanceOf(Inheritance.FromFirstBlock.class);
      assertThat(proof(skipping, target, kind)).isEmpty();
    }
    List.of(replaying, skipping).forEach(network::kill);
  }

  /** This joiner needs proofs under the pinned blocks, for block 1 and for every later block. */
  private void aPinnedJoinerArrives(LiveNetwork network, LiveMember witness) throws IOException {
    LiveMember joiner = network.newcomer("pinned", List.of("--observer"));
    Path pins = new HomeLayout(joiner.home()).pins();
    Files.delete(pins);
    ProposedUpgrade.adn(
        "genesis",
        "pin",
        pins,
        "--node",
        "http://127.0.0.1:" + witness.restPort(),
        "--pins",
        directory.resolve("successor").resolve("pins.json"));
    network.start(joiner, KEEPS_BLOCKS);
    await("the pinned blocks", () -> isAt(joiner, KEPT + 10) && hasAccounts(joiner));
    assertSameAccounts(network, joiner, witness);
  }

  private void pinTarget(LiveMember node) throws IOException {
    Files.delete(new HomeLayout(node.home()).pins());
    HomeSetup.copyPins(directory.resolve("successor"), node.home());
  }

  private static Optional<Inheritance> proof(LiveMember node, GenesisPairId pair, ChainKind kind) {
    return new InheritanceFiles(new FileDisk(), new HomeLayout(node.home()))
        .readProof(pair.chain(kind));
  }

  private static boolean isAt(LiveMember node, long height) {
    return node.ask("/network/alpha/height/latest?generation=1")
        .filter(head -> head.path("height").asLong() >= height)
        .isPresent();
  }

  private static boolean hasAccounts(LiveMember node) {
    return isAt(node, 1)
        && node.ask("/network/delta/height/latest?generation=1")
            .filter(head -> head.path("height").asLong() > 0)
            .isPresent();
  }

  /** Nobody sends a transaction on the new chains, so their accounts stay as they were. */
  private static void assertSameAccounts(LiveNetwork network, LiveMember node, LiveMember witness) {
    for (ChainKind kind : ChainKind.values()) {
      for (LiveMember owner : network.members()) {
        JsonNode before = account(witness, 0, kind, owner);
        assertThat(before.path("balance").asLong()).isPositive();
        assertThat(account(node, 1, kind, owner))
            .as("%s at %s", kind, node.name())
            .isEqualTo(before);
      }
    }
  }

  private static JsonNode account(
      LiveMember node, int generation, ChainKind kind, LiveMember owner) {
    String path = "/network/program/%s/mapping/account/%s?generation=%d";
    return node.node()
        .get(path.formatted(Mappings.program(kind), owner.address(), generation))
        .path("value");
  }
}
