/**
 * Serves a table of routes over HTTP/1.1 and limits the resources that clients can use. Jetty
 * parses requests and handles sockets. This package adds request deadlines, limits per client (also
 * behind trusted proxies), and a limit on the time that the node spends on remote clients, which
 * they share by subnet and address.
 *
 * <p>To add a route, read {@link org.alphadelta.node.api.http.HttpOperation}. To follow a request,
 * read {@link org.alphadelta.node.api.http.HttpServer}, then {@link
 * org.alphadelta.node.api.http.HttpGateway}.
 */
@NullMarked
package org.alphadelta.node.api.http;

import org.jspecify.annotations.NullMarked;
