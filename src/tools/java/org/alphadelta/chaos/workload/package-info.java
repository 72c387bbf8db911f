/** What the clients of a run send: the interface for users, and the built-in workload. */
@NullMarked
package org.alphadelta.chaos.workload;

import org.jspecify.annotations.NullMarked;
