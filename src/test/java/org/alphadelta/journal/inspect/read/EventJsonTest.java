package org.alphadelta.journal.inspect.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;

class EventJsonTest {
  @Test
  void onlyCreditsStayStringsAmongNumbers() {
    Samples samples = new Samples(1);
    for (Object value :
        List.of(samples.of(ChainParameters.class), samples.of(Payload.TransferPublic.class))) {
      EventJson.renderWithNumericLongs(value)
          .forEachEntry(
              (name, field) ->
                  assertThat(field.isString())
                      .as(name)
                      .isEqualTo(name.matches("amount|.*_fee|type|recipient|memo|nonce")));
    }
  }

  @Test
  void theGreatestHeightKeepsItsTypeAndItsDigits() {
    assertThat(EventJson.renderWithNumericLongs(Long.MAX_VALUE)).hasToString("9223372036854775807");
  }
}
