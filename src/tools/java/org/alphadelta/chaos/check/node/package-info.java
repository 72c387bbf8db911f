/**
 * Properties of single nodes: they do not crash, keep their files, and tell the truth in their
 * journals and conditions.
 */
@NullMarked
package org.alphadelta.chaos.check.node;

import org.jspecify.annotations.NullMarked;
