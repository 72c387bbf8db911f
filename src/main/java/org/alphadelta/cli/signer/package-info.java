/** The commands of {@code adn signer} that create, run and operate a remote signer. */
@NullMarked
package org.alphadelta.cli.signer;

import org.jspecify.annotations.NullMarked;
