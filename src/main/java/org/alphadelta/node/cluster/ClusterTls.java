package org.alphadelta.node.cluster;

import akka.actor.ActorSystem;
import akka.actor.setup.Setup;
import akka.remote.artery.tcp.SSLEngineProvider;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.NodeTls;
import scala.Option;

/**
 * Provides TLS between the machines of a clustered validator. Each accepts only the node keys of
 * its siblings. Connections between different operators use {@code crypto.NodeTls} directly.
 */
public final class ClusterTls implements SSLEngineProvider {
  private final Identity identity;

  /** Called by Akka through reflection. {@code adn-cluster.conf} names this class. */
  public ClusterTls(ActorSystem system) {
    identity =
        system
            .settings()
            .setup()
            .get(Identity.class)
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "The actor system was started without a ClusterTls.Identity"));
  }

  /** This machine's TLS contexts, and the keys that it accepts. */
  public static final class Identity extends Setup {
    private final NodeTls tls;
    private final Set<PublicKey> accepted;

    public Identity(NodeTls tls, Set<PublicKey> accepted) {
      this.tls = tls;
      this.accepted = Set.copyOf(accepted);
    }
  }

  @Override
  public SSLEngine createServerSSLEngine(String hostname, int port) {
    return identity.tls.serverEngine();
  }

  @Override
  public SSLEngine createClientSSLEngine(String hostname, int port) {
    return identity.tls.clientEngine();
  }

  @Override
  public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
    return verifyPeerKey(session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return verifyPeerKey(session);
  }

  private Option<Throwable> verifyPeerKey(SSLSession session) {
    try {
      PublicKey peer = NodeTls.peerKey(session);
      return identity.accepted.contains(peer)
          ? Option.empty()
          : Option.apply(
              new SSLPeerUnverifiedException(
                  "found key " + peer + ", expected one of " + identity.accepted));
    } catch (SSLPeerUnverifiedException e) {
      return Option.apply(e);
    }
  }
}
