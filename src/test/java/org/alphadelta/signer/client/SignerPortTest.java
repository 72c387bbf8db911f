package org.alphadelta.signer.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SignerPortTest {
  private static final int WELCOME = 7;

  private final KeyPair link = KeyPair.generate(new SecureRandom());
  private final List<AutoCloseable> opened = new ArrayList<>();
  private int port;

  @BeforeEach
  void listen() throws IOException {
    SignerPort listening =
        new SignerPort(
            NodeTls.of(KeyPair.generate(new SecureRandom())),
            link.publicKey(),
            (secure, plain) -> {
              try (secure) {
                secure.getOutputStream().write(WELCOME);
              }
            });
    opened.add(listening);
    listening.open(new InetSocketAddress("127.0.0.1", 0));
    port = listening.port();
  }

  @AfterEach
  void close() {
    opened.forEach(SignerPort::closeQuietly);
  }

  private Socket dial(String from) throws IOException {
    Socket socket =
        new Socket(InetAddress.getByName("127.0.0.1"), port, InetAddress.getByName(from), 0);
    opened.add(socket);
    return socket;
  }

  private static boolean isWelcome(KeyPair key, Socket socket) {
    try (SSLSocket secure = NodeTls.of(key).clientSocket(socket)) {
      return secure.getInputStream().read() == WELCOME;
    } catch (IOException closed) {
      return false;
    }
  }

  @Test
  void admitsOnlyThePinnedLinkKey() throws IOException {
    assertThat(isWelcome(KeyPair.generate(new SecureRandom()), dial("127.0.0.1"))).isFalse();
    assertThat(isWelcome(link, dial("127.0.0.1"))).isTrue();
  }

  @Test
  void aFloodDisplacesItsOwnHandshakesAndNotTheSigners() throws IOException {
    Socket slowSigner = dial("127.0.0.1");
    Socket first = dial("127.0.0.2");
    for (int i = 0; i < SignerPort.MAX_HANDSHAKES; i++) {
      dial("127.0.0.2");
    }
    assertThat(first.getInputStream().read()).isEqualTo(-1);
    assertThat(isWelcome(link, slowSigner)).isTrue();
    assertThat(isWelcome(link, dial("127.0.0.2"))).isTrue();
  }
}
