package org.alphadelta.node.runtime;

import akka.actor.NoSerializationVerificationNeeded;

/**
 * Marks messages that never leave this machine, because they hold connections, ledger views or
 * large byte arrays. They have no codec, and Akka skips its serialization check for them.
 */
public interface LocalMessage extends NoSerializationVerificationNeeded {}
