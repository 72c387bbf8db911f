/**
 * The root actor of a node, {@link org.alphadelta.node.root.Node}, and the interface through which
 * the HTTP ports use it, {@link org.alphadelta.node.root.NodePort}.
 *
 * <p>This package must not depend on HTTP, JSON, the command line or the upgrade code. Start
 * reading at {@link org.alphadelta.node.root.Node}, then {@link
 * org.alphadelta.node.root.NodeChildren}.
 */
@NullMarked
package org.alphadelta.node.root;

import org.jspecify.annotations.NullMarked;
