/** State trees as files, from which a new node or a new chain starts. */
@NullMarked
package org.alphadelta.storage.chain.snapshot;

import org.jspecify.annotations.NullMarked;
