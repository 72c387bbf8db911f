/**
 * Akka serializers for journal events and for messages between the machines of a clustered
 * validator. Java serialization is turned off. The peer protocol is separate, in the {@code
 * protocol/wire} package.
 *
 * <p>Start with {@link org.alphadelta.node.serial.AdnSerialization} and {@link
 * org.alphadelta.node.serial.MessageSerializer}.
 */
@NullMarked
package org.alphadelta.node.serial;

import org.jspecify.annotations.NullMarked;
