/** Reads what people write: {@code UserText} decodes a file, and {@code Hocon} parses settings. */
@NullMarked
package org.alphadelta.core.text;

import org.jspecify.annotations.NullMarked;
