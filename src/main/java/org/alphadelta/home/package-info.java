/**
 * Operations that change the home directory of a stopped node: the check before a start, the
 * repair, pruning and copying of the journal, and the takeover of a home after an upgrade to
 * mainnet. The caller holds the home's lock. Code that only reads a home is in {@code inspect}.
 *
 * <p>Read first: {@link org.alphadelta.home.StartCheck}.
 */
@NullMarked
package org.alphadelta.home;

import org.jspecify.annotations.NullMarked;
