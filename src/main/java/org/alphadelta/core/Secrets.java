package org.alphadelta.core;

import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The secrets that this process holds as text, so that the log can mask them. Code that reads or
 * draws a secret registers it here. Thread-safe.
 */
public final class Secrets {
  public static final String MASK = "[secret]";

  /**
   * A shorter secret is not masked. It would match heights and ordinary words, and a mask in a
   * known sentence would give it away.
   */
  static final int MIN_CHARS = 8;

  /** A library may cut a secret short, so each part of this length is masked too. */
  static final int PART_CHARS = 12;

  /**
   * The secrets that are known by their form: a named admin token, of which a node has only the
   * hash, and the user and password in a URL.
   */
  private static final Pattern FORMS =
      Pattern.compile("(?<=adn_)[0-9a-f]{8,}|(?<=://)[^\\s/@]+(?=@)");

  /** All of a URL after its scheme, up to a space, a quotation mark or the next URL of a list. */
  private static final Pattern URL =
      Pattern.compile("(?<=://)[^\\s\"]+?(?=\\s|\\\\*\"|,\\w+://|\\z)");

  /** A host and a port, the standard path of an IPFS gateway, and a sentence's punctuation. */
  private static final Pattern PLAIN_URL = Pattern.compile("[^/@?#]*(/ipfs)?/?[.,:;)']*");

  private static final ProcessLocal<Set<String>> PARTS =
      new ProcessLocal<>(ConcurrentHashMap::newKeySet);

  private Secrets() {}

  /** Masks a secret until the process exits, and returns it. */
  public static String register(String secret) {
    int length = Math.min(secret.length(), PART_CHARS);
    for (int at = 0; length >= MIN_CHARS && at + length <= secret.length(); at++) {
      PARTS.get().add(secret.substring(at, at + length));
    }
    return secret;
  }

  /**
   * Masks each URL in a text that has a user, a path or a query, because any of them may be a
   * credential. The URL need not be valid.
   */
  public static String maskUrls(String text) {
    return URL.matcher(text)
        .replaceAll(url -> PLAIN_URL.matcher(url.group()).matches() ? "$0" : MASK);
  }

  /** Returns the text with {@link #MASK} in place of each secret, or part of one. */
  public static String mask(String text) {
    BitSet hidden = new BitSet();
    for (Matcher form = FORMS.matcher(text); form.find(); ) {
      hidden.set(form.start(), form.end());
    }
    for (String part : PARTS.get()) {
      for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
        hidden.set(at, at + part.length());
      }
    }
    StringBuilder masked = new StringBuilder();
    int shown = 0;
    for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(shown)) {
      masked.append(text, shown, at).append(MASK);
      shown = hidden.nextClearBit(at);
    }
    return masked.append(text, shown, text.length()).toString();
  }
}
