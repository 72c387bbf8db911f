package org.alphadelta.node.api.http;

import com.google.common.collect.Maps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the connections of each admin token. A connection joins its token's pool with its first
 * request, and from then on only that token's own connections can displace it. A connection carries
 * one request at a time, so this also limits a token's requests, and tokens share no queue.
 * Thread-safe.
 */
final class CallerConnections {
  static final int PER_NAMED_TOKEN = 16;
  static final int FOR_OWNER = 64;

  /** The name of the token that each connection has last shown, the least recently used first. */
  private final Map<ClientConnection, String> callers = new LinkedHashMap<>();

  static int limit(Call.Caller caller) {
    return caller.isOwner() ? FOR_OWNER : PER_NAMED_TOKEN;
  }

  /**
   * Returns whether a connection's request may go on. If the caller is at its limit, its longest
   * idle connection is closed. If none is idle, the request is refused.
   */
  synchronized boolean tryAdmit(ClientConnection connection, Call.Caller caller) {
    callers.remove(connection);
    callers.keySet().removeIf(other -> !other.isOpen());
    List<ClientConnection> own =
        List.copyOf(Maps.filterValues(callers, caller.name()::equals).keySet());
    boolean hasRoom = own.size() < limit(caller);
    for (int i = 0; i < own.size() && !hasRoom; i++) {
      hasRoom = own.get(i).tryEvict();
    }
    if (!hasRoom || !connection.tryMarkAsAdmin()) {
      return false;
    }
    callers.put(connection, caller.name());
    return true;
  }
}
