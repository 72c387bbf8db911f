/**
 * Properties of consensus: agreement, valid blocks, progress, and the conduct of honest validators.
 */
@NullMarked
package org.alphadelta.chaos.check.consensus;

import org.jspecify.annotations.NullMarked;
