package org.alphadelta.node.api.http;

import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A bound HTTP port. Closing it ends its connections. */
public interface HttpPort extends AutoCloseable {
  /** Binds ports. A node uses {@link HttpServer#listen}. */
  @FunctionalInterface
  interface Binder<P extends HttpPort> {
    /**
     * Binds a port, or a free one for port 0. Clients wait until it {@linkplain HttpPort#serve
     * serves}.
     *
     * @throws BindFailure if the address is in use, or not one of this machine
     */
    P listen(
        String host,
        int port,
        HttpGateway gateway,
        ConnectionEviction slots,
        Optional<SSLContext> tls);
  }

  /** Begins to respond, and returns this port. */
  HttpPort serve();

  int port();

  @Override
  void close();
}
