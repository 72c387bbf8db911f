package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.ledger.Payload;

/**
 * A payload to sign with the validator's key and the next sequence number on Alpha, and to send:
 * the governor's answer to the state of that chain.
 */
public record Submission(Payload payload, Optional<ActorRef<CommandResult>> replyTo)
    implements LocalMessage {}
