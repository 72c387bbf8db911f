/**
 * The entry point of {@code adn}. It wires configuration, keys, actors and HTTP ports into a
 * running node, and contains no protocol rules.
 *
 * <p>Start with {@link org.alphadelta.app.Main} and {@link org.alphadelta.app.NodeProcess}.
 */
@NullMarked
package org.alphadelta.app;

import org.jspecify.annotations.NullMarked;
