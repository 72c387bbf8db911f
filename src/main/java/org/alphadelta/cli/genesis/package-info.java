/**
 * The commands {@code adn genesis} and {@code adn verify certificate}. They create and verify the
 * genesis blocks of Alpha and Delta, and upgrade certificates (files that prove that an upgrade was
 * approved). Read {@link org.alphadelta.cli.genesis.GenesisCommandGroup} first.
 */
@NullMarked
package org.alphadelta.cli.genesis;

import org.jspecify.annotations.NullMarked;
