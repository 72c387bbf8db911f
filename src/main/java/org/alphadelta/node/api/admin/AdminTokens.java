package org.alphadelta.node.api.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;
import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.AccessApi.AdminTokenJson;
import org.alphadelta.node.api.json.AccessApi.AdminTokensJson;
import org.alphadelta.node.api.json.AccessApi.NewTokenJson;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.routes.NodeClient;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;

/**
 * The tokens of one machine's admin port. Named tokens are stored as hashes, which need no salt
 * because each token has 256 random bits. No backup holds the file, so no restore undoes a
 * revocation. Thread-safe; checking or revoking a token in memory never waits for the disk.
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

  /** How long a request waits until the file is durable. */
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(5);

  static final String NOT_STORED = "tokens-not-stored";
  private static final String UNREADABLE = "tokens-unreadable";

  /** A token from before there were scopes has {@code readOnly} in place of {@code scopes}. */
  private record Hashed(
      String name,
      @JsonInclude(NON_ABSENT) Optional<Boolean> readOnly,
      @JsonInclude(NON_ABSENT) Optional<List<Scope>> scopes,
      @JsonInclude(NON_ABSENT) Optional<String> expires,
      Hash sha256) {
    Hashed {
      expires = expires.map(text -> parseTime(text).toString());
    }

    static Hashed of(String name, Set<Scope> scopes, Optional<Instant> expires, String token) {
      return new Hashed(
          name,
          Optional.empty(),
          Optional.of(scopes.stream().sorted().toList()),
          expires.map(Instant::toString),
          Sha256.plain(Bytes.utf8(token)));
    }

    List<Scope> effectiveScopes() {
      return scopes.orElse(readOnly.orElse(true) ? List.of(Scope.READ) : Scope.NAMED.asList());
    }

    boolean onlyReads() {
      return effectiveScopes().equals(List.of(Scope.READ));
    }

    boolean hasExpired(Instant now) {
      return expires.filter(time -> !now.isBefore(parseTime(time))).isPresent();
    }
  }

  /** A revocation on a stopped node, which the next start journals. */
  private record Revocation(String name, String at) {}

  private record TokenFile(
      List<Hashed> tokens, @JsonInclude(NON_ABSENT) Optional<List<Revocation>> unjournaled) {}

  private final Hashed owner;
  private final String machine;
  private final AtomicFile file;
  private final InstantSource clock;
  private final TokenUsage usage = new TokenUsage(MonotonicClock.system());
  private volatile List<Hashed> named = List.of();
  private List<Revocation> unjournaled = List.of();

  /** The tokens that a restart would find. */
  private volatile List<Hashed> stored = List.of();

  /** Until the file has been read, nothing may replace it, or say which tokens exist. */
  private volatile boolean isRead;

  /** Writes follow one another, and each stores the tokens that are valid when it begins. */
  private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(true);

  /**
   * Reads the file. If that fails, only the owner's token works, and each use of the list tries
   * again.
   *
   * @param machine this machine's name in its cluster, or ""
   * @throws IllegalArgumentException if the owner's token is short enough to be guessed
   */
  public AdminTokens(String ownerToken, String machine, Path file) {
    this(ownerToken, machine, AtomicFile.ownerOnly(file), InstantSource.system());
    findReadFailure().ifPresent(why -> LogCode.HTTP_TOKENS_UNREADABLE.log("{}", why));
  }

  AdminTokens(String ownerToken, String machine, AtomicFile file, InstantSource clock) {
    if (ownerToken.length() < MIN_CHARACTERS) {
      throw new IllegalArgumentException(
          "found a token of "
              + ownerToken.length()
              + " characters, expected at least "
              + MIN_CHARACTERS);
    }
    this.owner = Hashed.of(OWNER, EnumSet.allOf(Scope.class), Optional.empty(), ownerToken);
    this.machine = machine;
    this.file = file;
    this.clock = clock;
    var unused = findReadFailure();
  }

  /** Reads the named tokens for a command that does not ask the node, or fails with exit code 3. */
  public static AdminTokens ofFile(Path file) {
    AdminTokens tokens =
        new AdminTokens(generateToken(), "", AtomicFile.ownerOnly(file), InstantSource.system());
    Optional<String> failure = tokens.findReadFailure();
    if (failure.isPresent()) {
      throw OperatorError.no(failure.get());
    }
    return tokens;
  }

  /** Reads the file, unless that is done. Returns what is wrong, and the next step. */
  private Optional<String> findReadFailure() {
    try {
      if (!isRead) {
        adopt(file.read(MAX_FILE_BYTES).map(content -> Json.read(content.utf8(), TokenFile.class)));
      }
      return Optional.empty();
    } catch (Json.MalformedException | DiskFailure failure) {
      return Optional.of(
          lenientFormat(
              "Cannot read %s (%s), so no named token works, and none can be created or revoked. Give the file to the node's user, or delete it and lose all tokens. Then run 'adn token list'.",
              file.path(), failure instanceof DiskFailure disk ? disk.reason() : "it is damaged"));
    }
  }

  private void requireRead() {
    Optional<String> failure = findReadFailure();
    if (failure.isPresent()) {
      throw refusal(Status.CONFLICT, UNREADABLE, failure.get());
    }
  }

  private synchronized void adopt(Optional<TokenFile> content) {
    if (!isRead) {
      named = content.map(TokenFile::tokens).orElse(List.of());
      stored = named;
      unjournaled = content.flatMap(TokenFile::unjournaled).orElse(List.of());
      isRead = true;
    }
  }

  /** Returns a new random token. */
  public static String generateToken() {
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
        .filter(this::isValid)
        .map(
            one ->
                new Call.Caller(
                    one.name(), machine, Set.copyOf(one.effectiveScopes()), () -> isValid(one)));
  }

  private boolean isValid(Hashed token) {
    return all().anyMatch(token::equals) && !token.hasExpired(clock.instant());
  }

  /** Parses an RFC 3339 time. Throws {@link IllegalArgumentException} for anything else. */
  static Instant parseTime(String text) {
    try {
      return Instant.parse(text).truncatedTo(ChronoUnit.SECONDS);
    } catch (DateTimeException malformed) {
      throw new IllegalArgumentException(malformed);
    }
  }

  @Override
  public Optional<Call.Caller> findCaller(Optional<String> value) {
    return value
        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
        .flatMap(header -> identify(header.substring(SCHEME.length()).strip()));
  }

  @Override
  public Optional<Answer> findRefusal(Optional<String> value) {
    if (findCaller(value).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        isRead
            ? unauthorized()
            : Problem.of(
                    Status.UNAVAILABLE,
                    UNREADABLE,
                    "The node cannot read its tokens. Run 'adn token list' as the node's user.",
                    "")
                .toAnswer()
                .withHeader("Connection", "close"));
  }

  static Answer unauthorized() {
    return Problem.of(
            Status.UNAUTHORIZED,
            "no-token",
            "a request without a valid token",
            "Authorization: Bearer TOKEN")
        .withHint("Use the token in the home's run/admin.json, or one from 'adn token create'.")
        .toAnswer()
        .withHeader("WWW-Authenticate", "Bearer")
        .withHeader("Connection", "close");
  }

  /** Returns the refusal for a caller that lacks a scope. */
  public static Problem outOfScope(Call.Caller caller, Scope needed) {
    if (needed == Scope.OWNER) {
      return Problem.of(
          Status.FORBIDDEN,
          "owner-only",
          "A named token cannot manage tokens. Run this as the node's user, without ADN_TOKEN and ADN_TOKEN_FILE.",
          "");
    }
    return Problem.of(
        Status.FORBIDDEN,
        caller.scopes().equals(Set.of(Scope.READ)) ? "read-only-token" : "out-of-scope",
        "The token " + caller.name() + " lacks the scope " + needed + ". Use a token that has it.",
        "");
  }

  TokenUsage usage() {
    return usage;
  }

  /** Lists the owner's token first. Expired tokens stay listed until they are revoked. */
  public AdminTokensJson list() {
    requireRead();
    return new AdminTokensJson(
        all()
            .map(
                one ->
                    new AdminTokenJson(
                        one.name(),
                        one.onlyReads(),
                        one.effectiveScopes(),
                        one.expires(),
                        one.hasExpired(clock.instant()),
                        one.scopes().isEmpty(),
                        usage.outOfScope(one.name())))
            .toList());
  }

  /** Lets the node's conditions show the tokens that expire, and a file that cannot be read. */
  public void reportTo(Upkeep upkeep) {
    upkeep.watchExpiries(this::expiries);
    upkeep.watch(
        new Upkeep.Failure(UpkeepTask.TOKENS, PublicText.of("their file cannot be read")),
        () -> !isRead);
  }

  private List<Expiry> expiries() {
    return named.stream()
        .flatMap(
            one ->
                one
                    .expires()
                    .map(time -> new Expiry("token " + one.name(), parseTime(time)))
                    .stream())
        .toList();
  }

  NewTokenJson create(String name, Set<Scope> scopes, Optional<Instant> expires) {
    requireRead();
    String token = AccessApi.TOKEN_PREFIX + generateToken();
    Hashed added = Hashed.of(name, scopes, expires, token);
    if (added.hasExpired(clock.instant())) {
      throw Problem.malformed("expires", added.expires().orElseThrow(), "a time in the future")
          .toException();
    }
    add(added); // Nobody knows the token before it is durable.
    try {
      storeAndAwait("No token was created.");
    } catch (ProblemException failure) {
      remove(added::equals);
      var unused = storeAsync();
      throw failure;
    }
    return new NewTokenJson(
        name, added.onlyReads(), added.effectiveScopes(), added.expires(), token);
  }

  private synchronized void add(Hashed token) {
    if (all().anyMatch(one -> one.name().equals(token.name()))) {
      throw refusal(
          Status.CONFLICT,
          "token-exists",
          "A token named " + token.name() + " exists. Revoke it, or choose another name.");
    }
    if (named.size() >= MAX_TOKENS) {
      throw refusal(
          Status.CONFLICT,
          "too-many-tokens",
          "This node has " + MAX_TOKENS + " tokens. Revoke one first.");
    }
    named = Stream.concat(named.stream(), Stream.of(token)).toList();
  }

  /** Returns whether there was such a token. */
  private synchronized boolean remove(Predicate<Hashed> isMeant) {
    List<Hashed> before = named;
    named = before.stream().filter(isMeant.negate()).toList();
    return named.size() < before.size();
  }

  /**
   * Ends a token at once, and returns when that is durable. If the disk fails or hangs, the token
   * stays revoked in memory, and the call can be repeated.
   */
  void revoke(String name) {
    revokeInMemory(name);
    storeAndAwait("The token is revoked, but a restart may bring it back.");
  }

  /**
   * Revokes a token durably, and leaves a note for {@link #journalOfflineRevocations}. The caller
   * must hold the home's lock.
   *
   * @throws ProblemException if there is no such named token, or the file cannot be written
   */
  public void revokeWhileStopped(String name) {
    revokeInMemory(name);
    Revocation note =
        new Revocation(name, clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    synchronized (this) {
      unjournaled = Stream.concat(unjournaled.stream(), Stream.of(note)).toList();
    }
    storeAndAwait("The token may still be valid.");
  }

  private void revokeInMemory(String name) {
    if (name.equals(OWNER)) {
      throw refusal(
          Status.CONFLICT,
          "owner-token",
          "The owner's token cannot be revoked. Restart the node to replace it.");
    }
    requireRead();
    Predicate<Hashed> isMeant = one -> one.name().equals(name);
    if (!remove(isMeant) && stored.stream().noneMatch(isMeant)) {
      throw NodeClient.notFoundError("token", name, "a name from 'adn token list'");
    }
    usage.forget(name);
  }

  /**
   * Journals what was revoked while the node was stopped, without waiting for the write. A crash
   * may journal a revocation twice, but cannot lose it.
   */
  public synchronized void journalOfflineRevocations(
      Function<List<AdminEvent>, CompletionStage<Boolean>> journal) {
    List<AdminEvent> events = new ArrayList<>();
    for (Revocation note : unjournaled) {
      String detail = new AdminCommand.RevokeToken(note.name(), 0).detail() + ", at " + note.at();
      var request =
          new AdminEvent.AdminRequested(OWNER, machine, "revoke-token", detail, Optional.empty());
      events.addAll(List.of(request, request.toOutcome(AdminEvent.ACCEPTED)));
    }
    if (!events.isEmpty()) {
      var unused =
          journal
              .apply(events)
              .thenAccept(
                  isDurable -> {
                    if (isDurable) {
                      clearJournaledRevocations();
                    }
                  });
    }
  }

  private synchronized void clearJournaledRevocations() {
    unjournaled = List.of();
    var unused = storeAsync();
  }

  private void storeAndAwait(String consequence) {
    try {
      Uninterruptibles.getUninterruptibly(storeAsync(), STORE_TIMEOUT);
    } catch (ExecutionException | TimeoutException failure) {
      String reason =
          failure.getCause() instanceof DiskFailure disk
              ? disk.getMessage()
              : "The disk has not stored " + file.path() + " in time";
      throw refusal(
          Status.UNEXPECTED,
          NOT_STORED,
          reason + ". " + consequence + " Check the disk, and try again.");
    }
  }

  /** Writes the file on a thread of its own, so that a hung disk holds no lock and no request. */
  private synchronized CompletableFuture<?> storeAsync() {
    lastWrite =
        lastWrite.handleAsync(
            (result, earlierFailure) -> {
              TokenFile content = toTokenFile();
              file.replace(Json.write(content), Bytes.utf8("\n"));
              stored = content.tokens();
              return true;
            },
            Thread.ofPlatform().daemon().name("admin-tokens")::start);
    return lastWrite;
  }

  private synchronized TokenFile toTokenFile() {
    return new TokenFile(named, Optional.of(unjournaled).filter(notes -> !notes.isEmpty()));
  }

  private Stream<Hashed> all() {
    return Stream.concat(Stream.of(owner), named.stream());
  }

  private static ProblemException refusal(Status status, String code, String detail) {
    return Problem.of(status, code, detail, "").toException();
  }
}
