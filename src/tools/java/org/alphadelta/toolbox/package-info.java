/**
 * Joins the commands of the tools to those of the node. This code is not part of the node's jar.
 * Read {@link org.alphadelta.toolbox.ToolboxMain} first.
 */
@NullMarked
package org.alphadelta.toolbox;

import org.jspecify.annotations.NullMarked;
