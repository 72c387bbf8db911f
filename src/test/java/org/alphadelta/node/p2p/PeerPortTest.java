package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.harness.Ports;
import org.alphadelta.node.p2p.socket.AcceptPause;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated // a process that another test starts holds a copy of the listening socket for a moment
class PeerPortTest {
  private static final String HERE = "127.0.3.1";

  @Test
  void aConnectionThatComesAsThePortEndsIsClosed() throws IOException {
    AcceptPause pause = new AcceptPause(AcceptPause.Descriptors::ofProcess);
    int port = Ports.free(1, (int) ProcessHandle.current().pid()).getFirst();
    for (int round = 0; round < 500; round++) {
      PeerPort open = PeerPort.open(new ListenAddress(HERE, port), accepted -> {}, pause);
      List<Socket> dialers = new ArrayList<>();
      for (int i = 0; i <= round % 4; i++) {
        dialers.add(new Socket());
        dialers.getLast().connect(new InetSocketAddress(HERE, port));
      }

      open.stopListening();

      for (Socket dialer : dialers) {
        awaitEnd(dialer);
      }
    }
  }

  private static void awaitEnd(Socket dialer) throws IOException {
    try (dialer) {
      dialer.setSoTimeout((int) ListeningNode.PATIENCE.toMillis());
      // The kernel silently drops a half-open connection, so write to provoke a reset.
      dialer.getOutputStream().write(0);
      assertThat(dialer.getInputStream().read()).isEqualTo(-1);
    } catch (SocketException reset) {
      // A reset also means that the connection is closed.
    }
  }
}
