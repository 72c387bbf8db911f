package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
@Tag("campaign")
class NodeTlsTest {
  private static java.security.KeyPair rsa;

  private static final KeyPair SERVER = KeyPair.ofSeed(Bytes.ofHex("11".repeat(32)));
  private static final KeyPair CLIENT = KeyPair.ofSeed(Bytes.ofHex("22".repeat(32)));
  private static final SelfSignedTrustManager TRUST = new SelfSignedTrustManager();

  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  /** What one side saw: the peer's key, the protocol and what it received. */
  private record Seen(PublicKey key, String protocol, Bytes received) {}

  @Test
  void bothSidesProveTheirKeysAndTalkInBothDirections() throws Exception {
    byte[] question = content(1, 100_000);
    byte[] answer = content(2, 100_000);
    Both both =
        connect(
            NodeTls.of(SERVER).serverEngine(), NodeTls.of(CLIENT).clientEngine(), answer, question);
    Seen server = both.server().get(20, TimeUnit.SECONDS);
    Seen client = both.client().get(20, TimeUnit.SECONDS);
    assertThat(server.key()).isEqualTo(CLIENT.publicKey());
    assertThat(client.key()).isEqualTo(SERVER.publicKey());
    assertThat(server.received()).isEqualTo(Bytes.of(question));
    assertThat(client.received()).isEqualTo(Bytes.of(answer));
    assertThat(server.protocol()).isEqualTo("TLSv1.3");
    assertThat(client.protocol()).isEqualTo("TLSv1.3");
  }

