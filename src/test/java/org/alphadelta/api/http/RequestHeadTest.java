package org.alphadelta.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestHeadTest {
  @Test
  void readsPathQueryAndHeaders() throws IOException {
    RequestHead head =
        parse(
            "GET /a%20b/c+d/?x=1+2&y&z=%C3%A4 HTTP/1.1\r\nHost: [::1]:80\r\n"
                + "content-type:  Text/Plain; charset=utf-8 \r\nA: 1\r\na: 2\r\n\r\n");

    assertThat(head.segments()).containsExactly("a b", "c+d", "");
    assertThat(head.query()).isEqualTo(Map.of("x", "1 2", "y", "", "z", "ä"));
    assertThat(head.contentType()).isEqualTo("text/plain");
    assertThat(head.header("a")).contains("1, 2");
    assertThat(head.isKept()).isTrue();
  }

  @Test
  void readsAWholeUrlAndAnOldVersion() throws IOException {
    RequestHead head = parse("GET http://node:80/livez HTTP/1.0\r\n\r\n");

    assertThat(head.segments()).containsExactly("livez");
    assertThat(head.isKept()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\r\n\r\n",
        "GET /\r\n\r\n",
        "GET  / HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET / HTTP/2.0\r\nHost: x\r\n\r\n",
        "GET x HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET /#a HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET /% HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET /%-1 HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET /?a=1&a=2 HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET / HTTP/1.1\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: x\r\nHost: y\r\n\r\n",
        "GET / HTTP/1.1\r\nHost : x\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: x\r\n folded\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: x\r\nA: \u0000\r\n\r\n",
        "GET / HTTP/1.1\nHost: x\n\n",
        "GET / HTTP/1.1\r\nHost: x\r\nA: b\rc\r\n\r\n"
      })
  void refusesWhatTwoProgramsCouldReadInTwoWays(String text) {
    assertThatThrownBy(() -> parse(text)).isInstanceOf(ProblemException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 1, 1",
        "Content-Length: 1\r\nContent-Length: 1",
        "Content-Length: +1",
        "Content-Length: ",
        "Content-Length: 0x1",
        "Content-Length: 1\r\nTransfer-Encoding: chunked",
        "Transfer-Encoding: gzip, chunked",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked"
      })
  void refusesADoubtfulLength(String headers) throws IOException {
    RequestHead head = parse("POST / HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n\r\n");

    assertThatThrownBy(() -> RequestBody.of(head, new ByteArrayInputStream(new byte[0])))
        .isInstanceOf(ProblemException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x\r\n", "\r\n", "-1\r\n", "1\r\nab\r\n", "100000000\r\n", "1\na\r\n"})
  void refusesAMalformedChunk(String body) throws IOException {
    RequestHead head = parse("POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
    RequestBody read = RequestBody.of(head, in(body));

    assertThatThrownBy(() -> read.read(100)).isInstanceOf(ProblemException.class);
  }

  @Test
  void refusesMoreThanItsLimits() {
    String long16 = "A: " + "x".repeat(16 * 1024) + "\r\n";
    String many = "A: x\r\n".repeat(60);

    for (String headers : List.of(long16, many)) {
      assertThatThrownBy(() -> parse("GET / HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n"))
          .isInstanceOf(ProblemException.class);
    }
  }

  /** With work in the square of its length this line takes hours. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aHeaderOfBlanksCostsItsLength() {
    List<String> lines = List.of("GET / HTTP/1.0", "X:" + " ".repeat(1 << 20) + "\0");

    assertThatThrownBy(() -> RequestHead.parse(lines)).isInstanceOf(ProblemException.class);
  }

  private static RequestHead parse(String text) throws IOException {
    return RequestHead.parse(RequestBody.lines(in(text), 49, 16 * 1024));
  }

  private static ByteArrayInputStream in(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
