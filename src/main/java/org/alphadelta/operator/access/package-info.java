/**
 * How a command reaches a home, a node and its operator: the home's files and keys, the admin port,
 * and input files. Read {@code HomeFiles} and {@code AdminAccess} first.
 *
 * <p>The command line implements {@code CommandContext}, {@code OperatorShell} and {@code
 * ProgressDisplay}, so the subsystems behind the commands need not know it.
 */
@NullMarked
package org.alphadelta.operator.access;

import org.jspecify.annotations.NullMarked;
