/**
 * Operations that change the home directory of a stopped node. They check the files before a start,
 * repair or copy the journal, and prepare the home for the mainnet build after an upgrade to
 * mainnet. The caller holds the home's lock. Code that only reads a home is in {@code
 * journal/inspect}.
 *
 * <p>Read first: {@link org.alphadelta.node.home.StartCheck}.
 */
@NullMarked
package org.alphadelta.node.home;

import org.jspecify.annotations.NullMarked;
