package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.node.config.AddressBlock;
import org.alphadelta.node.config.RestKeys.ClientHeader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which client a request is charged to. */
class TrustedProxiesTest {
  private static TrustedProxies trusting(ClientHeader header, String... blocks) {
    return new TrustedProxies(
        Stream.of(blocks).map(block -> AddressBlock.parse(block).orElseThrow()).toList(), header);
  }

  private static Client client(
      TrustedProxies proxies,
      String peer,
      @Nullable String forwardedFor,
      @Nullable String forwarded) {
    return proxies.resolveClient(
        InetAddresses.forString(peer),
        Optional.ofNullable(forwardedFor),
        Optional.ofNullable(forwarded));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # header        | peer        | X-Forwarded-For            | Forwarded                            | client
          EITHER          | 10.0.0.1    | 1.1.1.1                    |                                      | 1.1.1.1
          EITHER          | 10.0.0.1    | 6.6.6.6, 1.1.1.1, 10.0.9.9 |                                      | 1.1.1.1
          EITHER          | 10.0.0.1    | 6.6.6.6, 10.16.0.1         |                                      | 10.16.0.1
          EITHER          | 10.0.0.1    | "6.6.6.6, 1.1.1.1:4711     |                                      | 1.1.1.1
          EITHER          | fd00::1     | 2001:db8::7                |                                      | 2001:db8::8
          EITHER          | 10.0.0.1    | ::ffff:1.1.1.1             |                                      | 1.1.1.1
          EITHER          | 10.0.0.1    | 6.6.6.6, localhost         |                                      | 10.0.0.1
          EITHER          | 10.0.0.1    | 6.6.6.6,                   |                                      | 10.0.0.1
          EITHER          | 10.0.0.1    | 127.0.0.1                  |                                      | 127.0.0.1
          EITHER          | 10.0.0.1    |                            | for=6.6.6.6, proto=http;For=1.1.1.1  | 1.1.1.1
          EITHER          | 10.0.0.1    |                            | for="[2001:db8::7]:4711"             | 2001:db8::7
          EITHER          | 10.0.0.1    |                            | for=6.6.6.6;a=", for=1.1.1.1         | 1.1.1.1
          EITHER          | 10.0.0.1    |                            | for=1.1.1.1;host="\\",for=6.6.6.6;a" | 1.1.1.1
          EITHER          | 10.0.0.1    |                            | for=6.6.6.6, for=unknown             | 10.0.0.1
          EITHER          | 10.0.0.1    |                            | for=6.6.6.6, proto=https             | 10.0.0.1
          EITHER          | 10.0.0.1    |                            | for=1.1.1.1;for=6.6.6.6              | 10.0.0.1
          EITHER          | 10.0.0.1    | 1.1.1.1                    | for=1.1.1.1                          | 1.1.1.1
          EITHER          | 10.0.0.1    | 1.1.1.1                    | for=6.6.6.6                          | 10.0.0.1
          EITHER          | 10.0.0.1    | 6.6.6.6                    | for=_hidden                          | 10.0.0.1
          X_FORWARDED_FOR | 10.0.0.1    | 1.1.1.1                    | for=6.6.6.6                          | 1.1.1.1
          X_FORWARDED_FOR | 10.0.0.1    |                            | for=6.6.6.6                          | 10.0.0.1
          FORWARDED       | 10.0.0.1    | 6.6.6.6                    | for=1.1.1.1                          | 1.1.1.1
          NONE            | 10.0.0.1    | 6.6.6.6                    |                                      | 10.0.0.1
          EITHER          | 1.1.1.1     | 6.6.6.6                    | for=6.6.6.6                          | 1.1.1.1
          """)
  void theClientIsTheRightMostUntrustedHop(
      ClientHeader header,
      String peer,
      @Nullable String forwardedFor,
      @Nullable String forwarded,
      String expected) {
    assertThat(client(trusting(header, "10.0.0.0/12", "fd00::/8"), peer, forwardedFor, forwarded))
        .isEqualTo(Client.remote(InetAddresses.forString(expected)));
  }

  @Test
  void loopbackIsUnlimitedOnlyIfItIsNoProxy() {
    TrustedProxies loopback = trusting(ClientHeader.EITHER, "127.0.0.1");

    assertThat(client(TrustedProxies.NONE, "127.0.0.1", null, null).isLocal()).isTrue();
    assertThat(client(TrustedProxies.NONE, "127.0.0.1", "1.1.1.1", null).isLocal()).isFalse();
    assertThat(client(TrustedProxies.NONE, "::1", null, "for=1.1.1.1").isLocal()).isFalse();
    assertThat(client(loopback, "127.0.0.1", null, null).isLocal()).isFalse();
    assertThat(client(loopback, "127.0.0.1", "127.0.0.1", null).isLocal()).isFalse();
  }
}
