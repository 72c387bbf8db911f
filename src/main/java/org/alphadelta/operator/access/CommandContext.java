package org.alphadelta.operator.access;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.verify.SemanticCheck;

/** The facts about the operator and the running build that a subsystem needs to serve a command. */
public interface CommandContext {
  OperatorShell shell();

  /** Returns the codecs of all journal events. This loads every event's class. */
  EventCodecs codecs();

  /** Returns the checks that a journal's events are consistent with each other. */
  List<Supplier<SemanticCheck>> checks();

  /** Returns whether this build can run the given network. */
  boolean canRun(NetworkId network);
}
