package org.alphadelta.app.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.chaos.GenesisPeer;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.JoinerProcess;
import org.alphadelta.harness.Rotations;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A real observer meets a validator, and a peer that holds the key with which that validator
 * founded the network.
 */
@NotInMainnetBuild
@Simulated
class OldKeysIT {
  @TempDir private Path directory;

  /** The honest snapshot is older than the rotation, so the joiner needs an ancestor proof too. */
  @Test
  void aRotatedKeyCannotPutItsOwnDeltaBesideATrueAlpha() throws IOException, ConfigException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      HomeLayout home = new HomeLayout(sole.home());
      KeyPair old = sole.key();
      GenesisPair genesis = genesis(sole);
      configure(sole.home(), "adn.state.snapshot-heights = 5");
      sole.start();
      PairSnapshot early = stopAtSnapshot(sole, genesis, 0);
      Directories.copy(home.state(), directory.resolve("early"));
      sole.start();
      Rotations.rotate(sole.home());
      StateSnapshot alpha = stopAtSnapshot(sole, genesis, 1).alpha();
      new FileTree(new FileDisk(), home.state()).delete();
      Directories.copy(directory.resolve("early"), home.state());
      configure(sole.home(), "adn.state.snapshot-heights = 0");
      sole.start();
      Path recent = directory.resolve("recent.json");
      SoleValidator.command(Typed.words("genesis pin %s --node %s", recent, sole.node().rest()));
      var forged =
          new PairSnapshot(
              alpha, emptied(genesis.delta(), 1, Optional.of(BlockId.of(alpha.header())), old));

