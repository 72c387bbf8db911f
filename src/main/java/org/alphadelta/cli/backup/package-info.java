/** The commands of {@code adn backup}. */
@NullMarked
package org.alphadelta.cli.backup;

import org.jspecify.annotations.NullMarked;
