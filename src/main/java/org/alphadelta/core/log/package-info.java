/**
 * The node's log. Every line has a time, a level and a stable code, and is written as text or JSON.
 * Logging never blocks the caller, and each code is limited to a number of lines per minute.
 *
 * <p>Start with {@link org.alphadelta.core.log.LogCode}, which lists the lines, and {@link
 * org.alphadelta.core.log.LogAppender}, which writes them.
 */
@NullMarked
package org.alphadelta.core.log;

import org.jspecify.annotations.NullMarked;
