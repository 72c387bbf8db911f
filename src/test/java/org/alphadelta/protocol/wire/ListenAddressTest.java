package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.alphadelta.core.codec.Codec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:4130, 127.0.0.1, 127.0.0.1:4130",
    "Node-1.Example:1, node-1.example, node-1.example:1",
    "[::1]:4130, ::1, [::1]:4130",
    "[0:0:0:0:0:0:0:1]:4130, ::1, [::1]:4130",
    "[::]:65535, ::, [::]:65535",
    "[2001:DB8:0:0:1:0:0:1]:7, 2001:db8::1:0:0:1, [2001:db8::1:0:0:1]:7",
    "[2001:db8:0:1:1:1:1:1]:7, 2001:db8:0:1:1:1:1:1, [2001:db8:0:1:1:1:1:1]:7",
    "[1::0.0.0.2]:7, 1::2, [1::2]:7",
    "[::ffff:10.1.2.3]:7, 10.1.2.3, 10.1.2.3:7",
    "[::FFFF:0a01:0203]:7, 10.1.2.3, 10.1.2.3:7"
  })
  void readsAndPrintsOneTextPerAddress(String text, String host, String printed) {
    ListenAddress address = ListenAddress.parse(text).orElseThrow();

    assertThat(address.host()).isEqualTo(host);
    assertThat(address).hasToString(printed);
    assertThat(ListenAddress.parse(printed)).contains(address);
    assertThat(Codec.forType(ListenAddress.class).decode(address.canonical()).toOptional())
        .contains(address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "host",
        "host:",
        "host:0",
        "host:65536",
        "host:４１３０",
        "host:+1",
        ":1",
        "::1:4130",
        "[::1]",
        "[host]:1",
        "[127.0.0.1]:1",
        "[::1%lo]:1",
        "[::1%1]:1",
        "[::１]:1",
        "１.2.3.4:1",
        "[1:2:3:4::5:6:7:8]:1",
        "[1::2:]:1",
        "[:1::2]:1",
        "[::1.2.3.04]:1",
        "1.2.3.4.:1",
        "[1:2:3:4:5:6:7]:1",
        "[1:2:3:4:5:6:7:8:9]:1",
        "[1::2::3]:1",
        "[:::]:1",
        "[12345::]:1",
        "127.1:1",
        "127.0.0.256:1",
        "127.0.0.01:1",
        "0x7f000001:1",
        "2130706433:1",
        "a_b:1",
        "-a:1",
        "a..b:1",
        "a b:1",
        "ａ:1",
        "user@host:1"
      })
  void refusesEverythingElse(String text) {
    assertThat(ListenAddress.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Host", "[::1]", "0:0:0:0:0:0:0:1", "::ffff:1.2.3.4", "127.1", "a\u001b[2J"})
  void aPeerCannotSendAnotherTextForAnAddress(String host) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ListenAddress(host, 1))
        .withMessageNotContaining(host);
  }

  @Test
  void aSocketsAddressHasTheSameText() throws Exception {
    byte[] v6 = HexFormat.of().parseHex("fe800000000000000000000000000001");
    assertThat(ListenAddress.of(new InetSocketAddress(InetAddress.getByAddress("name", v6), 5)))
        .hasToString("[fe80::1]:5");
    assertThat(
            ListenAddress.of(
                new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 5)))
        .hasToString("127.0.0.1:5");
  }
}
