package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.JoinerProcess;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * After a real upgrade, signs messages for the source chains with the key of a validator that has
 * left them. The remaining validator must record them as evidence.
 */
@NotInMainnetBuild
@Simulated
class DepartedKeyIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);
  private static final Optional<Hash> VALUE = Optional.of(Sha256.plain(Bytes.utf8("value")));

  /** The expected evidence, each item as chain, kind of evidence and message type. */
  private static final Set<String> EXPECTED =
      Set.of(
          "alpha departed-signature precommit",
          "alpha departed-signature prevote",
          "alpha departed-proposal proposal",
          "delta departed-signature precommit",
          "delta departed-signature prevote",
          "delta departed-proposal proposal");

  private static final int SNAPSHOT_HEIGHTS = 10;

  @TempDir private Path directory;

  @Test
  void whateverADepartedKeySignsOnAnOldChainIsKeptAsEvidence() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND)) {
      LiveMember departed = network.members().getFirst();
      LiveMember remaining = network.members().getLast();
      KeyPair key = departed.validatorKeys();
      GenesisPairId pair = network.pair();
      split(network, remaining);
      try (WireClient line =
          WireClient.dial(
              remaining.p2pPort(), pair, KeyPair.generate(new SecureRandom()), Optional.of(key))) {
        for (ChainKind kind : ChainKind.values()) {
          for (ConsensusMessage message :
              signed(pair.chain(kind), key, remaining.height(kind) + 5)) {
            line.send(new PeerMessage.ConsensusFrame(kind, message));
          }
        }
        assertThat(Waiting.until(PATIENCE, () -> offences(remaining, departed).equals(EXPECTED)))
            .as("found %s", remaining.ask("/v1/evidence"))
            .isTrue();
      }
      for (ChainKind kind : ChainKind.values()) {
        provesItsStateFromTheGenesis(remaining, kind);
      }
      for (ChainKind kind : ChainKind.values()) {
        network.trigger(pair.chain(kind)).runTo(remaining.height(kind) + SNAPSHOT_HEIGHTS + 2);
      }
      isJoinedFromASnapshotAfterTheSplit(network, remaining);
    }
  }

  /** The home would repeat the upgrade, and sign the new chains again from their first height. */
  @Test
  @Tag("full")
  void theOldChainsCannotReleaseABackupOfAValidatorThatHasLeftThem() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND)) {
      Path departed = network.members().getFirst().home();
      LiveMember remaining = network.members().getLast();
      Path backup = directory.resolve("backup");
      Path home = directory.resolve("restored");
      ProposedUpgrade.adn("backup", "create", backup, "--home", departed);
      ProposedUpgrade.adn("backup", "restore", backup, "--home", home);
      Directories.copy(departed.resolve("keys"), home.resolve("keys"));
      split(network, remaining);

      String raise = "signer recover --home %s --node %s --wait 0 --accept-double-signing";
      new Cli()
          .type(raise + " --yes", home, "http://127.0.0.1:" + remaining.restPort())
          .isRefused(ExitCode.NO, "new chains");
      assertThat(new HomeLayout(home).validatorState()).doesNotExist();
    }
  }

  /**
   * Checks that a client without a node can verify the remaining validator's state, starting from
   * the genesis.
   */
  private void provesItsStateFromTheGenesis(LiveMember remaining, ChainKind kind)
      throws IOException {
    String chain = "/network/" + kind.label();
    JsonNode proven =
        remaining
            .node()
            .get(
                "/network/program/"
                    + Mappings.program(kind)
                    + "/mapping/account/"
                    + remaining.address()
                    + "?proof=true&generation=0");
    long height = proven.path("height").asLong();
    JsonNode committee = remaining.node().get(chain + "/committee/" + height);
    long last = height;
    while (remaining
        .node()
        .get(chain + "/committee/" + last)
        .path("members")
        .equals(committee.path("members"))) {
      last--;
    }
    Path answers =
        Files.write(
            directory.resolve("answers"),
            Stream.of(
                    proven,
                    committee,
                    remaining.node().get(chain + "/block/" + height),
                    remaining.node().get(chain + "/block/" + last))
                .map(JsonNode::toString)
                .toList());
    ProposedUpgrade.adn(
        "verify", "proof", answers, "--genesis", directory.resolve("genesis/genesis.pair"));
  }

  private void isJoinedFromASnapshotAfterTheSplit(LiveNetwork network, LiveMember remaining)
      throws IOException {
    GenesisPairId pair = network.pair();
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), new HomeLayout(remaining.home()));
    BooleanSupplier isOffered =
        () ->
            files
                .offered(pair)
                .map(offer -> PairSnapshot.CODEC.decode(offer).orThrow().alpha())
                .filter(alpha -> alpha.header().committee().equals(alpha.header().nextCommittee()))
                .flatMap(StateSnapshot::split)
                .isPresent();
    assertThat(Waiting.until(PATIENCE, isOffered))
        .as("a snapshot of the remaining validators")
        .isTrue();

    Pins pins =
        new Pins(pair.network(), pair.generation(), network.committee().keys(Role.GOVERNOR));
    try (JoinerProcess joiner =
        new JoinerProcess(
            directory, pins, List.of(new ListenAddress("127.0.0.1", remaining.p2pPort())))) {
      Files.writeString(
          new HomeLayout(joiner.home()).config(),
          "\nadn.genesis.follow = chain\nadn.ledger.keep-blocks = 1000\n",
          StandardOpenOption.APPEND);
      for (int start = 0; start < 2; start++) {
        joiner.start();
        assertThat(Waiting.until(PATIENCE, () -> joiner.phase().equals("running")))
            .as(joiner.said())
            .isTrue();
        for (ChainKind kind : ChainKind.values()) {
          String block = "/network/" + kind.label() + "/block/";
          long later = remaining.height(kind) + 3;
          network.trigger(pair.chain(kind)).advanceAndAwaitHeight(later);
          assertThat(Waiting.until(PATIENCE, () -> joiner.ask(block + later).isPresent()))
              .as(joiner.said())
              .isTrue();
          assertThat(joiner.ask(block + 1)).isEmpty();
        }
        joiner.kill();
      }
    }
  }

  /**
   * Lets the other validators leave, and waits until the remaining validator has produced blocks
   * alone on both chains.
   */
  private static void split(LiveNetwork network, LiveMember remaining) {
    List<LiveMember> departing = network.members().subList(0, 3);
    departing.forEach(network::start);
    network.start(
        remaining, Map.of("ADN_STATE_SNAPSHOT_HEIGHTS", String.valueOf(SNAPSHOT_HEIGHTS)));
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network,
            network.pair(),
            ChainTiming.ON_DEMAND,
            departing,
            ChainTiming.ON_DEMAND.options(NetworkId.DEVNET));
    upgrade.approve(departing);
    upgrade.trigger().advanceAndAwaitHeight(upgrade.activation() + 2);
    // Delta's first block is followed at once by its closing block.
    ProposedUpgrade.await("closing block", () -> remaining.height(ChainKind.DELTA) >= 2);
    departing.forEach(network::kill);
    network.trigger(network.pair().chain(ChainKind.DELTA)).advanceAndAwaitHeight(4);
  }

  /**
   * Returns three messages signed with this key: a vote, a proposal, and a certificate that
   * contains a vote.
   */
  private static List<ConsensusMessage> signed(ChainId chain, KeyPair key, long height) {
    Vote precommit = new Vote(VoteType.PRECOMMIT, height, 0, VALUE, key.publicKey());
    Vote prevote = new Vote(VoteType.PREVOTE, height, 0, VALUE, key.publicKey());
    BlockProposal proposal =
        new BlockProposal(height, 0, VALUE.orElseThrow(), Optional.empty(), key.publicKey());
    VoteSignature inCertificate =
        new VoteSignature(key.publicKey(), key.sign(prevote.signingBytes(chain)));
    return List.of(
        new ConsensusMessage.VoteMessage(
            new SignedVote(precommit, key.sign(precommit.signingBytes(chain)))),
        new ConsensusMessage.ProposalMessage(
            new SignedProposal(proposal, key.sign(proposal.signingBytes(chain)), Optional.empty()),
            Optional.empty()),
        new ConsensusMessage.PolkaMessage(
            PolkaCertificate.of(height, 0, VALUE.orElseThrow(), List.of(inCertificate))));
  }

  private static Set<String> offences(LiveMember witness, LiveMember offender) {
    Set<String> offences = new TreeSet<>();
    witness
        .ask("/v1/evidence")
        .ifPresent(
            shown -> {
              for (JsonNode one : shown.path("evidence")) {
                assertThat(one.path("offender").path("key").asString())
                    .isEqualTo(offender.key().hex());
                offences.add(
                    one.path("chain").asString()
                        + " "
                        + one.path("kind").asString()
                        + " "
                        + one.path("type").asString());
              }
            });
    return offences;
  }
}
