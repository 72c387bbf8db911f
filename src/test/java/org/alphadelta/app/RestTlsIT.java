package org.alphadelta.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The public port with TLS, from files that OpenSSL has written. */
@NotInMainnetBuild
class RestTlsIT {
  private static final String FILES =
      """
      set -e
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=authority -days 3 -keyout ca.key -out ca.pem
      openssl ecparam -genkey -name prime256v1 -out node.key
      openssl req -x509 -key node.key -CA ca.pem -CAkey ca.key -subj /CN=node -out node.pem \\
        -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE
      openssl req -x509 -newkey ed25519 -nodes -subj /CN=other -keyout ed.key -out ed.pem
      openssl ecparam -genkey -name prime256v1 -out other.key
      openssl pkey -in ca.key -traditional -out pkcs1.key
      openssl pkey -in node.key -aes128 -passout pass:secret -out encrypted.key
      openssl x509 -in node.pem -outform der -out node.der
      cat node.pem ca.pem > chain.pem
      cat node.pem ed.pem > unrelated.pem
      cat node.key chain.pem > both.pem
      head -c 300 node.pem > cut.pem
      sed '2s/^..../!!!!/' node.key > garbled.key
      """;

  @TempDir private static Path files;
  @TempDir private Path directory;

  @BeforeAll
  static void writeFiles() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "no OpenSSL");
    Process process =
        new ProcessBuilder("sh", "-c", FILES)
            .directory(files.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  private static PemTls.Source source(String name) {
    return new PemTls.Source("setting", files.resolve(name));
  }

  @ParameterizedTest
  @CsvSource({"ca.pem, ca.key", "ca.pem, pkcs1.key", "ed.pem, ed.key", "both.pem, both.pem"})
  void readsTheCommonKindsOfKeys(String certificate, String key) {
    assertThat(PemTls.loadServer(source(certificate), source(key)).expiry()).isInTheFuture();
  }

  @Test
  void aClientExpiresWithItsAuthority() {
    PemTls client = PemTls.mutualClient(source("node.pem"), source("node.key"), source("ca.pem"));
    assertThat(client.expiry())
        .isEqualTo(PemTls.loadServer(source("ca.pem"), source("ca.key")).expiry());
  }

  @ParameterizedTest
  @CsvSource({
    "., node.key, certificate-file",
    "node.der, node.key, node.der",
    "cut.pem, node.key, cut.pem",
    "unrelated.pem, node.key, unrelated.pem",
    "node.key, node.pem, certificate-file",
    "node.pem, node.pem, key-file",
    "node.pem, other.key, other.key",
    "node.pem, ca.key, ca.key",
    "node.pem, encrypted.key, encrypted.key",
    "node.pem, garbled.key, garbled.key",
    "node.pem, '', key-file",
    "'', node.key, certificate-file"
  })
  void aBadFileStopsTheStartWithOneLine(String certificate, String key, String culprit)
      throws IOException {
    try (SoleValidator sole = configured(certificate, key)) {
      Adn.Outcome outcome = Adn.run("start", "--home", sole.home().toString());

      assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(ExitCode.USAGE);
      assertThat(outcome.err()).hasLineCount(1).contains(culprit);
    }
  }

  @Test
  void anArchiveFindsTheRelativeFilesOfItsNode() throws Exception {
    HomeLayout node = new HomeLayout(directory);
    for (String name : List.of("node.pem", "node.key")) {
      Files.copy(files.resolve(name), directory.resolve(name));
    }
    NodeConfig archive =
        ConfigLoader.loadFromText(
            node.archive(),
            "adn.network = testnet, adn.rest.tls { certificate-file = node.pem, key-file = node.key }");
    assertThat(RestSettings.of(archive).tls()).isPresent();
  }

  @Test
  void servesCommandsAndEventsOnlyOverVerifiedTls() throws IOException {
    try (SoleValidator sole = configured("chain.pem", "node.key");
        Adn.RunningNode node = Adn.RunningNode.start(sole.home(), directory.resolve("log"))) {
      int port = URI.create(node.rest()).getPort();
      String named = "https://localhost:" + port;
      String authority = "SSL_CERT_FILE=" + files.resolve("ca.pem");
      String home = sole.home().toString();
      await()
          .atMost(SoleValidator.PATIENCE)
          .until(() -> Adn.run("proposal", "list", "--home", home).exitCode() == 0);

      Adn.Outcome verified = Adn.processWith(authority, "proposal", "list", "--node", named);
      assertThat(verified.exitCode()).as(verified.err()).isZero();
      for (Adn.Outcome refused :
          List.of(
              Adn.run("proposal", "list", "--node", named),
              Adn.processWith(
                  authority, "proposal", "list", "--node", "https://127.0.0.1:" + port))) {
        assertThat(refused.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(refused.err()).hasLineCount(1).contains("SSL_CERT_FILE");
      }
      assertThat(Adn.run("proposal", "list", "--node", "http://localhost:" + port).exitCode())
          .isEqualTo(ExitCode.UNREACHABLE);

      assertThat(firstEvent(PemTls.clientTrusting(source("ca.pem")), port))
          .isEqualTo("event: position");
      SSLContext otherPin = PemTls.clientPinnedTo(Sha256.plain(Bytes.EMPTY));
      assertThatThrownBy(() -> firstEvent(otherPin, port)).isInstanceOf(SSLException.class);
      await("the warning of the chain's first end")
          .atMost(SoleValidator.PATIENCE)
          .until(() -> node.log().contains("expiry-near"));
      assertThat(node.log()).doesNotContain("jetty");
    }
  }

  private static String firstEvent(SSLContext tls, int port) throws IOException {
    try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.setSoTimeout((int) SoleValidator.PATIENCE.toMillis());
      socket
          .getOutputStream()
          .write("GET /v1/events?topics=journal HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(UTF_8));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
          .lines()
          .filter(line -> line.startsWith("event: "))
          .findFirst()
          .orElseThrow();
    }
  }

  private SoleValidator configured(String certificate, String key) throws IOException {
    SoleValidator sole = SoleValidator.onDemand(directory);
    Files.writeString(
        sole.home().resolve("config/adn.conf"),
        "\nadn.rest.tls { certificate-file = "
            + quoted(certificate)
            + ", key-file = "
            + quoted(key)
            + " }\n",
        StandardOpenOption.APPEND);
    return sole;
  }

  private static String quoted(String name) {
    return "\"" + (name.isEmpty() ? "" : files.resolve(name).toString()) + "\"";
  }
}
