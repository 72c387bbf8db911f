/** {@code adn debug}, which collects the files for a bug report and changes the log levels. */
@NullMarked
package org.alphadelta.cli.debug;

import org.jspecify.annotations.NullMarked;
