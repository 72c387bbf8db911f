package org.alphadelta.app;

import java.time.InstantSource;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;

/**
 * The interfaces through which a node reaches the world. {@code adn start} always uses {@link
 * #standard}. A test tool with a main class of its own replaces parts, to measure or disturb them.
 *
 * @param disk all file operations except those of LevelDB
 * @param verifier verifies signatures; the node caches the valid ones
 * @param clock the wall clock
 */
public record NodeWiring(
    Disk disk,
    SignatureVerifier verifier,
    InstantSource clock,
    PeerInterceptor peers,
    HttpPort.Binder<?> http) {
  public static NodeWiring standard() {
    return new NodeWiring(
        new FileDisk(),
        Ed25519.verifier(),
        InstantSource.system(),
        PeerInterceptor.NONE,
        HttpServer::listen);
  }

  public NodeWiring with(SignatureVerifier other) {
    return new NodeWiring(disk, other, clock, peers, http);
  }
}
