package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.ledger.Payload;

/**
 * The governor's request to sign a payload with the validator key and submit it as a transaction on
 * Alpha.
 */
public record Submission(Payload payload, Optional<ActorRef<CommandResult>> replyTo)
    implements LocalMessage {}
