package org.alphadelta.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestKeysTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"localhost", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/-1", "10.0.0.1:80", "::/129"})
  void refusesAProxyThatIsNoAddressBlock(String text) {
    assertThat(RestKeys.TRUSTED_PROXIES.format().parse(text)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.example", "https://a.example/", "https://*.example", "null"})
  void refusesAnOriginThatWouldNeverMatchSafely(String text) {
    assertThat(RestKeys.CORS_ORIGINS.format().parse(text)).isEmpty();
  }

  @Test
  void readsOriginsAsBrowsersSendThem() {
    assertThat(RestKeys.CORS_ORIGINS.format().parse("https://A.example:443, http://[::1]:443, *"))
        .contains(List.of("https://a.example", "http://[::1]:443", "*"));
  }
}
