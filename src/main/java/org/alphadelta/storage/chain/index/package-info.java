/** The indexes that find a block by its hash, by a transaction or by an account. */
@NullMarked
package org.alphadelta.storage.chain.index;

import org.jspecify.annotations.NullMarked;