      for (Pins pins : List.of(Pins.of(genesis), PinFile.read(recent))) {
        Path joined = assertJoinsTheTruth(sole, pins, old, forged, "snapshot-mismatched");
        assertThat(
                new SnapshotFiles(new FileDisk(), new HomeLayout(joined))
                    .readDownloaded(genesis.id()))
            .hasValue(early);
      }
    }
  }

  @Test
  void aKeyThatLeftInAnUpgradeCannotContinueTheOldChains() throws IOException {
    try (SoleValidator sole = SoleValidator.onDemand(directory)) {
      KeyPair old = sole.key();
      GenesisPair genesis = genesis(sole);
      sole.start();
      sole.runTo(sole.approve().path("activation_height").asLong());
      sole.until("/v1/node/status", status -> status.body().path("generation").asInt() == 1);
      StateSnapshot alpha = emptied(genesis.alpha(), 5_000, Optional.empty(), old);
      var forged =
          new PairSnapshot(
              alpha, emptied(genesis.delta(), 5_000, Optional.of(BlockId.of(alpha.header())), old));

      assertJoinsTheTruth(sole, Pins.of(genesis), old, forged, Trust.REPLACED);
    }
  }

  /** The twin is a node with a copy of the home, and never hears of the rotation. */
  @Test
  void anObserverThatWasAwayDoesNotFollowTheOldKey() throws IOException, KeyFileException {
    try (SoleValidator sole = SoleValidator.found(directory);
        JoinerProcess observer =
            new JoinerProcess(directory, Pins.of(genesis(sole)), List.of(address(sole.start())))) {
      observer.start();
      await()
          .atMost(SoleValidator.PATIENCE)
          .until(() -> observer.ask("/network/delta/block/1").isPresent());
      observer.kill();
      long longAway = sole.get("/network/alpha/height/latest").body().path("height").asLong() + 60;
      sole.stop();
      copyWithAnotherNodeKey(sole.home(), directory.resolve("twin"));
      sole.start();
      Rotations.rotate(sole.home());
      try (SoleValidator twin = SoleValidator.of(directory.resolve("twin"))) {
        twin.start();
        String block =
            "/network/alpha/block/"
                + sole.get("/network/alpha/height/latest").body().path("height").asLong();
        twin.until(block, answer -> answer.status() == 200);
        sole.until("/network/alpha/block/" + longAway, answer -> answer.status() == 200);
        configure(
            observer.home(),
            "adn.p2p.peers = [\"" + address(twin.node()) + "\", \"" + address(sole.node()) + "\"]");

        observer.start();

        JsonNode synced =
            await()
                .atMost(SoleValidator.PATIENCE)
                .until(() -> observer.ask(block), Optional::isPresent)
                .orElseThrow();
        assertThat(synced.required("header")).isEqualTo(sole.get(block).body().required("header"));
        sole.stop(); // now the twin gets ahead, and is certain to be asked
        await()
            .atMost(SoleValidator.PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(observer.said())
                        .containsPattern(
                            twin.node().p2pPort()
                                + " .*sent invalid data: (not-ancestor|[a-z-]*(departed|signer))"));
      }
    }
  }

  /** A node keeps one connection for each node key, so an exact copy could hide the honest peer. */
  private static void copyWithAnotherNodeKey(Path home, Path copy)
      throws IOException, KeyFileException {
    Directories.copy(home, copy);
    Path key = copy.resolve("keys/node.key");
    Files.delete(key);
    SecureRandom random = new SecureRandom();
    KeyFile.write(
        key, KeyPair.generate(random), Passphrase.read(copy.resolve("keys/passphrase")), random);
  }

  private static ListenAddress address(Adn.RunningNode node) {
    return new ListenAddress("127.0.0.1", node.p2pPort());
  }

  /** Returns the joiner's home. */
  private Path assertJoinsTheTruth(
      SoleValidator sole, Pins pins, KeyPair old, PairSnapshot forged, String refusal)
      throws IOException {
    try (GenesisPeer byzantine = byzantine(genesis(sole), old, forged);
        JoinerProcess joiner =
            new JoinerProcess(
                Files.createTempDirectory(directory, "joiner"),
                pins,
                List.of(byzantine.address(), address(sole.node())))) {
      configure(joiner.home(), "adn.genesis.follow = chain\nadn.ledger.keep-blocks = 100000");
      joiner.start();
      String block =
          "/devnet/delta/block/"
              + sole.get("/devnet/delta/height/latest?generation=0").body().path("height").asLong();
      JsonNode synced =
          await()
              .atMost(SoleValidator.PATIENCE)
              .until(() -> joiner.ask(block), Optional::isPresent)
              .orElseThrow();

      assertThat(synced.required("header"))
          .isEqualTo(sole.get(block + "?generation=0").body().required("header"));
      assertThat(byzantine.heard(StateMessage.SnapshotRequest.class)).isNotEmpty();
      assertThat(joiner.said()).contains(refusal);
      return joiner.home();
    }
  }

  private static GenesisPeer byzantine(GenesisPair genesis, KeyPair old, PairSnapshot forged)
      throws IOException {
    GenesisPeer.Conduct otherwise =
        GenesisPeer.honest(genesis, List.of(Pairs.attestation(genesis, old)));
    return new GenesisPeer(
        InetAddress.getLoopbackAddress(),
        genesis.id(),
        (message, joiner) -> {
          if (message instanceof StateMessage.SnapshotRequest) {
            joiner.send(new StateMessage.SnapshotResponse(forged.canonical()));
          } else {
            otherwise.answer(message, joiner);
          }
        });
  }

  /** Returns a snapshot in which nobody owns anything, certified by the sole founder. */
  private static StateSnapshot emptied(
      Genesis genesis, long height, Optional<BlockId> anchor, KeyPair founder) {
    GenesisHeader first = genesis.header();
    ChainState state =
        ChainState.of(
            first.network(),
            first.kind(),
            Collections.nCopies(Mappings.of(first.kind()).size(), StateTree.EMPTY));
    BlockTree ancestors = Forger.fakeAncestorTree(height);
    Header header =
        new Header(
            first.chain(),
            height,
            height,
            first.hash(),
            Block.transactionRoot(List.of()),
            state.root(),
            first.committee(),
            first.committee(),
            founder.publicKey(),
            Optional.empty(),
            anchor,
            Optional.empty(),
            0,
            ancestors.root());
    return StateSnapshot.of(
        new CertifiedBlock(new Block(header, List.of()), TestChains.commit(header, founder)),
        state,
        Optional.empty(),
        ancestors);
  }

  private static PairSnapshot stopAtSnapshot(SoleValidator sole, GenesisPair genesis, int epoch) {
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), new HomeLayout(sole.home()));
    Supplier<Optional<PairSnapshot>> offered =
        () -> files.offered(genesis.id()).map(bytes -> PairSnapshot.CODEC.decode(bytes).orThrow());
    await()
        .atMost(SoleValidator.PATIENCE)
        .until(
            () -> offered.get().filter(one -> one.alpha().header().epoch() == epoch).isPresent());
    sole.stop();
    return offered.get().orElseThrow();
  }

  private static GenesisPair genesis(SoleValidator sole) throws IOException {
    return GenesisPair.CODEC.decode(Bytes.of(Files.readAllBytes(sole.pair()))).orThrow();
  }

  private static void configure(Path home, String lines) throws IOException {
    Files.writeString(
        new HomeLayout(home).config(), "\n" + lines + "\n", StandardOpenOption.APPEND);
  }
}
