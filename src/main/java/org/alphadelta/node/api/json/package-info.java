/**
 * The JSON bodies of the public and admin ports, as records. The server writes them, the command
 * line and the tools read them, and the OpenAPI schemas are generated from them.
 *
 * <p>Read {@link org.alphadelta.node.api.json.Json} first: it defines how Java types map to JSON.
 * The names and the order of the record components are part of the public interface. This package
 * does not depend on the actors or on HTTP.
 */
@NullMarked
package org.alphadelta.node.api.json;

import org.jspecify.annotations.NullMarked;
