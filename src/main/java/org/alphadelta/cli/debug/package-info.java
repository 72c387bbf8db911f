/** {@code adn debug dump}, which collects the files for a bug report. */
@NullMarked
package org.alphadelta.cli.debug;

import org.jspecify.annotations.NullMarked;
