/**
 * The admin port's routes and tokens, and the OpenAPI documents of both ports. Every admin request
 * passes {@link org.alphadelta.node.api.admin.AdminDoor}, which checks its token and journals it.
 */
@NullMarked
package org.alphadelta.node.api.admin;

import org.jspecify.annotations.NullMarked;
