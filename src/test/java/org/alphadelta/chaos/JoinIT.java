package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.governance.Actors;
import org.alphadelta.harness.JoinerProcess;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests nodes that join as an operator would start them: {@code adn start} with only keys, a pin
 * file and one peer.
 */
class JoinIT {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final Committee GOVERNORS = Actors.committee(4, 0);
  private static final String FAILING = "org.alphadelta.app.NodeOnAFailingDisk";

  @TempDir private Path directory;
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  /**
   * Returns a devnet genesis pair with this many accounts. Every build except the mainnet build can
   * run it.
   */
  private static GenesisPair pair(int accounts) {
    List<GenesisAccount> all = new ArrayList<>();
    for (int i = 0; i < accounts; i++) {
      PublicKey owner = new PublicKey(Sha256.plain(Bytes.utf8("account " + i)).bytes());
      all.add(new GenesisAccount(owner, 1_000));
    }
    return GenesisGenerator.pair(
        parameters(ChainKind.ALPHA, all), parameters(ChainKind.DELTA, all), Optional.empty());
  }

  private static GenesisParameters parameters(ChainKind kind, List<GenesisAccount> accounts) {
    ChainParameters numbers = new ChainParameters(1_000, 80, 10, 2, 1_000, 3, 1, 0, 0, 0);
    return GenesisParameters.of(NetworkId.DEVNET, 0, kind, numbers, 3, GOVERNORS, accounts);
  }

  private static List<SignedAttestation> attestations(GenesisPair pair) {
    Attestation first = Attestation.of(pair, Actors.v(1));
    List<SignedAttestation> all = new ArrayList<>();
    for (int i = 1; i <= 4; i++) {
      KeyPair governor = Actors.pair(i);
      Attestation said =
          new Attestation(first.pair(), first.alpha(), first.delta(), governor.publicKey());
      all.add(new SignedAttestation(said, governor.sign(said.signingBytes())));
    }
    return all;
  }

  private GenesisPeer peer(GenesisPair pair, GenesisPeer.Conduct conduct) throws IOException {
    GenesisPeer peer = new GenesisPeer(InetAddress.getLoopbackAddress(), pair.id(), conduct);
    open.add(peer);
    return peer;
  }

  private JoinerProcess joiner(GenesisPair pair, GenesisPeer peer) throws IOException {
    Pins pins = new Pins(NetworkId.DEVNET, 0, pair.committee().keys(Role.GOVERNOR));
    JoinerProcess joiner = new JoinerProcess(directory, pins, List.of(peer.address()));
    open.add(joiner);
    return joiner;
  }

  private static void awaitRunning(JoinerProcess joiner) throws IOException {
    boolean runs = Waiting.until(PATIENCE, () -> joiner.phase().equals("running"));
    assertThat(runs).as(joiner.said()).isTrue();
  }

  @Test
  @Tag("mission")
  void aJoinerKilledAtHalfOfTheGenesisAsksOnlyForWhatIsMissing() throws IOException {
    GenesisPair pair = pair(30_000);
    int chunks = attestations(pair).getFirst().attestation().alpha().chunks().size() * 2;
    assertThat(chunks).isGreaterThan(8);
    Semaphore allowed = new Semaphore(chunks / 2);
    GenesisPeer.Conduct honest = GenesisPeer.honest(pair, attestations(pair));
    GenesisPeer peer =
        peer(
            pair,
            (message, joiner) -> {
              boolean chunk = message instanceof GenesisMessage.GenesisChunkRequest;
              if (!chunk || allowed.tryAcquire()) {
                honest.answer(message, joiner);
              }
            });
    JoinerProcess joiner = joiner(pair, peer);
    joiner.start();
    Path stored = joiner.home().resolve("genesis.chunks");
    assertThat(Waiting.until(PATIENCE, () -> whole(joiner) == chunks / 2)).isTrue();
    joiner.kill();
    int before = peer.heard(GenesisMessage.GenesisChunkRequest.class).size();

    allowed.release(chunks);
    joiner.start();
    awaitRunning(joiner);
    List<GenesisMessage.GenesisChunkRequest> asked =
        peer.heard(GenesisMessage.GenesisChunkRequest.class);
    // Count distinct chunks, because a slow machine may repeat a request. Stored chunks must not
    // be requested.
    assertThat(Set.copyOf(asked.subList(before, asked.size()))).hasSize(chunks - chunks / 2);
    assertThat(files(stored)).isZero();
  }

