/**
 * Serves a table of routes over HTTP/1.1 and limits what clients can cost the node. Jetty parses
 * requests and handles sockets. This package adds fixed deadlines, connection slots per address and
 * fair shares of time.
 *
 * <p>To add a route, read {@link org.alphadelta.api.http.Operation}. To follow a request, read
 * {@link org.alphadelta.api.http.HttpServer}, then {@link org.alphadelta.api.http.HttpGateway}.
 */
@NullMarked
package org.alphadelta.api.http;

import org.jspecify.annotations.NullMarked;
