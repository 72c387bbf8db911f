/** The users of a network under test: clients that send transfers, payers and an exchange. */
@NullMarked
package org.alphadelta.chaos.clients;

import org.jspecify.annotations.NullMarked;
