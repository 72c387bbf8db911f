package org.alphadelta.harness.simulator;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.node.cluster.MachineDirectory;
import org.alphadelta.node.cluster.MachineLink;
import org.alphadelta.node.cluster.MachineMessage;
import org.alphadelta.node.cluster.MembershipSettings;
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
  private final MachineDirectory machine;
  private final MembershipSettings settings;
  private Optional<Loopback.Port> listening = Optional.empty();
  private Optional<Consumer<MachineMessage>> unopened = Optional.empty();

  SimulatedLink(MembershipSettings settings, MachineDirectory machine) {
    this.machine = machine;
    this.settings = settings;
  }

  /** Like the real link, it tries again while its port is taken. */
  @Override
  public void open(Consumer<MachineMessage> receiver) {
    try {
      Loopback.Port port =
          process.simulation.network.listen(
              new InetSocketAddress(settings.host(), settings.port()));
      listening = Optional.of(port);
      machine.publishOwnEntry(new MachineDirectory.Listed(advertisedAddress(port), true));
      process.runOnNewThread(() -> accept(port, receiver));
    } catch (IOException taken) {
      unopened = Optional.of(receiver);
    }
  }

  private ListenAddress advertisedAddress(Loopback.Port port) {
    int bound = ((InetSocketAddress) port.address).getPort();
    return new ListenAddress(
        settings.host(), settings.advertisedPort() == 0 ? bound : settings.advertisedPort());
  }

  private void accept(Loopback.Port port, Consumer<MachineMessage> receiver) {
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
    if (listening.isEmpty()) {
      unopened.ifPresent(this::open);
      return;
    }
    Loopback.Port port = listening.get();
    byte[] bytes = serializer.toBinary(new MachineMessage(advertisedAddress(port), content));
    ByteBuffer frame =
        ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).flip();
    Loopback.End connection = outgoing.remove(to);
    try {
      if (connection == null) {
        connection =
            process.simulation.network.connect(
                ((InetSocketAddress) port.address).getAddress(),
                new InetSocketAddress(to.host(), to.port()));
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
    listening.ifPresent(
        port -> {
          port.close();
          machine.publishOwnEntry(new MachineDirectory.Listed(advertisedAddress(port), false));
        });
  }
}
