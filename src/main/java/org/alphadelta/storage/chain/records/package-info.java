/**
 * The keys of a chain's LevelDB, the checksums of its records, and the settings that say how much a
 * store keeps.
 */
@NullMarked
package org.alphadelta.storage.chain.records;

import org.jspecify.annotations.NullMarked;
