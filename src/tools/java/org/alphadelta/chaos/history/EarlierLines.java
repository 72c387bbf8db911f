package org.alphadelta.chaos.history;

import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;

/**
 * The roster, messages and large byte strings of earlier lines, to which later lines refer. The
 * writer and the reader forget in the same order, so the writer repeats whatever the reader has
 * forgotten.
 */
final class EarlierLines {
  /** Byte strings up to this length are shorter than a reference to them. */
  private static final int INLINE_BYTES = 96;

  private static final long MAX_BYTES = 32 << 20;
  private static final int MAX_MESSAGES = 20_000;

  private final SequencedMap<Hash, Bytes> bodies = new LinkedHashMap<>();
  private final SequencedMap<Long, Event.MessageSent> messages = new LinkedHashMap<>();
  private Roster roster = new Roster(List.of());
  private long bodyBytes;

  void remember(Roster nodes) {
    roster = nodes;
  }

  /**
   * Returns a key's name, such as "v1" or, for its second key, "v1/2". An unknown key is in
   * hexadecimal.
   */
  String name(PublicKey key) {
    for (Roster.Node node : roster.nodes()) {
      int index = node.keys().indexOf(key);
      if (index >= 0) {
        return index == 0 ? node.name() : node.name() + "/" + (index + 1);
      }
    }
    return key.hex();
  }

  PublicKey key(String name) {
    return roster
        .find(name)
        .map(Roster.Node::key)
        .or(
            () ->
                roster.nodes().stream()
                    .flatMap(node -> node.keys().stream())
                    .filter(key -> name(key).equals(name))
                    .findFirst())
        .orElseGet(() -> PublicKey.ofHex(name));
  }

  void remember(Event.MessageSent sent) {
    messages.putLast(sent.id(), sent);
    if (messages.size() > MAX_MESSAGES) {
      messages.pollFirstEntry();
    }
  }

  Optional<Event.MessageSent> message(long id) {
    return Optional.ofNullable(messages.get(id));
  }

  /** Writes bytes as an object with {@code base64}, {@code sha256} or, the first time, both. */
  void write(Line line, String field, Bytes bytes) {
    Line body = line.putObject(field);
    if (bytes.length() > INLINE_BYTES) {
      Hash digest = Sha256.plain(bytes);
      body.put("sha256", digest);
      if (bodies.containsKey(digest)) {
        return;
      }
      remember(digest, bytes);
    }
    body.put("base64", Base64.getEncoder().encodeToString(bytes.toArray()));
  }

  Bytes read(Line line, String field) {
    Line body = line.object(field);
    if (!body.has("base64")) {
      return Optional.ofNullable(bodies.get(body.hash("sha256")))
          .orElseThrow(() -> new IllegalArgumentException("it refers to bytes of a missing line"));
    }
    Bytes bytes = Bytes.of(Base64.getDecoder().decode(body.text("base64")));
    if (body.has("sha256")) {
      remember(Sha256.plain(bytes), bytes);
    }
    return bytes;
  }

  private void remember(Hash digest, Bytes bytes) {
    if (bodies.putLast(digest, bytes) == null) {
      bodyBytes += bytes.length();
    }
    while (bodyBytes > MAX_BYTES && bodies.size() > 1) {
      bodyBytes -= bodies.pollFirstEntry().getValue().length();
    }
  }
}
