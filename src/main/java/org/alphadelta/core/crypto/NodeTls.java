package org.alphadelta.core.crypto;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.alphadelta.core.PublicKey;

/**
 * Sets up mutual TLS 1.3 between nodes, using the JDK. Each side presents a self-signed Ed25519
 * certificate. Any such certificate is accepted and host names are not checked, so the caller must
 * identify the peer with {@link #peerKey}.
 *
 * <p>A client learns that its certificate was rejected only on its first read (RFC 8446, 4.4.2.4).
 */
public final class NodeTls {
  private static final String[] PROTOCOLS = {"TLSv1.3"};
  private static final String[] SIGNATURE_SCHEMES = {"ed25519"};

  /**
   * The TLS key exchange groups. Only one is offered, because a client generates a key for each
   * group on every connection.
   */
  private static final String[] NAMED_GROUPS = {"x25519"};

  /**
   * The cipher suites in order of preference. ChaCha20 comes first because it is fast even before
   * JIT compilation: 12 ns per byte, against 70 ns for the JDK's AES-GCM. At 70 ns, a response
   * would take more CPU time than the rate limit for peers assumes. AES remains for peers without
   * ChaCha20 (RFC 8446, 9.1).
   */
  private static final String[] CIPHER_SUITES = {
    "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"
  };

  private final SSLContext context;

  private NodeTls(SSLContext context) {
    this.context = context;
  }

  public static NodeTls of(KeyPair nodeKey) {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      KeyManager own = new OneKeyManager(NodeCertificate.of(nodeKey));
      context.init(new KeyManager[] {own}, new TrustManager[] {new SelfSignedTrustManager()}, null);
      return new NodeTls(context);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support TLS 1.3", e);
    }
  }

  public SSLEngine serverEngine() {
    return newEngine(false);
  }

  /**
   * Returns a new engine for one outbound connection. It does not resume sessions or send a host
   * name.
   */
  public SSLEngine clientEngine() {
    return newEngine(true);
  }

  /**
   * Wraps an outbound socket for tools that use blocking I/O. The handshake is not started.
   *
   * @throws IOException if the socket is not connected
   */
  public SSLSocket clientSocket(Socket connected) throws IOException {
    return wrapSocket(connected, true);
  }

  /**
   * Wraps an inbound socket for tools that use blocking I/O. The handshake is not started.
   *
   * @throws IOException if the socket is not connected
   */
  public SSLSocket serverSocket(Socket accepted) throws IOException {
    return wrapSocket(accepted, false);
  }

  /**
   * Returns the public key that the peer authenticated with.
   *
   * @throws SSLPeerUnverifiedException if the handshake is incomplete or the peer has no Ed25519
   *     certificate
   */
  public static PublicKey peerKey(SSLSession session) throws SSLPeerUnverifiedException {
    if (session.getPeerCertificates()[0] instanceof X509Certificate certificate) {
      return NodeCertificate.keyOf(certificate)
          .orElseThrow(() -> new SSLPeerUnverifiedException("the peer's key is not Ed25519"));
    }
    throw new SSLPeerUnverifiedException("the peer's certificate is not X.509");
  }

  private SSLSocket wrapSocket(Socket plain, boolean client) throws IOException {
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, null, -1, true);
    socket.setUseClientMode(client);
    socket.setSSLParameters(configureParameters(socket.getSSLParameters(), client));
    return socket;
  }

  private SSLEngine newEngine(boolean client) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(client);
    engine.setSSLParameters(configureParameters(engine.getSSLParameters(), client));
    return engine;
  }

  private static SSLParameters configureParameters(SSLParameters parameters, boolean client) {
    parameters.setNeedClientAuth(!client);
    parameters.setProtocols(PROTOCOLS);
    parameters.setCipherSuites(CIPHER_SUITES);
    parameters.setUseCipherSuitesOrder(true);
    parameters.setSignatureSchemes(SIGNATURE_SCHEMES);
    parameters.setNamedGroups(NAMED_GROUPS);
    return parameters;
  }
}
