package org.alphadelta.signer;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.Bytes;

/**
 * Reads and writes {@link SignerFrame}s, each after its length in four bytes, big-endian. All
 * methods are thread-safe, and reading does not block writing.
 */
public final class SignerConnection implements AutoCloseable {
  /** A read fails when the other side has sent nothing for this long. */
  public static final Duration SILENCE = Duration.ofSeconds(5);

  private final Socket plain;
  private final DataInputStream in;
  private final OutputStream out;

  /**
   * Takes over a connection whose other side the caller has authenticated.
   *
   * @param plain the socket below {@code secure}. Closing it never waits, whereas TLS may.
   */
  public SignerConnection(SSLSocket secure, Socket plain) throws IOException {
    plain.setTcpNoDelay(true);
    plain.setSoTimeout((int) SILENCE.toMillis());
    this.plain = plain;
    this.in = new DataInputStream(new BufferedInputStream(secure.getInputStream()));
    this.out = secure.getOutputStream();
  }

  /**
   * Waits for the next frame. Its length is checked before any memory is set aside for it.
   *
   * @throws IOException if the connection ends or is silent, or the frame is too large or malformed
   */
  public SignerFrame read() throws IOException {
    byte[] body;
    synchronized (in) {
      int length = in.readInt();
      if (length < 0 || length > SignerFrame.MAX_BYTES) {
        throw new ProtocolException(
            "found a frame of "
                + Integer.toUnsignedString(length)
                + " bytes, expected at most "
                + SignerFrame.MAX_BYTES);
      }
      body = new byte[length];
      in.readFully(body);
    }
    return SignerFrame.CODEC
        .decode(Bytes.of(body))
        .orThrow(why -> new ProtocolException(why.sentence()));
  }

  /** Sends a frame in one write. This blocks if the other side has stopped reading. */
  public void write(SignerFrame frame) throws IOException {
    Bytes body = frame.canonical();
    byte[] whole = ByteBuffer.allocate(Integer.BYTES + body.length()).putInt(body.length()).array();
    body.copyTo(whole, Integer.BYTES);
    synchronized (out) {
      out.write(whole);
    }
  }

  /** Ends the connection at once, and makes every blocked read or write fail. */
  @Override
  public void close() {
    try {
      plain.close();
    } catch (IOException alreadyBroken) {
      // Nothing is left to release.
    }
  }
}
