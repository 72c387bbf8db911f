package org.alphadelta.harness.simulator;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.alphadelta.node.cluster.machine.MachineLink;
import org.alphadelta.node.cluster.machine.MachineMessage;
import org.alphadelta.node.cluster.machine.MachinePort;
import org.alphadelta.node.cluster.machine.MembershipSettings;
import org.alphadelta.node.serial.MessageSerializer;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Takes the place of Akka Cluster. It sends serialized messages between the same addresses, so
 * relays can cut it. There is no TLS and no membership: a machine has joined once it listens.
 */
final class SimulatedLink implements MachineLink {
  private final SimulatedProcess process = SimulatedProcess.current();
  private final MessageSerializer serializer = new MessageSerializer();
  private final Map<ListenAddress, Loopback.End> outgoing = new HashMap<>();
  private final List<Loopback.End> incoming = new ArrayList<>();
  private final MachinePort machine;
  private final Loopback.Port port;
  private final InetSocketAddress bound;
  private final ListenAddress self;

  SimulatedLink(MembershipSettings settings, MachinePort machine) {
    this.machine = machine;
    try {
      this.port =
          process.simulation.network.listen(
              new InetSocketAddress(settings.host(), settings.port()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.bound = (InetSocketAddress) port.address;
    this.self =
        new ListenAddress(
            settings.host(),
            settings.advertisedPort() == 0 ? bound.getPort() : settings.advertisedPort());
  }

  @Override
  public void open(Consumer<MachineMessage> receiver) {
    machine.publishOwnEntry(new MachinePort.Listed(self, true));
    process.runOnNewThread(() -> accept(receiver));
  }

  private void accept(Consumer<MachineMessage> receiver) {
    try {
      while (true) {
        Loopback.End connection = port.accept();
        incoming.add(connection);
        process.runOnNewThread(() -> read(connection, receiver));
      }
    } catch (IOException closed) {
      List.copyOf(incoming).forEach(Loopback.End::close);
    }
  }

  private void read(Loopback.End connection, Consumer<MachineMessage> receiver) {
    try (DataInputStream in = new DataInputStream(connection.input())) {
      while (true) {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        receiver.accept((MachineMessage) serializer.fromBinary(bytes, serializer.manifest(bytes)));
      }
    } catch (NotSerializableException e) {
      process.simulation.fail(e); // all machines run the same build
    } catch (IOException ended) {
      incoming.remove(connection);
    }
  }

  /** A connection that cannot take a whole message is given up. */
  @Override
  public void send(ListenAddress to, MachineMessage.Content content) {
    byte[] bytes = serializer.toBinary(new MachineMessage(self, content));
    ByteBuffer frame =
        ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).flip();
    Loopback.End connection = outgoing.remove(to);
    try {
      if (connection == null) {
        connection =
            process.simulation.network.connect(
                bound.getAddress(), new InetSocketAddress(to.host(), to.port()));
      }
      if (!port.isClosed() && connection.writeNow(frame) == frame.capacity()) {
        outgoing.put(to, connection);
        return;
      }
    } catch (IOException down) {
      // The message is dropped.
    }
    if (connection != null) {
      connection.close();
    }
  }

  @Override
  public void close() {
    port.close();
    machine.publishOwnEntry(new MachinePort.Listed(self, false));
  }
}
