/**
 * The commands for holders of credits: {@code adn account}, {@code adn tx} and {@code adn block}.
 * They need a key file and the URL of any node, but no node of one's own.
 */
@NullMarked
package org.alphadelta.cli.wallet;

import org.jspecify.annotations.NullMarked;
