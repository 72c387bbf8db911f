package org.alphadelta.node.api.routes;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bech32m;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;

/**
 * What somebody has copied from a command, a log or a page, without the words around it. A term may
 * have several readings: {@code 1234} is a height, and also begins an id.
 *
 * @param chain the chain that was named, as in {@code alpha block 7}
 */
record SearchTerm(String text, Optional<ChainKind> chain) {
  /** As many as the commands accept. */
  private static final int MIN_DIGITS = 4;

  private static final Pattern LABELLED =
      Pattern.compile(
          "(?:(alpha|delta) +)?(?:(?:block|height|proposal|change|transaction|genesis|validator|peer|account) +)?(.*)");

  /** The form of {@code ValidatorNames}: {@code alice (axdev1y699re...5y6k, this node)}. */
  private static final Pattern NAMED = Pattern.compile("[a-z0-9-]+ \\((ax[^ ,)]+).*");

  private static final Pattern SHORT_ADDRESS =
      Pattern.compile("([a-z]+)1([02-9ac-hj-np-z]{4,58})(?:\\.{3}([02-9ac-hj-np-z]+))?");

  /** The ends of an address. {@code keyStart} has the whole bytes that {@code start} encodes. */
  record ShortAddress(NetworkId network, Bytes keyStart, String start, String end) {
    boolean matches(PublicKey key) {
      if (!key.bytes().slice(0, keyStart.length()).equals(keyStart)) {
        return false;
      }
      String whole = new Address(network, key).toString();
      return whole.startsWith(start) && whole.endsWith(end);
    }
  }

  static SearchTerm parse(String typed) {
    String text =
        typed.strip().toLowerCase(Locale.ROOT).replace("\u2026", "...").replaceAll("[.,:;]+$", "");
    Matcher labelled = LABELLED.matcher(text);
    if (!labelled.matches()) {
      return new SearchTerm(text, Optional.empty());
    }
    Matcher named = NAMED.matcher(labelled.group(2));
    String rest = named.matches() ? named.group(1) : labelled.group(2);
    return new SearchTerm(
        rest.matches("#?[0-9, ]+") ? rest.replaceAll("[#, ]", "") : rest.replaceFirst("^0x", ""),
        Optional.ofNullable(labelled.group(1)).flatMap(ChainKind::ofLabel));
  }

  Optional<Long> asHeight() {
    return text.matches("[1-9][0-9]{0,17}") ? Optional.of(Digits.toLong(text)) : Optional.empty();
  }

  Optional<Hash> asHash() {
    return text.matches("[0-9a-f]{64}") ? Optional.of(Hash.ofHex(text)) : Optional.empty();
  }

  /** Returns the first bytes of a hash, if they are enough to ask an index of all blocks. */
  Optional<Bytes> asHashPrefix() {
    return text.matches("[0-9a-f]{8,63}")
        ? Optional.of(Bytes.ofHex(text.substring(0, text.length() / 2 * 2)))
        : Optional.empty();
  }

  /** Returns whether the term is these hexadecimal digits, or their start. */
  boolean begins(String hex) {
    return text.length() >= MIN_DIGITS && hex.startsWith(text);
  }

  /** Returns the lowest hash that the term {@link #begins}. */
  Optional<Hash> asLowestHash() {
    return text.matches("[0-9a-f]{" + MIN_DIGITS + ",64}")
        ? Optional.of(Hash.ofHex(text + "0".repeat(2 * Hash.LENGTH - text.length())))
        : Optional.empty();
  }

  Optional<ShortAddress> asShortAddress() {
    Matcher parts = SHORT_ADDRESS.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Bytes bytes = Bech32m.decodeStart(parts.group(2));
    return Stream.of(NetworkId.values())
        .filter(network -> network.addressPrefix().equals(parts.group(1)))
        .findFirst()
        .map(
            network ->
                new ShortAddress(
                    network,
                    bytes.slice(0, Math.min(bytes.length(), PublicKey.LENGTH)),
                    text.substring(0, parts.end(2)),
                    Optional.ofNullable(parts.group(3)).orElse("")));
  }
}
