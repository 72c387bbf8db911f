/**
 * Builds the command tree of {@code adn} from the other {@code cli} packages. Read {@link
 * org.alphadelta.cli.root.Commands} first.
 */
@NullMarked
package org.alphadelta.cli.root;

import org.jspecify.annotations.NullMarked;
