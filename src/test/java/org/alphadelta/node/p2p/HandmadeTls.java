package org.alphadelta.node.p2p;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeCertificate;
import org.bouncycastle.math.ec.rfc7748.X25519;

/** A hand-written TLS 1.3 client (RFC 8446) that can send abusive records. It verifies nothing. */
final class HandmadeTls implements AutoCloseable {
  private static final int HANDSHAKE = 22;
  private static final int ENCRYPTED = 23;
  private static final int FINISHED = 20;
  private static final int TAG_BYTES = 16;
  private static final Bytes ZEROS = Bytes.of(new byte[32]);
  private static final Bytes KEY_SHARE = Bytes.ofHex("00330024001d0020");

  private final Socket socket = new Socket();
  private final List<Bytes> transcript = new ArrayList<>();
  private final Bytes traffic;

  /** Connects, and returns after sending the Finished message. */
  HandmadeTls(String from, int port) throws IOException, GeneralSecurityException {
    socket.setSoTimeout((int) ListeningNode.PATIENCE.toMillis());
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress("127.0.0.1", port));
    Bytes handshake = hmac(derived(hmac(ZEROS, ZEROS)), exchangeKeys());
    Bytes own = expand(handshake, "c hs traffic", hash(), 32);
    readUpToFinished(expand(handshake, "s hs traffic", hash(), 32));
    this.traffic = expand(hmac(derived(handshake), ZEROS), "c ap traffic", hash(), 32);
    KeyPair key = KeyPair.generate(new SecureRandom());
    Bytes der = Bytes.of(NodeCertificate.of(key).certificate().getEncoded());
    Bytes certificate =
        said(11, join(sized(1, Bytes.EMPTY), sized(3, join(sized(3, der), sized(2, Bytes.EMPTY)))));
    Bytes signed = join(Bytes.utf8(" ".repeat(64) + "TLS 1.3, client CertificateVerify\0"), hash());
    Bytes proof = said(15, join(Bytes.ofHex("0807"), sized(2, key.sign(signed).bytes())));
    Bytes finished = said(FINISHED, hmac(expand(own, "finished", Bytes.EMPTY, 32), hash()));
    sendFirst(own, join(certificate, proof, finished));
  }

  /** Sends one record with this many key updates. May be called only once. */
  void updateKeys(int count) throws IOException, GeneralSecurityException {
    sendFirst(traffic, Bytes.ofHex("1800000100".repeat(count)));
  }

  /** Reads until the other side hangs up; fails when it does not. */
  void awaitEnd() throws IOException {
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      // A reset also means that the node has closed the connection.
    }
  }

  private Bytes exchangeKeys() throws IOException {
    byte[] secret = new byte[32];
    byte[] point = new byte[32];
    X25519.generatePrivateKey(new SecureRandom(), secret);
    X25519.generatePublicKey(secret, 0, point, 0);
    // TLS 1.3, X25519, Ed25519, and the share.
    Bytes offers =
        Bytes.ofHex(
            "002b0003020304" + "000a00040002001d" + "000d000400020807" + "003300260024001d0020");
    Bytes hello =
        join(
            Bytes.ofHex("0303"),
            ZEROS,
            Bytes.ofHex("00" + "00021301" + "0100"),
            sized(2, join(offers, Bytes.of(point))));
    Bytes message = said(1, hello);
    socket.getOutputStream().write(join(header(HANDSHAKE, message.length()), message).toArray());
    Bytes answer = record(HANDSHAKE);
    transcript.add(answer);
    int share = answer.hex().indexOf(KEY_SHARE.hex()) / 2 + KEY_SHARE.length();
    byte[] shared = new byte[32];
    X25519.scalarMult(secret, 0, answer.toArray(), share, shared, 0);
    return Bytes.of(shared);
  }

  private void readUpToFinished(Bytes secret) throws IOException, GeneralSecurityException {
    int last = 0;
    for (int number = 0; last != FINISHED; number++) {
      Bytes record = record(ENCRYPTED);
      Bytes plain = crypt(Cipher.DECRYPT_MODE, secret, number, record.length(), record);
      // Whole messages, then the record's type and zeros.
      for (int at = 0; plain.at(at) != HANDSHAKE; ) {
        int end = at + 4 + (ByteBuffer.wrap(plain.toArray()).getInt(at) & 0xffffff);
        last = plain.at(at);
        transcript.add(plain.slice(at, end));
        at = end;
      }
    }
  }

  /** Returns the content of the next record of this type. */
  private Bytes record(int type) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int found = in.readUnsignedByte();
    in.readShort();
    Bytes content = Bytes.of(in.readNBytes(in.readUnsignedShort()));
    return found == type ? content : record(type);
  }

  /** Sends messages of TLS as the first record under a secret. */
  private void sendFirst(Bytes secret, Bytes messages)
      throws IOException, GeneralSecurityException {
    Bytes plain = join(messages, Bytes.of((byte) HANDSHAKE));
    int length = plain.length() + TAG_BYTES;
    socket
        .getOutputStream()
        .write(
            join(header(ENCRYPTED, length), crypt(Cipher.ENCRYPT_MODE, secret, 0, length, plain))
                .toArray());
  }

  private static Bytes crypt(int mode, Bytes secret, int number, int length, Bytes input)
      throws GeneralSecurityException {
    byte[] nonce = expand(secret, "iv", Bytes.EMPTY, 12).toArray();
    nonce[nonce.length - 1] ^= (byte) number;
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(expand(secret, "key", Bytes.EMPTY, 16).toArray(), "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
    cipher.updateAAD(header(ENCRYPTED, length).toArray());
    return Bytes.of(cipher.doFinal(input.toArray()));
  }

  private static Bytes header(int type, int length) {
    return Bytes.of((byte) type, (byte) 3, (byte) 3, (byte) (length >> 8), (byte) length);
  }

  /** Builds a handshake message and adds it to the transcript. */
  private Bytes said(int type, Bytes body) {
    transcript.add(join(Bytes.of((byte) type), sized(3, body)));
    return transcript.getLast();
  }

  private Bytes hash() {
    return Sha256.plain(Bytes.join(transcript)).bytes();
  }

  private static Bytes derived(Bytes secret) throws GeneralSecurityException {
    return expand(secret, "derived", Sha256.plain(Bytes.EMPTY).bytes(), 32);
  }

  /** HKDF-Expand-Label (7.1), of one block at most. */
  private static Bytes expand(Bytes secret, String label, Bytes context, int length)
      throws GeneralSecurityException {
    Bytes info =
        join(
            Bytes.of((byte) 0, (byte) length),
            sized(1, Bytes.utf8("tls13 " + label)),
            sized(1, context));
    return hmac(secret, join(info, Bytes.of((byte) 1))).slice(0, length);
  }

  private static Bytes hmac(Bytes key, Bytes content) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key.toArray(), mac.getAlgorithm()));
    return Bytes.of(mac.doFinal(content.toArray()));
  }

  private static Bytes sized(int lengthBytes, Bytes content) {
    Bytes length = Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(content.length()).array());
    return join(length.slice(Integer.BYTES - lengthBytes, Integer.BYTES), content);
  }

  private static Bytes join(Bytes... parts) {
    return Bytes.join(List.of(parts));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
