/**
 * Turns journal records into the sentences of {@code adn journal explain}. Each sentence cites the
 * events that it is based on.
 *
 * <p>Read first: {@link org.alphadelta.journal.inspect.explain.Question}.
 */
@NullMarked
package org.alphadelta.journal.inspect.explain;

import org.jspecify.annotations.NullMarked;
