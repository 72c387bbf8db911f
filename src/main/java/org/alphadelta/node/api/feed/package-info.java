/** One account's transfers on both chains and across upgrades, read with one cursor. */
@NullMarked
package org.alphadelta.node.api.feed;

import org.jspecify.annotations.NullMarked;
