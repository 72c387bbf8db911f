package org.alphadelta.chaos.nodes.agent;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import com.typesafe.config.Config;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import org.alphadelta.node.chain.consensus.Consensus;
import scala.Option;

/**
 * An Akka mailbox that keeps the consensus actor of a Byzantine node from learning about its key's
 * votes in final blocks. The actor would stop the node at a vote that a behaviour or a twin has
 * signed (consensus rule 25). Such a vote cannot be removed from the peer's message instead,
 * because the commit certificate may need it for its quorum.
 */
public final class OwnVoteFilter implements MailboxType {
  private static final String NODE_SETTINGS = "adn-akka.conf";

  /** Akka calls this constructor by reflection. */
  @SuppressWarnings("unused")
  public OwnVoteFilter(ActorSystem.Settings settings, Config config) {}

  /** Makes this the mailbox of the node that the current thread will start. */
  static void install() {
    URL more = Objects.requireNonNull(OwnVoteFilter.class.getResource("own-vote-filter.conf"));
    Thread thread = Thread.currentThread();
    thread.setContextClassLoader(
        new ClassLoader(thread.getContextClassLoader()) {
          @Override
          protected Enumeration<URL> findResources(String name) {
            return Collections.enumeration(name.equals(NODE_SETTINGS) ? List.of(more) : List.of());
          }
        });
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Filtered(new NodeMessageQueue());
  }

  private record Filtered(MessageQueue queue) implements MessageQueue {
    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      if (!(envelope.message() instanceof Consensus.OwnSeen)) {
        queue.enqueue(receiver, envelope);
      }
    }

    @Override
    public Envelope dequeue() {
      return queue.dequeue();
    }

    @Override
    public int numberOfMessages() {
      return queue.numberOfMessages();
    }

    @Override
    public boolean hasMessages() {
      return queue.hasMessages();
    }

    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      queue.cleanUp(owner, deadLetters);
    }
  }
}
