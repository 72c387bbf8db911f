package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * A request from the governance actor to sign a payload, such as a vote, with the validator key and
 * submit it as a transaction on Alpha.
 */
public record Submission(
    Payload payload, RequestDeadline deadline, Optional<ActorRef<CommandResult>> replyTo)
    implements LocalMessage {
  /** Submits a decision that already stands, and so has no deadline. */
  public Submission(Payload payload, Optional<ActorRef<CommandResult>> replyTo) {
    this(payload, RequestDeadline.NEVER, replyTo);
  }
}
