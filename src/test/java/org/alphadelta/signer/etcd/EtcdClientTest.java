package org.alphadelta.signer.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.crypto.CertificateAuthority;
import org.alphadelta.core.crypto.PemTls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client against a scripted member. In a script, '|' ends a line. */
class EtcdClientTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String SIZED = "HTTP/1.1 200 OK|Content-Length: 7||{\"n\":1}";
  private static final String CHUNKED =
      "HTTP/1.1 200 OK|Transfer-Encoding: chunked||4|{\"n\"|3|:2}|0|Grpc-Trailer: x||";

  @TempDir private Path folder;
  private ServerSocket port;
  private URI endpoint;
  private EtcdClient client;

  private void open(ServerSocket listening, String scheme) {
    port = listening;
    endpoint = URI.create(scheme + "://127.0.0.1:" + port.getLocalPort());
    client = new EtcdClient(new EtcdAccess(folder, List.of(endpoint)));
  }

  private void openWithoutTls() throws IOException {
    open(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()), "http");
  }

  @AfterEach
  void close() throws IOException {

    port.close();
  }

  /** Accepts one connection, gives these answers, and closes it. */
  private CompletableFuture<Void> serve(String... answers) {
    return CompletableFuture.runAsync(
        () -> {
          try (Socket socket = port.accept()) {
            for (String answer : answers) {
              skipRequest(socket.getInputStream());
              socket.getOutputStream().write(answer.replace("|", "\r\n").getBytes(UTF_8));
            }
          } catch (IOException refusedByClient) {
            // The test asserts what the client has made of it.
          }
        },
        task -> Thread.ofPlatform().daemon().start(task));
  }

  private static void skipRequest(InputStream in) throws IOException {
    int next = 0;
    while (next >= 0 && next != '}') {
      next = in.read();
    }
  }

  private int call(Duration timeout) {
    return client.call(endpoint, "/v3/kv/txn", EtcdClient.request(), timeout).path("n").asInt();
  }

  @Test
  void keepsAConnectionUntilTheMemberClosesIt() throws IOException {
    openWithoutTls();
    CompletableFuture<Void> first = serve(CHUNKED, SIZED, CHUNKED);
    assertThat(List.of(call(PATIENCE), call(PATIENCE), call(PATIENCE))).containsExactly(2, 1, 2);
    first.join();

    var unused = serve(SIZED);

    assertThat(call(PATIENCE)).isOne();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 200 OK|Content-Length: 7||{\"n\":",
        "HTTP/1.1 307 Elsewhere|Location: /other|Content-Length: 2||{}",
        "HTTP/1.1 200 OK|Transfer-Encoding: chunked||7|{\"n\":1}|",
        "HTTP/1.1 503 Unavailable|Content-Length: 2||{}"
      })
  void takesNoAnswerThatIsIncompleteOrAnError(String answer) throws IOException {
    openWithoutTls();
    var unused = serve(answer);

    assertThatThrownBy(() -> call(PATIENCE)).isInstanceOf(Register.Unavailable.class);
  }

  @Test
  void givesUpOnAFrozenMember() throws IOException {
    openWithoutTls();

    assertThatThrownBy(() -> call(Duration.ofMillis(50))).isInstanceOf(Register.Unavailable.class);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, true", "127.0.0.2, false"})
  void acceptsOnlyTheCertificateOfTheHostThatItDials(String named, boolean isAccepted)
      throws IOException {
    SecureRandom random = new SecureRandom();
    write("ca", CertificateAuthority.create(random));
    var authority = new CertificateAuthority(PemTls.readKey(pem("ca.pem"), pem("ca.key")), random);
    write("client", authority.issueClient("signer"));
    write("member", authority.issueServer("e1", named));
    open(
        PemTls.loadServer(pem("member.pem"), pem("member.key"))
            .context()
            .getServerSocketFactory()
            .createServerSocket(0, 1, InetAddress.getLoopbackAddress()),
        "https");
    var unused = serve(SIZED, CHUNKED);

    if (isAccepted) {
      assertThat(List.of(call(PATIENCE), call(PATIENCE))).containsExactly(1, 2);
    } else {
      assertThatThrownBy(() -> call(PATIENCE)).isInstanceOf(Register.Unavailable.class);
    }
  }

  private void write(String name, CertificateAuthority.Issued issued) throws IOException {
    Files.writeString(folder.resolve(name + ".pem"), issued.certificate());
    Files.writeString(folder.resolve(name + ".key"), issued.key());
  }

  private PemTls.Source pem(String name) {
    return new PemTls.Source("test", folder.resolve(name));
  }
}
