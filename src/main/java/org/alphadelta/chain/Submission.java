package org.alphadelta.chain;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.ledger.Payload;
import org.alphadelta.runtime.CommandResult;
import org.alphadelta.runtime.LocalMessage;

/**
 * A request from the governance actor to sign a payload, such as a vote, with the validator key and
 * submit it as a transaction on Alpha.
 */
public record Submission(Payload payload, Optional<ActorRef<CommandResult>> replyTo)
    implements LocalMessage {}
