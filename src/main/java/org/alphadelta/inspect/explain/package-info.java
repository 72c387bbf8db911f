/**
 * Turns journal records into the sentences of {@code adn journal explain}. Each sentence cites the
 * events that it is based on.
 *
 * <p>Read first: {@link org.alphadelta.inspect.explain.Question}.
 */
@NullMarked
package org.alphadelta.inspect.explain;

import org.jspecify.annotations.NullMarked;
