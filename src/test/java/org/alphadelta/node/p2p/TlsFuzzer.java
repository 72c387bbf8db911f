package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.node.p2p.socket.TlsChannel;

/**
 * Jazzer target for the TLS records that a peer sends; {@code .ci/campaign 1h fuzz} runs it.
 *
 * <p>The first byte of an input selects the side under attack and how far an honest handshake gets.
 * The remaining bytes are then written to the socket. {@link TlsChannel} must deliver no content
 * from them and may only fail with an {@link SSLException}.
 */
public final class TlsFuzzer {
  private static final int HANDSHAKE_FLIGHTS = 3;
  private static final NodeTls TLS = NodeTls.of(KeyPair.generate(new SecureRandom()));
  private static ServerSocketChannel listener;

  private TlsFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    // Unlike TCP, this does not run out of ports at thousands of connections a second.
    listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null);
    ((UnixDomainSocketAddress) listener.getLocalAddress()).getPath().toFile().deleteOnExit();
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    if (input.length == 0) {
      return;
    }
    try (SocketChannel dialed = SocketChannel.open(listener.getLocalAddress());
        SocketChannel accepted = listener.accept()) {
      dialed.configureBlocking(false);
      accepted.configureBlocking(false);
      TlsChannel client = new TlsChannel(dialed, TLS.clientEngine(), Runnable::run, () -> {});
      TlsChannel server = new TlsChannel(accepted, TLS.serverEngine(), Runnable::run, () -> {});
      int flights = input[0] & HANDSHAKE_FLIGHTS;
      for (int flight = 0; flight < flights; flight++) {
        drain(client);
        drain(server);
      }
      assertThat(server.peerKey().isPresent()).isEqualTo(flights >= 2);
      boolean attacksServer = input[0] >= 0;
      (attacksServer ? dialed : accepted).write(ByteBuffer.wrap(input, 1, input.length - 1));
      try {
        drain(attacksServer ? server : client);
      } catch (SSLException refused) {
        // The node closes the connection.
      }
    }
  }

  private static void drain(TlsChannel channel) throws IOException {
    Optional<TlsChannel.Decrypted> record;
    do {
      channel.flush();
      channel.fillInputBuffer();
      record = channel.decryptNextRecord();
      record.ifPresent(read -> assertThat(read.content().size()).isZero());
    } while (record.isPresent());
  }

  /** Writes the seed corpus, a real ClientHello at every stage, into the given directory. */
  public static void main(String[] arguments) throws IOException {
    ByteBuffer input = ByteBuffer.allocate(1 << 15).position(1);
    TLS.clientEngine().wrap(ByteBuffer.allocate(0), input);
    for (int stage : new int[] {0, 1, 2, 3, -4, -3, -2, -1}) {
      input.put(0, (byte) stage);
      Files.write(
          Path.of(arguments[0], "seed" + stage), Arrays.copyOf(input.array(), input.position()));
    }
  }
}
