/**
 * The commands that set up and operate one node: {@code init}, {@code config}, {@code keys}, {@code
 * status}, {@code signer}, {@code tx}, {@code verify proof} and {@code version}. Read {@link
 * org.alphadelta.cli.node.InitCommand} first.
 */
@NullMarked
package org.alphadelta.cli.node;

import org.jspecify.annotations.NullMarked;
