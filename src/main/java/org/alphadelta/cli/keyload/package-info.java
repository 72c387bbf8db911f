/** Opens the keys of a signer, from files or tokens, for the commands that sign with them. */
@NullMarked
package org.alphadelta.cli.keyload;

import org.jspecify.annotations.NullMarked;
