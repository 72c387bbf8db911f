/**
 * The commands {@code adn genesis} and {@code adn certificate}, which create and verify genesis
 * pairs and upgrade certificates. Read {@link org.alphadelta.cli.genesis.GenesisCommandGroup}
 * first.
 */
@NullMarked
package org.alphadelta.cli.genesis;

import org.jspecify.annotations.NullMarked;
