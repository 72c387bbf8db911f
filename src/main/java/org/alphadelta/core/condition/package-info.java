/** Conditions: the states of a node that its operator should know about or must act on. */
@NullMarked
package org.alphadelta.core.condition;

import org.jspecify.annotations.NullMarked;
