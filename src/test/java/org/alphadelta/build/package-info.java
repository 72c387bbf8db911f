/**
 * Tests that check the contents of the three build variants. They run Maven and inspect the jars,
 * without using the node's classes.
 */
@NullMarked
package org.alphadelta.build;

import org.jspecify.annotations.NullMarked;
