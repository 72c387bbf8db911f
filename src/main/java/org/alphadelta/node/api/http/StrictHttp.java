package org.alphadelta.node.api.http;

import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * Configures Jetty's HTTP/1.1 parser. It rejects requests that a proxy could read differently from
 * the node, and it limits the size of a request head.
 */
final class StrictHttp extends HttpConnectionFactory {
  private static final int MAX_HEAD_BYTES = 16 * 1024;
  private static final int MAX_FIELDS = 48;

  StrictHttp() {
    HttpConfiguration http = getHttpConfiguration();
    http.setHttpCompliance(HttpCompliance.STRICT);
    // A path is split before it is decoded and never names a file, so no segment is ambiguous.
    http.setUriCompliance(
        UriCompliance.from(UriCompliance.AMBIGUOUS_VIOLATIONS)
            .with("segments", UriCompliance.Violation.ILLEGAL_PATH_CHARACTERS));
    http.setRequestHeaderSize(MAX_HEAD_BYTES);
    http.setHeaderCacheSize(0); // Jetty would keep a cache for each connection
    http.setSendServerVersion(false);
  }

  /**
   * Limits the number of header fields, for which Jetty has no setting. Thousands of tiny fields on
   * each connection would fill a small heap.
   */
  @Override
  public Connection newConnection(Connector connector, EndPoint endPoint) {
    HttpConnection connection =
        new HttpConnection(getHttpConfiguration(), connector, endPoint) {
          @Override
          protected RequestHandler newRequestHandler() {
            return new RequestHandler() {
              private int fields;

              @Override
              public void parsedHeader(HttpField field) {
                if (++fields > MAX_FIELDS) {
                  throw new HttpException.RuntimeException(
                      Status.BAD_REQUEST.code(), "more than " + MAX_FIELDS + " header fields");
                }
                super.parsedHeader(field);
              }

              @Override
              public boolean headerComplete() {
                fields = 0;
                return super.headerComplete();
              }

              @Override
              public void parsedTrailer(HttpField field) {
                // No route uses trailers, so they are not stored.
              }
            };
          }
        };
    return configure(connection, connector, endPoint);
  }
}
