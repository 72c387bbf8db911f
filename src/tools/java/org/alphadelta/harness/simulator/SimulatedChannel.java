package org.alphadelta.harness.simulator;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Optional;
import java.util.Set;

/** A socket channel on the simulated machine. It never blocks, and ignores all options. */
final class SimulatedChannel extends SocketChannel {
  private Optional<Loopback.End> end;

  SimulatedChannel(Optional<Loopback.End> end) {
    super(SelectorProvider.provider());
    this.end = end;
  }

  Loopback.End end() {
    return end.orElseThrow(NotYetConnectedException::new);
  }

  @Override
  public boolean connect(SocketAddress to) throws IOException {
    end = Optional.of(Simulation.current().network.connect(InetAddress.getLoopbackAddress(), to));
    return true;
  }

  @Override
  public boolean isConnected() {
    return end.isPresent();
  }

  @Override
  public boolean finishConnect() {
    return isConnected();
  }

  @Override
  public boolean isConnectionPending() {
    return false;
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    return end().readNow(into);
  }

  @Override
  public long read(ByteBuffer[] into, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    return end().writeNow(from);
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SocketAddress getLocalAddress() {
    return end().address;
  }

  @Override
  public SocketAddress getRemoteAddress() {
    return end().peer().address;
  }

  @Override
  public Socket socket() {
    return new Socket() {
      @Override
      public SocketAddress getRemoteSocketAddress() {
        return getRemoteAddress();
      }
    };
  }

  @Override
  public SocketChannel bind(SocketAddress local) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SocketChannel shutdownInput() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SocketChannel shutdownOutput() {
    throw new UnsupportedOperationException();
  }

  @Override
  public <T> SocketChannel setOption(SocketOption<T> name, T value) {
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return Set.of();
  }

  @Override
  protected void implConfigureBlocking(boolean blocks) {}

  @Override
  protected void implCloseSelectableChannel() {
    end.ifPresent(Loopback.End::close);
  }

  /** A listening channel, which always blocks. */
  static final class Server extends ServerSocketChannel {
    private Optional<Loopback.Port> port = Optional.empty();

    Server() {
      super(SelectorProvider.provider());
    }

    @Override
    public ServerSocketChannel bind(SocketAddress local, int backlog) throws IOException {
      port = Optional.of(Simulation.current().network.listen(local));
      return this;
    }

    @Override
    public ServerSocket socket() {
      return new ServerSocket(new SimulatedSocket()) {
        @Override
        public void bind(SocketAddress local, int backlog) throws IOException {
          Server.this.bind(local, backlog);
        }
      };
    }

    @Override
    public SocketChannel accept() throws IOException {
      return new SimulatedChannel(Optional.of(port.orElseThrow().accept()));
    }

    @Override
    public SocketAddress getLocalAddress() {
      return port.orElseThrow().address;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
      return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
      return Set.of();
    }

    @Override
    protected void implConfigureBlocking(boolean blocks) {
      throw new UnsupportedOperationException();
    }

    @Override
    protected void implCloseSelectableChannel() {
      port.ifPresent(Loopback.Port::close);
    }
  }
}
