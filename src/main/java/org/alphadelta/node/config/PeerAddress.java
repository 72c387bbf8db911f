package org.alphadelta.node.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * A peer's address and, optionally, the node key that it must have. The text form is {@code [<64
 * hex digits>@]host:port}.
 */
public record PeerAddress(Optional<PublicKey> nodeKey, ListenAddress address) {
  public static final String EXPECTED = "[<64 hex digits of the node key>@]host:port";

  private static final Pattern TEXT = Pattern.compile("(?:([0-9a-fA-F]{64})@)?([^@]*)");

  /** Parses the text form. Returns empty if it is malformed. */
  public static Optional<PeerAddress> parse(String text) {
    Matcher match = TEXT.matcher(text.strip());
    return match.matches()
        ? ListenAddress.parse(match.group(2))
            .map(
                address ->
                    new PeerAddress(
                        Optional.ofNullable(match.group(1)).map(PublicKey::ofHex), address))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return nodeKey.map(k -> k.hex() + "@").orElse("") + address;
  }
}
