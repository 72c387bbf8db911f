/**
 * The root actor of a node, {@link org.alphadelta.actor.node.Node}, and the interface through which
 * the HTTP ports use it, {@link org.alphadelta.actor.node.NodePort}.
 *
 * <p>This package must not depend on HTTP, JSON, the command line or the upgrade code. Start
 * reading at {@link org.alphadelta.actor.node.Node}, then {@link
 * org.alphadelta.actor.node.NodeChildren}.
 */
@NullMarked
package org.alphadelta.actor.node;

import org.jspecify.annotations.NullMarked;
