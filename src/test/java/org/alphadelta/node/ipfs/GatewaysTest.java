package org.alphadelta.node.ipfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.alphadelta.node.ipfs.FakeGateway.head;
import static org.alphadelta.node.ipfs.FakeGateway.response;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.node.ipfs.FakeGateway.Script;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Fetches a file from hostile gateways. {@code KuboIT} uses a real one. */
@Tag("slow")
class GatewaysTest {
  private static final int LIMIT = GenesisParameters.MAX_FILE_BYTES;
  private static final Bytes FILE = Bytes.utf8("a parameter file");
  private static final Cid CID = Cid.ofContent(FILE);

  private final List<Gateways.Failure> failures = new ArrayList<>();

  static Stream<Arguments> attacks() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(FILE.toArray());
    }
    String chunked = "Transfer-Encoding: chunked\r\n";
    return Stream.of(
        argumentSet("lies", Fault.WRONG_CONTENT, response(200, "", Bytes.utf8("other"))),
        argumentSet(
            "compresses",
            Fault.COMPRESSED,
            response(200, "Content-Encoding: gzip\r\n", Bytes.of(packed.toByteArray()))),
        argumentSet(
            "announces too much",
            Fault.TOO_LARGE,
            unfinished(200, "Content-Length: " + (LIMIT + 1) + "\r\n", "", 0)),
        argumentSet("sends too much", Fault.TOO_LARGE, unfinished(200, "", "", LIMIT + 1)),
        argumentSet(
            "sends too much in chunks",
            Fault.TOO_LARGE,
            unfinished(200, chunked, "7ffffff\r\n", LIMIT + 1)),
        argumentSet("never ends an error page", Fault.REFUSED, unfinished(500, "", "", 1)),
        argumentSet("lacks the file", Fault.NOT_FOUND, response(404, "", Bytes.EMPTY)),
        argumentSet("wants a password", Fault.DENIED, response(401, "", Bytes.EMPTY)),
        argumentSet(
            "sends no number as length",
            Fault.BROKEN,
            unfinished(200, "Content-Length: many\r\n", "", 0)),
        argumentSet(
            "speaks another protocol",
            Fault.BROKEN,
            (Script) (request, out) -> out.write("SSH-2.0\r\n\r\n".getBytes(ISO_8859_1))));
  }

  /** Returns a response that stops after this many bytes, with the connection still open. */
  private static Script unfinished(int status, String headers, String prefix, int bytes) {
    return (request, out) -> {
      head(out, status, headers);
      out.write(prefix.getBytes(ISO_8859_1));
      out.write(new byte[bytes]);
    };
  }

  @ParameterizedTest
  @MethodSource("attacks")
  void aHostileGatewayCostsOneRequestAndTheNextIsAsked(Fault fault, Script attack)
      throws Exception {
    try (FakeGateway hostile = new FakeGateway(attack);
        FakeGateway honest = FakeGateway.serving(FILE)) {
      assertThat(FakeGateway.client(hostile, honest).fetch(CID, failures::add))
          .contains(new Gateways.Fetched(honest.parsed(), CID, FILE));

      assertThat(failures).containsExactly(new Gateways.Failure(hostile.parsed(), CID, fault));
      assertThat(hostile.requests()).hasSize(1);
      awaitClosed(hostile);
    }
  }

  @Test
  void aRedirectIsNotFollowed() throws Exception {
    try (FakeGateway target = FakeGateway.serving(FILE);
        FakeGateway hostile =
            new FakeGateway(
                response(
                    302,
                    "Location: " + target.url() + "/ipfs/" + CID + "?format=raw\r\n",
                    Bytes.EMPTY))) {
      assertThat(FakeGateway.client(hostile).fetch(CID, failures::add)).isEmpty();

      assertThat(failures).extracting(Gateways.Failure::fault).containsExactly(Fault.REDIRECTED);
      assertThat(target.requests()).isEmpty();
    }
  }

  /** No gateway here ever finishes, so the short timeout cannot fail an honest one. */
  @Test
  @Timeout(30)
  void theTimeoutCoversSilenceAndDripping() throws Exception {
    try (FakeGateway silent = new FakeGateway((request, out) -> {});
        FakeGateway headers =
            new FakeGateway((request, out) -> drip(out, "HTTP/1.1 200 OK\r\nX: "));
        FakeGateway body =
            new FakeGateway((request, out) -> drip(out, "HTTP/1.1 200 OK\r\n\r\n"))) {
      List<IpfsUrl> urls = List.of(silent.parsed(), headers.parsed(), body.parsed());

      assertThat(new Gateways(urls, Duration.ofMillis(150), Map.of()).fetch(CID, failures::add))
          .isEmpty();

      assertThat(failures)
          .isEqualTo(
              urls.stream().map(url -> new Gateways.Failure(url, CID, Fault.TOO_SLOW)).toList());
      Stream.of(silent, headers, body).forEach(GatewaysTest::awaitClosed);
    }
  }

  private static void drip(OutputStream out, String start)
      throws IOException, InterruptedException {
    out.write(start.getBytes(ISO_8859_1));
    while (true) {
      out.write('x');
      Thread.sleep(10);
    }
  }

  @Test
  void aFileOfExactlyTheLimitArrivesAndLaterGatewaysAreNotAsked() throws Exception {
    Bytes largest = Bytes.of(new byte[LIMIT]);
    try (FakeGateway first = FakeGateway.serving(largest);
        FakeGateway second = FakeGateway.serving(largest)) {
      Optional<Gateways.Fetched> fetched =
          FakeGateway.client(first, second).fetch(Cid.ofContent(largest), failures::add);

      assertThat(fetched.map(file -> file.content().length())).contains(LIMIT);
      assertThat(second.requests()).isEmpty();
    }
  }

  @Test
  void credentialsAreSentButNeverShown() throws Exception {
    try (FakeGateway echo =
        new FakeGateway((request, out) -> out.write((request + "\r\n\r\n").getBytes(ISO_8859_1)))) {
      String url = echo.url().replace("//", "//me:secret%401@") + "/secret2/ipfs/?key=secret3";

      new Gateways(List.of(IpfsUrl.parse(url).orElseThrow()), Duration.ofMinutes(1), Map.of())
          .fetch(CID, failures::add);

      assertThat(echo.requests().getFirst())
          .startsWith("GET /secret2/ipfs/" + CID + "?format=raw&key=secret3 ")
          .contains("Authorization: Basic bWU6c2VjcmV0QDE=");
      assertThat(failures.getFirst().sentence() + failures)
          .contains(echo.url())
          .doesNotContain("secret", "bWU6");
    }
  }

  private static void awaitClosed(FakeGateway gateway) {
    await()
        .atMost(Duration.ofSeconds(20))
        .pollInterval(Duration.ofMillis(2))
        .until(() -> gateway.openConnections() == 0);
  }
}
