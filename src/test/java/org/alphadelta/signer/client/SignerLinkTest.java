package org.alphadelta.signer.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.signer.ChainChannel;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the signer, over real TLS. */
class SignerLinkTest {
  private static final Bytes MESSAGE = Bytes.utf8("message");
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final KeyPair linkKey = newKey();
  private final KeyPair validator = newKey();
  private HomeLayout home;
  private SignerLink link;
  private RemoteSigner remote;
  private int port;

  private static KeyPair newKey() {
    return KeyPair.generate(new SecureRandom());
  }

  @BeforeEach
  void listen(@TempDir Path directory) throws IOException {
    home = new HomeLayout(directory);
    Files.createDirectories(home.signing());
    Files.createDirectories(directory.resolve("keys"));
    link =
        new SignerLink(
            home, List.of(validator.publicKey()), NodeTls.of(newKey()), linkKey.publicKey(), false);
    port = link.listen(new InetSocketAddress("127.0.0.1", 0));
    remote = (RemoteSigner) link.keys().current();
  }

  @AfterEach
  void close() {
    link.close();
  }

  /** Connects as the only signer. */
  private SignerConnection hello(PublicKey... keys) throws IOException {
    assertThat(Waiting.until(PATIENCE, () -> !remote.status().isConnected())).isTrue();
    return connect(keys);
  }

  private SignerConnection connect(PublicKey... keys) throws IOException {
    return connect(SignerMessage.REVISION, keys);
  }

  private SignerConnection connect(long revision, PublicKey... keys) throws IOException {
    Socket plain = new Socket("127.0.0.1", port);
    SignerConnection signer = new SignerConnection(NodeTls.of(linkKey).clientSocket(plain), plain);
    signer.write(
        new SignerFrame(revision, new SignerMessage.Hello(SignerMessage.VERSION, List.of(keys))));
    return signer;
  }

  private static SignerFrame next(SignerConnection signer, Class<?> kind) throws IOException {
    SignerFrame frame = signer.read();
    return kind.isInstance(frame.message()) ? frame : next(signer, kind);
  }

  private Signature answeredWith(SignerMessage answer) throws IOException {
    try (SignerConnection signer = hello(validator.publicKey())) {
      next(signer, SignerMessage.Ping.class);
      RemoteSigner.Request request = remote.request(MESSAGE, Optional.empty());
      assertThat(request.poll()).isEmpty();
      signer.write(new SignerFrame(next(signer, SignerMessage.Sign.class).id(), answer));
      assertThat(Waiting.until(PATIENCE, () -> request.poll().isPresent())).isTrue();
      return request.poll().orElseThrow();
    }
  }

  @Test
  void aHandshakeTakesAnAbsentTokenForAnAbsentSigner() throws IOException {
    try (SignerConnection signer = hello(validator.publicKey())) {
      next(signer, SignerMessage.Ping.class);
      var signing =
          CompletableFuture.supplyAsync(() -> remote.sign(MESSAGE), Thread::startVirtualThread);
      signer.write(
          new SignerFrame(
              next(signer, SignerMessage.Sign.class).id(),
              new SignerMessage.Refused(SignerRefused.TOKEN_AWAY, "No token.")));
      assertThatThrownBy(signing::join)
          .hasCauseInstanceOf(SignerUnavailable.class)
          .hasMessageContaining("No token.");
    }
  }

  @Test
  void asksASignerOfAnEarlierRevisionNothing() throws IOException {
    try (SignerConnection signer = connect(SignerMessage.REVISION - 1, validator.publicKey())) {
      assertThatThrownBy(signer::read).isInstanceOf(IOException.class);
      assertThat(remote.status().isConnected()).isFalse();
    }
  }

  @Test
  void failsAtOnceWithoutASigner() {
    assertThat(remote.status().isConnected()).isFalse();
    assertThatThrownBy(() -> remote.sign(MESSAGE)).isInstanceOf(SignerUnavailable.class);
  }

  @Test
  void passesOnOnlyAValidSignature() throws IOException {
    Signature valid = validator.sign(MESSAGE);
    assertThat(answeredWith(new SignerMessage.Signed(valid))).isEqualTo(valid);
    assertThatThrownBy(() -> answeredWith(new SignerMessage.Signed(linkKey.sign(MESSAGE))))
        .isInstanceOf(SignerUnavailable.class);
  }

  /** Consensus skips the check of a signature for which its channel vouches. */
  @Test
  void vouchesForNoSignatureOfConsensus() throws IOException {
    ChainOrigin origin =
        GenesisGenerator.origin(Pairs.testnet(Actors.committee(1, 0), 1000).alpha());
    ChainChannel channel =
        SignerChannels.of(Optional.of(link.keys())).orElseThrow().open(origin, this::readNoBlocks);
    try (SignerConnection signer = hello(validator.publicKey())) {
      next(signer, SignerMessage.Ping.class);
      assertThat(channel.requestSigningState(Optional.empty()).poll()).isEmpty();
      assertThat(channel.vouchesForSignatures()).isFalse();
    }
  }

  private <T> Optional<T> readNoBlocks(ChainId chain, Function<BlockStore, Optional<T>> reading) {
    return Optional.empty();
  }

