package org.alphadelta.operator.client;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EventReaderTest {
  @Test
  void givesUpAStreamThatFallsSilent() throws IOException {
    Pipe pipe = Pipe.open();
    try (EventReader reader =
        new EventReader(Channels.newInputStream(pipe.source()), Duration.ofMillis(1))) {
      assertThatIOException().isThrownBy(reader::next);
    } finally {
      pipe.sink().close();
    }
  }
}
