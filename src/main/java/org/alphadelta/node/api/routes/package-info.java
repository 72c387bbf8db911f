/**
 * The handlers of the public and admin ports. Each {@code *Routes} class lists its operations,
 * queries the node through {@link org.alphadelta.node.root.NodePort}, and maps the result to a
 * record of {@link org.alphadelta.node.api.json}.
 *
 * <p>Read {@link org.alphadelta.node.api.routes.ChainRoutes} first. {@link
 * org.alphadelta.node.api.admin.OpenApi} describes the same operations as an OpenAPI document.
 */
@NullMarked
package org.alphadelta.node.api.routes;

import org.jspecify.annotations.NullMarked;
