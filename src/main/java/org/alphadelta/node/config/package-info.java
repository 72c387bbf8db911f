/**
 * Loads and validates a node's configuration file and its pin file (the list of validators trusted
 * to vouch for a genesis), and describes the running build. This package does not depend on the
 * code that uses the values.
 *
 * <p>Start with {@link org.alphadelta.node.config.ConfigKeys}, {@link
 * org.alphadelta.node.config.NodeConfig} and {@link org.alphadelta.node.config.PinFile}.
 */
@NullMarked
package org.alphadelta.node.config;

import org.jspecify.annotations.NullMarked;
