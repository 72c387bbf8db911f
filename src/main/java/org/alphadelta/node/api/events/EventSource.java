package org.alphadelta.node.api.events;

import java.util.List;
import org.alphadelta.node.api.json.Topic;

/** Reads the events of some topics. A source keeps no state for a client. */
interface EventSource {
  List<Topic> topics();

  /** Moves a new client's cursor behind everything that has happened so far. */
  void skipToEnd(EventCursor cursor);

  /** Returns whether {@link #readInto} may move the cursor. Does not block or read the disk. */
  boolean hasNewEvents(EventCursor cursor);

  /** Adds the next events to a batch. May block, so it runs on the request's own thread. */
  void readInto(EventBatch batch);
}
