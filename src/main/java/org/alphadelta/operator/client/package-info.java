/**
 * The light client: the HTTP client through which commands query a running node, and the checks
 * that let them use an untrusted node. Read {@link org.alphadelta.operator.client.NodeHttpClient}
 * and {@link org.alphadelta.operator.client.LightClient} first.
 */
@NullMarked
package org.alphadelta.operator.client;

import org.jspecify.annotations.NullMarked;