  /** Peers are charged per byte at a rate that only ChaCha20 meets before JIT compilation. */
  @Test
  void aServerChoosesChaChaThoughTheClientPrefersAes() throws Exception {
    SSLEngine outsider = ForeignTlsPeer.honest(CLIENT).engine("TLSv1.3", true);
    outsider.setEnabledCipherSuites(
        new String[] {"TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256"});

    asClient(outsider).client().get(20, TimeUnit.SECONDS);

    assertThat(outsider.getSession().getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
  }

  @Test
  void oneNodeServesAndDialsManyConnectionsWithOneContext() throws Exception {
    NodeTls server = NodeTls.of(SERVER);
    NodeTls client = NodeTls.of(CLIENT);
    for (int i = 0; i < 20; i++) {
      Both both =
          connect(server.serverEngine(), client.clientEngine(), content(i, 100), content(-i, 100));
      assertThat(both.server().get(20, TimeUnit.SECONDS).key()).isEqualTo(CLIENT.publicKey());
      assertThat(both.client().get(20, TimeUnit.SECONDS).key()).isEqualTo(SERVER.publicKey());
    }
  }

  /** A control for the rejection tests: the same test peer is accepted with a valid certificate. */
  @Test
  void acceptsAnUnknownPeerWithAValidCertificate() throws Exception {
    ForeignTlsPeer honest = ForeignTlsPeer.honest(CLIENT);
    Future<Seen> server = asClient(honest.engine("TLSv1.3", true)).server();
    assertThat(server.get(20, TimeUnit.SECONDS).key()).isEqualTo(CLIENT.publicKey());
    Future<Seen> client = asServer(honest.engine("TLSv1.3", false)).client();
    assertThat(client.get(20, TimeUnit.SECONDS).key()).isEqualTo(CLIENT.publicKey());
  }

  @ParameterizedTest
  @MethodSource("refused")
  void bothSidesRefuseAPeerWith(ForeignTlsPeer outsider) throws Exception {
    assertRefusedInBothRoles(outsider, "TLSv1.3");
  }

  @Test
  void rejectsTls12() throws Exception {
    assertRefusedInBothRoles(ForeignTlsPeer.honest(CLIENT), "TLSv1.2");
  }

  /**
   * Tests the trust manager directly, because a real handshake would fail earlier on the signature
   * scheme.
   */
  @ParameterizedTest
  @MethodSource("refused")
  void theTrustManagerItselfRefuses(ForeignTlsPeer outsider) {
    assertThatThrownBy(() -> TRUST.checkClientTrusted(outsider.certificates(), "UNKNOWN"))
        .isInstanceOf(CertificateException.class);
    assertThatThrownBy(() -> TRUST.checkServerTrusted(outsider.certificates(), "UNKNOWN"))
        .isInstanceOf(CertificateException.class);
    assertThatCode(
            () -> TRUST.checkClientTrusted(ForeignTlsPeer.honest(CLIENT).certificates(), "UNKNOWN"))
        .doesNotThrowAnyException();
  }

  @Test
  void noKeyIsKnownBeforeTheHandshake() {
    SSLSession session = NodeTls.of(SERVER).serverEngine().getSession();
    assertThatThrownBy(() -> NodeTls.peerKey(session))
        .isInstanceOf(SSLPeerUnverifiedException.class);
  }

  @Test
  void aCertificateIsAFunctionOfTheKey() throws Exception {
    X509Certificate one = NodeCertificate.of(SERVER).certificate();
    X509Certificate again = NodeCertificate.of(SERVER).certificate();
    assertThat(one.getEncoded()).isEqualTo(again.getEncoded());
    assertThat(one.getSerialNumber()).isPositive();
    assertThat(one.getSerialNumber())
        .isNotEqualTo(NodeCertificate.of(CLIENT).certificate().getSerialNumber());
    assertThat(one.getSubjectX500Principal().getName()).isEqualTo("CN=adn node");
    assertThat(NodeCertificate.keyOf(one)).contains(SERVER.publicKey());
    one.verify(one.getPublicKey());
    one.checkValidity(Date.from(Instant.parse("2099-01-01T00:00:00Z")));
  }

  @Test
  void aCopiedCertificateFailsTheHandshake() throws Exception {
    ForeignTlsPeer thief =
        new ForeignTlsPeer(
            "another's certificate",
            Optional.of(NodeCertificate.of(SERVER).privateKey()),
            ForeignTlsPeer.honest(CLIENT).chain());
    assertRefusedInBothRoles(thief, "TLSv1.3");
  }

  @BeforeAll
  static void generateRsaKey() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048); // the default size takes seconds
    rsa = generator.generateKeyPair();
  }

  static List<ForeignTlsPeer> refused() throws Exception {
    java.security.KeyPair ec = ForeignTlsPeer.generate("EC");
    java.security.KeyPair one = ForeignTlsPeer.generate("Ed25519");
    java.security.KeyPair two = ForeignTlsPeer.generate("Ed25519");
    return List.of(
        new ForeignTlsPeer("no certificate", Optional.empty(), List.of()),
        ForeignTlsPeer.with(
            "an RSA key", rsa, ForeignTlsPeer.selfSigned(rsa, rsa, "SHA256withRSA", 0)),
        ForeignTlsPeer.with(
            "an EC key", ec, ForeignTlsPeer.selfSigned(ec, ec, "SHA256withECDSA", 0)),
        ForeignTlsPeer.with(
            "an RSA signature over it",
            one,
            ForeignTlsPeer.selfSigned(one, rsa, "SHA256withRSA", 0)),
        ForeignTlsPeer.with(
            "another key's signature", one, ForeignTlsPeer.selfSigned(one, two, "Ed25519", 0)),
        ForeignTlsPeer.with(
            "another issuer", one, ForeignTlsPeer.certificate("CN=b", one, one, "Ed25519", 0)),
        ForeignTlsPeer.with(
            "an expired certificate", one, ForeignTlsPeer.selfSigned(one, one, "Ed25519", -1000)),
        ForeignTlsPeer.with(
            "a certificate of the future",
            one,
            ForeignTlsPeer.selfSigned(one, one, "Ed25519", 1000)),
        ForeignTlsPeer.with(
            "two certificates",
            one,
            ForeignTlsPeer.selfSigned(one, one, "Ed25519", 0),
            ForeignTlsPeer.selfSigned(two, two, "Ed25519", 0)));
  }

  private record Both(Future<Seen> server, Future<Seen> client) {}

  /** Connects a test peer, as the client, to a real node. */
  private Both asClient(SSLEngine peer) throws IOException {
    return connect(NodeTls.of(SERVER).serverEngine(), peer, new byte[1], new byte[1]);
  }

  /** Connects a real node to a test peer that is the server. */
  private Both asServer(SSLEngine peer) throws IOException {
    return connect(peer, NodeTls.of(SERVER).clientEngine(), new byte[1], new byte[1]);
  }

  private void assertRefusedInBothRoles(ForeignTlsPeer peer, String protocol) throws Exception {
    for (Both both :
        List.of(asClient(peer.engine(protocol, true)), asServer(peer.engine(protocol, false)))) {
      assertRefused(both.server());
      assertRefused(both.client());
    }
  }

  private Both connect(SSLEngine server, SSLEngine client, byte[] fromServer, byte[] fromClient)
      throws IOException {
    ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Future<Seen> serving =
        threads.submit(
            () -> {
              try (listening;
                  TlsConnection connection = open(listening.accept(), server)) {
                connection.handshake();
                byte[] received = connection.receive(fromClient.length);
                connection.send(fromServer);
                return seen(connection, Bytes.of(received));
              }
            });
    Future<Seen> dialling =
        threads.submit(
            () -> {
              Socket socket = new Socket(listening.getInetAddress(), listening.getLocalPort());
              try (TlsConnection connection = open(socket, client)) {
                connection.handshake();
                connection.send(fromClient);
                byte[] received = connection.receive(fromServer.length);
                return seen(connection, Bytes.of(received));
              }
            });
    return new Both(serving, dialling);
  }

  private static TlsConnection open(Socket socket, SSLEngine engine) throws IOException {
    socket.setSoTimeout(20_000);
    return new TlsConnection(socket, engine);
  }

  private static Seen seen(TlsConnection connection, Bytes received)
      throws SSLPeerUnverifiedException {
    SSLSession session = connection.engine().getSession();
    return new Seen(NodeTls.peerKey(session), session.getProtocol(), received);
  }

  private static void assertRefused(Future<Seen> side) {
    assertThatThrownBy(() -> side.get(20, TimeUnit.SECONDS))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(IOException.class)
        .cause()
        .isNotInstanceOf(SocketTimeoutException.class);
  }

  private static byte[] content(int seed, int length) {
    byte[] content = new byte[length];
    new Random(seed).nextBytes(content);
    return content;
  }
}
