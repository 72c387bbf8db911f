package org.alphadelta.operator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimedBodyTest {
  private static final int MIB = 1024 * 1024;

  @Test
  void aBodyThatStopsHalfwayTimesOut() throws IOException {
    Pipe pipe = Pipe.open();
    try (Pipe.SinkChannel node = pipe.sink();
        var body = new TimedBody(Channels.newInputStream(pipe.source()), Duration.ofMillis(1))) {
      node.write(ByteBuffer.allocate(10));

      assertThatThrownBy(() -> body.readAll(MIB)).isInstanceOf(HttpTimeoutException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 2", "4, 3"})
  void readsEverythingOrStopsBeyondTheLimit(int sentMib, int readMib) throws IOException {
    try (var body =
        new TimedBody(new ByteArrayInputStream(new byte[sentMib * MIB]), Duration.ofMinutes(1))) {
      assertThat(body.readAll(2 * MIB).length).isEqualTo(readMib * MIB);
    }
  }
}
