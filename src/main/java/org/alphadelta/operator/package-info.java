/**
 * The work that commands do outside a running node, such as a backup, a payment or the founding of
 * a network.
 *
 * <p>Nothing here parses a command line or formats a result. That is left to {@code cli}.
 */
@NullMarked
package org.alphadelta.operator;

import org.jspecify.annotations.NullMarked;
