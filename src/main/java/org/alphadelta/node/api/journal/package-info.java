/**
 * The routes with which the web console browses, explains and verifies a journal. A node serves
 * them, and so does {@code adn journal serve}. Each request does a bounded amount of work.
 */
@NullMarked
package org.alphadelta.node.api.journal;

import org.jspecify.annotations.NullMarked;