  @Test
  void tellsARefusalFromABusySigner() {
    assertThatThrownBy(() -> answeredWith(new SignerMessage.Refused("no", "No.")))
        .isInstanceOf(SignerRefused.class);
    assertThatThrownBy(
            () -> answeredWith(new SignerMessage.Refused(SignerMessage.Refused.BUSY, "Later.")))
        .isInstanceOf(SignerUnavailable.class);
  }

  @Test
  void refusesTheSignerOfAnotherValidator() throws IOException {
    try (SignerConnection signer = hello(newKey().publicKey())) {
      assertThatThrownBy(signer::read).isInstanceOf(IOException.class);
      assertThat(link.keys().all()).hasSize(1);
    }
  }

  @Test
  void rotatesToAnAnnouncedKeyAndRemembersIt() throws Exception {
    PublicKey next = newKey().publicKey();
    try (SignerConnection signer = hello(validator.publicKey())) {
      next(signer, SignerMessage.Ping.class);
      assertThatThrownBy(link.keys().rotation()::prepareNextKey).isInstanceOf(SignerRefused.class);
    }
    try (SignerConnection signer = hello(validator.publicKey(), next)) {
      next(signer, SignerMessage.Ping.class);
      assertThat(link.keys().rotation().prepareNextKey().publicKey()).isEqualTo(next);
    }
    assertThat(PublicKeyFile.read(PublicKeyFile.pathFor(home.validatorKey())))
        .containsExactly(validator.publicKey(), next);
  }

  @Test
  void aRebuiltHomeLearnsTheEarlierKeysAndKeepsItsIdentity() throws IOException {
    Path list = PublicKeyFile.pathFor(home.validatorKey());
    Files.writeString(list, PublicKeyFile.format(List.of(validator.publicKey())));
    PublicKey earlier = newKey().publicKey();
    ValidatorKeyFiles files = new ValidatorKeyFiles(home.validatorKey());

    try (SignerConnection signer = hello(earlier, validator.publicKey())) {
      next(signer, SignerMessage.Ping.class);
    }
    assertThat(files.readPublicKeys()).containsExactly(earlier, validator.publicKey());
    assertThat(home.validatorId()).contains(new ValidatorId(validator.publicKey()));

    PublicKey other = newKey().publicKey();
    Files.writeString(list, PublicKeyFile.format(List.of(other)));
    assertThat(files.readPublicKeys()).as("the home of another validator").containsExactly(other);
  }

  /** A signer that answers pings with its current pong, unless that is empty. */
  private final class Player implements AutoCloseable {
    private final SignerConnection connection = connect(validator.publicKey());
    private final String name;
    private volatile Optional<SignerMessage.Pong> pong;

    Player(String name, boolean isShared) throws IOException {
      this.name = name;
      this.pong = Optional.of(pong(isShared, List.of()));
      Thread.startVirtualThread(this::answer);
    }

    /** The list of requests shows whose pong the node uses. */
    SignerMessage.Pong pong(boolean isShared, List<SignerMessage.UnusableKey> unusable) {
      var report = new SignerMessage.EtcdReport(name, List.of("s1", "s2"), 3, List.of());
      return new SignerMessage.Pong(
          List.of(name), unusable, 0, isShared ? Optional.of(report) : Optional.empty());
    }

    private void answer() {
      try {
        while (true) {
          long id = next(connection, SignerMessage.Ping.class).id();
          for (SignerMessage.Pong answer : pong.stream().toList()) {
            connection.write(new SignerFrame(id, answer));
          }
        }
      } catch (IOException closed) {
        // The test is over.
      }
    }

    void awaitChosen() {
      assertThat(Waiting.until(PATIENCE, () -> remote.status().awaitingApproval().contains(name)))
          .isTrue();
    }

    @Override
    public void close() {
      connection.close();
    }
  }

  @Test
  void leavesAFrozenSignerAndRepeatsItsRequestsElsewhere() throws IOException {
    try (Player first = new Player("s1", true)) {
      first.awaitChosen();
      RemoteSigner.Request request = remote.request(MESSAGE, Optional.empty());
      try (Player second = new Player("s2", true)) {
        first.pong = Optional.empty();
        second.awaitChosen();
        assertThat(remote.status().problems()).map(Rejection::code).containsExactly("signer-lost");
        assertThatThrownBy(
                () -> Waiting.until(Duration.ofSeconds(1), () -> request.poll().isPresent()))
            .isInstanceOf(SignerUnavailable.class);
      }
    }
  }

  @Test
  void leavesASignerWhoseTokenIsGone() throws IOException {
    try (Player first = new Player("s1", true)) {
      first.awaitChosen();
      try (Player second = new Player("s2", true)) {
        var gone =
            new SignerMessage.UnusableKey(
                validator.publicKey(), SignerRefused.TOKEN_AWAY, "No token.");
        first.pong = Optional.of(first.pong(true, List.of(gone)));
        second.awaitChosen();
      }
    }
  }

  @Test
  void usesNoSignerOnFilesBesideOneThatSharesItsState() throws IOException {
    try (Player restored = new Player("restored", false)) {
      restored.awaitChosen();
      try (Player shared = new Player("s1", true)) {
        var away = new SignerMessage.UnusableKey(validator.publicKey(), "etcd-away", "No etcd.");
        shared.pong = Optional.of(shared.pong(true, List.of(away)));
        shared.awaitChosen();
      }
      Waiting.until(PATIENCE, () -> !remote.status().awaitingApproval().contains("s1"));
      assertThat(remote.status().isConnected()).isFalse();
    }
  }
}
