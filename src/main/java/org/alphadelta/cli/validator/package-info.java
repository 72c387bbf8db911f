/**
 * The subcommands of {@code adn validator}, and those of {@code adn proposal} that propose a change
 * of the validators or parameters.
 */
@NullMarked
package org.alphadelta.cli.validator;

import org.jspecify.annotations.NullMarked;
