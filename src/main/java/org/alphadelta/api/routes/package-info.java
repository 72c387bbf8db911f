/**
 * The handlers of the public and admin ports. Each {@code *Routes} class lists its operations,
 * queries the node through {@link org.alphadelta.node.NodePort}, and maps the result to a record of
 * {@link org.alphadelta.api.json}.
 *
 * <p>Read {@link org.alphadelta.api.routes.ChainRoutes} first. {@link
 * org.alphadelta.api.routes.OpenApi} describes the same operations as an OpenAPI document.
 */
@NullMarked
package org.alphadelta.api.routes;

import org.jspecify.annotations.NullMarked;
