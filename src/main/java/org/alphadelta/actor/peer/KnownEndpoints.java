package org.alphadelta.actor.peer;

import java.util.Map;
import java.util.TreeMap;

/**
 * The entries of the {@link AddressBook}, kept across node restarts within a process. A machine
 * that takes over signing in a cluster needs them, because its only configured peer may be the
 * machine that failed.
 */
public final class KnownEndpoints {
  final Map<AddressBook.Entry, KnownEndpoint> entries = new TreeMap<>();
}
