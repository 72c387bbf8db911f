/** The commands of {@code adn chaos} that list, explain, run and replay scenarios. */
@NullMarked
package org.alphadelta.chaos.cli;

import org.jspecify.annotations.NullMarked;
