/** The subcommands of {@code adn validator}. */
@NullMarked
package org.alphadelta.cli.validator;

import org.jspecify.annotations.NullMarked;
