package org.alphadelta.bench;

import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteOptions;

/**
 * Measures how often per second one thread can sign, verify, hash, sync to disk and complete a TLS
 * round trip. Each operation is warmed up for {@code time} and then measured for the same time.
 * Signatures use BouncyCastle alone, as in {@link FloorRound}.
 */
record PartLimits(Duration time) {
  private static final Bytes MESSAGE = Bytes.of(new byte[FloorBench.TRANSACTION_BYTES]);
  private static final int HASHED_BYTES = 10_000;

  private interface Step {
    void run() throws IOException;
  }

  record Report(
      BigDecimal signaturesMade,
      BigDecimal signaturesChecked,
      BigDecimal megabytesHashed,
      BigDecimal syncedWrites,
      BigDecimal syncedLeveldbPuts,
      BigDecimal tlsRoundTrips) {}

  Report measure() throws IOException {
    KeyPair key = Senders.accounts(1).getFirst();
    Signer signer = key.javaSigner();
    Signature signature = signer.sign(MESSAGE);
    SignatureVerifier verifier = Ed25519.javaVerifier();
    Bytes hashed = Bytes.of(new byte[HASHED_BYTES]);

    try (TemporaryFolder folder = TemporaryFolder.create();
        FileChannel file =
            FileChannel.open(
                folder.path().resolve("log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        DB db = LevelEngine.current().open(folder.path().resolve("db"))) {
      return new Report(
          rate(1, () -> signer.sign(MESSAGE)),
          rate(1, () -> verifier.verify(key.publicKey(), MESSAGE, signature)),
          rate(HASHED_BYTES / 1e6, () -> Sha256.plain(hashed)),
          rate(
              1,
              () -> {
                file.write(ByteBuffer.wrap(MESSAGE.toArray()));
                file.force(false);
              }),
          rate(1, () -> db.put(new byte[1], MESSAGE.toArray(), new WriteOptions().sync(true))),
          roundTrips(NodeTls.of(key)));
    }
  }

  private BigDecimal roundTrips(NodeTls tls) throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, here);
        Socket near = new Socket(here, server.getLocalPort());
        Socket far = server.accept()) {
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      Thread.ofPlatform().daemon().start(() -> echo(tls, far));
      SSLSocket client = tls.clientSocket(near);
      DataInputStream in = new DataInputStream(client.getInputStream());
      byte[] message = MESSAGE.toArray();
      return rate(
          1,
          () -> {
            client.getOutputStream().write(message);
            in.readFully(message);
          });
    }
  }

  private static void echo(NodeTls tls, Socket plain) {
    try (SSLSocket socket = tls.serverSocket(plain)) {
      socket.getInputStream().transferTo(socket.getOutputStream());
    } catch (IOException disconnected) {
      // The measurement is over. If it failed, the client side reports that.
    }
  }

  private BigDecimal rate(double unitsPerStep, Step step) throws IOException {
    stepsPerSecond(step);
    return Rounded.to(2, unitsPerStep * stepsPerSecond(step));
  }

  private double stepsPerSecond(Step step) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long begun = clock.nanos();
    long steps = 0;
    do {
      step.run();
      steps++;
    } while (clock.nanos() - begun < time.toNanos());
    return steps * 1e9 / (clock.nanos() - begun);
  }
}
