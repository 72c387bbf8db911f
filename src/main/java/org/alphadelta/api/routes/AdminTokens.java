package org.alphadelta.api.routes;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpGateway;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.AccessApi;
import org.alphadelta.api.json.AccessApi.AdminTokenJson;
import org.alphadelta.api.json.AccessApi.AdminTokensJson;
import org.alphadelta.api.json.AccessApi.NewTokenJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.DiskFailure;

/**
 * The tokens of one machine's admin port. Named tokens are stored as hashes, which need no salt
 * because each token has 256 random bits. No backup holds the file, so no restore undoes a
 * revocation. Thread-safe; checking a token never waits for the disk.
 */
public final class AdminTokens implements HttpGateway.Gate {
  /** The name of the token in {@code run/admin.json}. */
  public static final String OWNER = "owner";

  /** Too short for a token that was pasted in the wrong place. */
  public static final String NAME = "[a-z0-9][a-z0-9._-]{0,31}";

  public static final String NAME_FORM =
      "up to 32 lower-case letters, digits, dots, hyphens and underscores";

  private static final String SCHEME = "Bearer ";
  private static final int TOKEN_BYTES = 32;
  private static final int MIN_CHARACTERS = 32;
  private static final int MAX_TOKENS = 100;
  private static final int MAX_FILE_BYTES = 64 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  private record Hashed(String name, boolean readOnly, Hash sha256) {}

  private record TokenFile(List<Hashed> tokens) {}

  private final Hashed owner;
  private final String machine;
  private final AtomicFile file;
  private volatile List<Hashed> named;

  /**
   * Reads the file. If it is damaged, only the owner's token works.
   *
   * @param machine this machine's name in its cluster, or ""
   * @throws IllegalArgumentException if the owner's token is short enough to be guessed
   */
  public AdminTokens(String ownerToken, String machine, Path file) {
    if (ownerToken.length() < MIN_CHARACTERS) {
      throw new IllegalArgumentException(
          "found a token of "
              + ownerToken.length()
              + " characters, expected at least "
              + MIN_CHARACTERS);
    }
    this.owner = new Hashed(OWNER, false, Sha256.plain(Bytes.utf8(ownerToken)));
    this.machine = machine;
    this.file = AtomicFile.ownerOnly(file);
    this.named = read(this.file);
  }

  private static List<Hashed> read(AtomicFile file) {
    try {
      return file.read(MAX_FILE_BYTES)
          .map(content -> Json.read(content.utf8(), TokenFile.class).tokens())
          .orElse(List.of());
    } catch (Json.MalformedException | DiskFailure damaged) {
      LogCode.HTTP_TOKENS_UNREADABLE.log(
          "cannot read {}, so no named admin token works. Run 'adn token create' for each.",
          file.path());
      return List.of();
    }
  }

  /** Returns a new random token. */
  public static String draw() {
    byte[] token = new byte[TOKEN_BYTES];
    RANDOM.nextBytes(token);
    return HexFormat.of().formatHex(token);
  }

  /** Compares a token with all hashes in constant time, so that nothing about them leaks. */
  public Optional<Call.Caller> identify(String token) {
    byte[] sent = Sha256.plain(Bytes.utf8(token)).bytes().toArray();
    return all()
        .filter(one -> MessageDigest.isEqual(sent, one.sha256().bytes().toArray()))
        .reduce((first, second) -> first)
        .map(one -> new Call.Caller(one.name(), machine, one.readOnly()));
  }

  @Override
  public Optional<Call.Caller> caller(Optional<String> value) {
    return value
        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
        .flatMap(header -> identify(header.substring(SCHEME.length()).strip()));
  }

  @Override
  public Optional<Answer> refuse(Optional<String> value) {
    return caller(value).isPresent() ? Optional.empty() : Optional.of(unauthorized());
  }

  static Answer unauthorized() {
    return Problem.of(
            Status.UNAUTHORIZED,
            "no-token",
            "a request without a valid token",
            "Authorization: Bearer TOKEN")
        .withHint("Use the token in the home's run/admin.json, or one from 'adn token create'.")
        .answer()
        .with("WWW-Authenticate", "Bearer");
  }

  AdminTokensJson list() {
    return new AdminTokensJson(
        all().map(one -> new AdminTokenJson(one.name(), one.readOnly())).toList());
  }

  synchronized NewTokenJson create(String name, boolean readOnly) {
    if (!name.matches(NAME)) {
      throw Problem.malformed("name", Call.brief(name), NAME_FORM).exception();
    }
    if (all().anyMatch(one -> one.name().equals(name))) {
      throw refusal(
          Status.CONFLICT,
          "token-exists",
          "A token named " + name + " exists. Choose another name.");
    }
    if (named.size() >= MAX_TOKENS) {
      throw refusal(
          Status.CONFLICT,
          "too-many-tokens",
          "This node has " + MAX_TOKENS + " tokens. Revoke one first.");
    }
    String token = AccessApi.TOKEN_PREFIX + draw();
    Hashed added = new Hashed(name, readOnly, Sha256.plain(Bytes.utf8(token)));
    List<Hashed> next = Stream.concat(named.stream(), Stream.of(added)).toList();
    store(next, "No token was created.");
    named = next;
    return new NewTokenJson(name, readOnly, token);
  }

  /** The token stops working even if the disk is full. Repeating the call then stores that. */
  synchronized void revoke(String name) {
    if (name.equals(OWNER)) {
      throw refusal(
          Status.CONFLICT,
          "owner-token",
          "The owner's token cannot be revoked. Restart the node to replace it.");
    }
    List<Hashed> before = named;
    named = before.stream().filter(one -> !one.name().equals(name)).toList();
    if (named.equals(before) && read(file).stream().noneMatch(one -> one.name().equals(name))) {
      throw NodeClient.unknown("token", name, "a name from 'adn token list'");
    }
    store(named, "The token is revoked only until the node restarts.");
  }

  private void store(List<Hashed> tokens, String consequence) {
    try {
      file.replace(Json.write(new TokenFile(tokens)), Bytes.utf8("\n"));
    } catch (DiskFailure failure) {
      throw refusal(
          Status.UNEXPECTED,
          "tokens-not-stored",
          failure.getMessage() + ". " + consequence + " Check the disk, and try again.");
    }
  }

  private Stream<Hashed> all() {
    return Stream.concat(Stream.of(owner), named.stream());
  }

  private static ProblemException refusal(Status status, String code, String detail) {
    return Problem.of(status, code, detail, "").exception();
  }
}