  /**
   * Returns the number of complete genesis chunks that the joiner has stored. A chunk's file exists
   * before it is complete.
   */
  private static long whole(JoinerProcess joiner) {
    FileDisk disk = new FileDisk();
    HomeLayout home = new HomeLayout(joiner.home());
    ChunkFiles chunks = new ChunkFiles(disk, home);
    return disk.list(home.genesisChunks()).stream()
        .filter(name -> chunks.read(Hash.ofHex(name)).isPresent())
        .count();
  }

  private static int files(Path folder) {
    String[] names = folder.toFile().list();
    return names == null ? 0 : names.length;
  }

  /** A node that stops says goodbye to every peer, but must give no other reason. */
  private static void isNotBlamed(GenesisPeer peer) {
    assertThat(peer.heard(PeerMessage.Goodbye.class))
        .allMatch(goodbye -> goodbye.reason() == GoodbyeReason.STOPPING);
  }

  @Test
  @Simulated
  void aDiskThatFailsIsNamedAndCostsTheHonestPeerNothing() throws Exception {
    GenesisPair pair = pair(10);
    GenesisPeer peer = peer(pair, GenesisPeer.honest(pair, attestations(pair)));
    JoinerProcess joiner = joiner(pair, peer);
    Path triggers = Files.createDirectories(directory.resolve("failing"));
    Files.writeString(triggers.resolve("genesis.cache.new"), "");
    joiner.start(FAILING, List.of("-Dadn.test.failing=" + triggers));
    assertThat(joiner.awaitEnd(PATIENCE)).isEqualTo(10);
    assertThat(joiner.said()).contains("genesis.cache", "Input/output error");
    isNotBlamed(peer);

    joiner.start();
    awaitRunning(joiner);
  }

  @Test
  @Tag("full")
  void aGenesisOfAHundredThousandAccountsFitsTheUsualHeapAlsoAfterARestart() throws IOException {
    GenesisPair pair = pair(100_000);
    JoinerProcess joiner = joiner(pair, peer(pair, GenesisPeer.honest(pair, attestations(pair))));
    joiner.start();
    awaitRunning(joiner);
    joiner.kill();
    joiner.start();
    awaitRunning(joiner);
    assertThat(joiner.said()).doesNotContain("OutOfMemory");
  }

  /** Also checks that the heap size which the error message recommends is sufficient. */
  @Test
  @Tag("full")
  void aGenesisThatIsTooLargeForTheHeapIsRefusedBeforeAByteOfItIsAskedFor() throws Exception {
    GenesisPair pair = pair(200_000);
    GenesisPeer peer = peer(pair, GenesisPeer.honest(pair, attestations(pair)));
    JoinerProcess joiner = joiner(pair, peer);
    joiner.start();
    assertThat(
            Waiting.until(
                PATIENCE,
                () ->
                    joiner
                        .ask("/v1/node/status")
                        .filter(status -> status.path("conditions").toString().contains("-Xmx"))
                        .isPresent()))
        .isTrue();
    joiner.kill();
    Matcher advice =
        Pattern.compile(
                " java heap: found 1\\d\\d MB, expected at least \\d+ MB for a genesis of 15"
                    + " MB; start with ADN_JAVA_OPTS=(-Xmx\\d+m)")
            .matcher(joiner.said());
    assertThat(advice.find()).as(joiner.said()).isTrue();
    assertThat(peer.heard(GenesisMessage.GenesisChunkRequest.class)).isEmpty();
    isNotBlamed(peer);

    joiner.start(JoinerProcess.MAIN, List.of(advice.group(1)));
    awaitRunning(joiner);
    joiner.kill();
    joiner.start();
    assertThat(joiner.awaitEnd(PATIENCE)).as("with the usual heap again").isEqualTo(2);
  }
}
