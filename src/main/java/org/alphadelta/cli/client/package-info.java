/**
 * The HTTP client through which commands query a running node, and the checks that let them use an
 * untrusted node. Read {@link org.alphadelta.cli.client.NodeHttpClient} first.
 */
@NullMarked
package org.alphadelta.cli.client;

import org.jspecify.annotations.NullMarked;
