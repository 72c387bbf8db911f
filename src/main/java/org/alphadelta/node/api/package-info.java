/**
 * The node's two HTTP ports. The public port serves queries and accepts signed transactions. The
 * admin port listens on loopback, requires a token, and asks the node to sign. One table of
 * operations drives both routing and the OpenAPI document, so they cannot disagree.
 *
 * <p>This package reaches the node only through {@link org.alphadelta.node.root.NodePort}. Start
 * with {@link org.alphadelta.node.api.RestServer} and {@link
 * org.alphadelta.node.api.http.HttpOperation}.
 */
@NullMarked
package org.alphadelta.node.api;

import org.jspecify.annotations.NullMarked;
