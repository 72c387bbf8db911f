package org.alphadelta.harness.simulator;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Optional;
import javax.net.SocketFactory;

/** The JDK's sockets, channels and selectors, on the {@link Loopback} of the simulated machine. */
public final class SocketCalls {
  private SocketCalls() {}

  @Replaces(value = Socket.class, name = Replaces.CONSTRUCTOR)
  public static Socket newSocket() throws SocketException {
    return new Socket(new SimulatedSocket()) {};
  }

  @Replaces(value = Socket.class, name = Replaces.CONSTRUCTOR)
  public static Socket newSocket(InetAddress host, int port) throws IOException {
    Socket socket = newSocket();
    socket.connect(new InetSocketAddress(host, port));
    return socket;
  }

  @Replaces(SocketFactory.class)
  public static Socket createSocket(SocketFactory self) throws IOException {
    return self.equals(SocketFactory.getDefault()) ? newSocket() : self.createSocket();
  }

  @Replaces(value = ServerSocket.class, name = Replaces.CONSTRUCTOR)
  public static ServerSocket newServerSocket() {
    return new ServerSocket(new SimulatedSocket()) {
      @Override
      public Socket accept() throws IOException {
        Socket socket = newSocket();
        implAccept(socket);
        return socket;
      }
    };
  }

  @Replaces(value = ServerSocket.class, name = Replaces.CONSTRUCTOR)
  public static ServerSocket newServerSocket(int port, int backlog, InetAddress host)
      throws IOException {
    ServerSocket socket = newServerSocket();
    socket.bind(new InetSocketAddress(host, port));
    return socket;
  }

  @Replaces(value = SocketChannel.class, name = "open")
  public static SocketChannel openChannel() {
    return new SimulatedChannel(Optional.empty());
  }

  @Replaces(value = SocketChannel.class, name = "open")
  public static SocketChannel openChannel(SocketAddress to) throws IOException {
    SocketChannel channel = openChannel();
    channel.connect(to);
    return channel;
  }

  @Replaces(value = ServerSocketChannel.class, name = "open")
  public static ServerSocketChannel openServerChannel() {
    return new SimulatedChannel.Server();
  }

  @Replaces(value = ServerSocketChannel.class, name = "open")
  public static ServerSocketChannel openServerChannel(ProtocolFamily family) {
    return openServerChannel();
  }

  @Replaces(value = Selector.class, name = "open")
  public static Selector openSelector() {
    return new SimulatedSelector();
  }

  @Replaces(Channels.class)
  public static InputStream newInputStream(ReadableByteChannel channel) {
    return channel instanceof SimulatedChannel own
        ? own.end().input()
        : Channels.newInputStream(channel);
  }

  @Replaces(Channels.class)
  public static OutputStream newOutputStream(WritableByteChannel channel) {
    return channel instanceof SimulatedChannel own ? own.end() : Channels.newOutputStream(channel);
  }

  /** The simulated machine has no name service. */
  @Replaces(InetAddress.class)
  public static InetAddress[] getAllByName(String host) throws UnknownHostException {
    if (host.equals("localhost")) {
      return new InetAddress[] {InetAddress.getLoopbackAddress()};
    }
    if (!InetAddresses.isInetAddress(host)) {
      throw new UnknownHostException(host);
    }
    return InetAddress.getAllByName(host);
  }
}
