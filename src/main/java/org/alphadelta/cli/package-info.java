/**
 * The base of the {@code adn} command line: output as text or JSON, error reporting, and access to
 * a home directory. The commands themselves are in the subpackages.
 *
 * <p>Commands parse and print, and leave the rules to subsystems such as {@code operator/wallet}.
 * They do not depend on actors or on the HTTP server. Read {@link org.alphadelta.cli.AdnCommand}
 * first, then {@link org.alphadelta.cli.root.Commands}.
 */
@NullMarked
package org.alphadelta.cli;

import org.jspecify.annotations.NullMarked;
