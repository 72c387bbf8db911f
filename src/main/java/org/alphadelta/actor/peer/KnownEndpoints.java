package org.alphadelta.actor.peer;

import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the entries of the {@code AddressBook}, so that they survive when the node's actors restart
 * within the same process. This matters for a validator that runs on several machines. When one
 * machine takes over signing, its only configured peer may be the machine that just failed.
 */
public final class KnownEndpoints {
  private final Map<EndpointKey, KnownEndpoint> entries = new TreeMap<>();

  /** Returns the map itself, which only the address book may change. */
  public Map<EndpointKey, KnownEndpoint> entries() {
    return entries;
  }
}
