package org.alphadelta.harness.simulator;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketImpl;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A blocking socket or server socket on the simulated machine. Of the options, only the read
 * timeout has an effect.
 */
final class SimulatedSocket extends SocketImpl {
  private final Loopback network = Simulation.current().network;
  private InetAddress local = InetAddress.getLoopbackAddress();
  private Optional<Loopback.Port> listening = Optional.empty();
  private Optional<Loopback.End> end = Optional.empty();
  private int timeoutMillis;

  @Override
  protected void create(boolean stream) {}

  @Override
  protected void bind(InetAddress host, int wanted) {
    local = host;
    address = host;
    localport =
        ((InetSocketAddress) network.assignPortIfZero(new InetSocketAddress(host, wanted)))
            .getPort();
  }

  @Override
  protected void listen(int backlog) throws IOException {
    listening = Optional.of(network.listen(new InetSocketAddress(local, localport)));
  }

  @Override
  protected void accept(SocketImpl accepted) throws IOException {
    ((SimulatedSocket) accepted).attachConnection(listening.orElseThrow().accept());
  }

  @Override
  protected void connect(SocketAddress to, int timeout) throws IOException {
    attachConnection(network.connect(local, to));
  }

  @Override
  protected void connect(String host, int to) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void connect(InetAddress host, int to) {
    throw new UnsupportedOperationException();
  }

  private void attachConnection(Loopback.End connected) {
    end = Optional.of(connected);
    InetSocketAddress remote = (InetSocketAddress) connected.peer().address;
    address = remote.getAddress();
    port = remote.getPort();
    localport = ((InetSocketAddress) connected.address).getPort();
    setOption(SO_TIMEOUT, timeoutMillis);
  }

  @Override
  protected InputStream getInputStream() {
    return end.orElseThrow().input();
  }

  @Override
  protected OutputStream getOutputStream() {
    return end.orElseThrow();
  }

  @Override
  protected int available() {
    return 0;
  }

  @Override
  protected void shutdownInput() {}

  @Override
  protected void shutdownOutput() {
    end.ifPresent(Loopback.End::stopWriting);
  }

  @Override
  protected void sendUrgentData(int data) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setOption(int option, Object value) {
    if (option == SO_TIMEOUT) {
      timeoutMillis = (Integer) value;
      end.ifPresent(
          own ->
              own.timeoutNanos =
                  timeoutMillis == 0
                      ? WaitList.FOREVER
                      : TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }
  }

  @Override
  public Object getOption(int option) {
    return switch (option) {
      case SO_TIMEOUT -> timeoutMillis;
      case SO_BINDADDR -> local;
      default -> false;
    };
  }

  @Override
  protected void close() {
    listening.ifPresent(Loopback.Port::close);
    end.ifPresent(Loopback.End::close);
  }
}
