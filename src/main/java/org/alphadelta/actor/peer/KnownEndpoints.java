package org.alphadelta.actor.peer;

import java.util.Map;
import java.util.TreeMap;

/**
 * The entries of an {@link AddressBook}, which outlive it in a process that runs one node after
 * another: a machine that takes the seat may have been told of no peer but the one that is lost.
 */
public final class KnownEndpoints {
  final Map<AddressBook.Entry, KnownEndpoint> entries = new TreeMap<>();
}
