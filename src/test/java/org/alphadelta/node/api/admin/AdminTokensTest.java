package org.alphadelta.node.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminTokensTest {
  private static final String OWNERS = "0".repeat(32);
  @TempDir private Path directory;

  private AdminTokens start() {
    return new AdminTokens(OWNERS, "m1", directory.resolve("tokens"));
  }

  @Test
  void aTokenOutlastsARestartButIsNotStored() throws IOException {
    String token = start().create("alice", Set.of(Scope.READ), Optional.empty()).token();
    assertThat(start().identify(token).map(Call.Caller::scopes)).contains(Set.of(Scope.READ));
    assertThat(Files.readString(directory.resolve("tokens"))).doesNotContain(token);
    assertThatThrownBy(() -> start().create("owner", Scope.NAMED, Optional.empty()))
        .hasMessageContaining("token-exists");
  }

  @Test
  void aRevocationWorksAlthoughTheDiskFailsAndCanBeRepeated() throws IOException {
    AdminTokens tokens = start();
    String token = tokens.create("alice", Scope.NAMED, Optional.empty()).token();
    Path obstacle = Files.createDirectories(directory.resolve("tokens.new/full"));
    assertThatThrownBy(() -> tokens.revoke("alice")).hasMessageContaining("tokens-not-stored");
    assertThat(tokens.identify(token)).isEmpty();
    Files.delete(obstacle);
    tokens.revoke("alice");
    assertThat(start().identify(token)).isEmpty();
  }

  @Test
  void anUnreadableFileIsNeverReplacedAndWorksAgainOnceItIsRepaired() throws IOException {
    String alice = start().create("alice", Scope.NAMED, Optional.empty()).token();
    Path file = directory.resolve("tokens");
    Path aside = Files.move(file, directory.resolve("aside"));
    Files.createSymbolicLink(file, file); // Even root cannot read this.
    AdminTokens tokens = start();

    assertThat(tokens.findRefusal(Optional.of("Bearer " + alice)).map(Answer::status))
        .contains(Status.UNAVAILABLE);
    assertThatThrownBy(tokens::list).hasMessageContaining("tokens-unreadable");
    assertThatThrownBy(() -> tokens.revoke("alice")).hasMessageContaining("tokens-unreadable");
    assertThatThrownBy(() -> tokens.create("bob", Scope.NAMED, Optional.empty()))
        .hasMessageContaining("tokens-unreadable");

    Files.move(aside, file, StandardCopyOption.REPLACE_EXISTING);
    tokens.create("bob", Scope.NAMED, Optional.empty());
    assertThat(tokens.identify(alice)).isPresent();
    assertThat(start().identify(alice)).isPresent();
  }

  @Test
  void tokensFromBeforeScopesKeepTheirRights() throws IOException {
    Files.writeString(
        directory.resolve("tokens"),
        "{\"tokens\":[{\"name\":\"a\",\"read_only\":false,\"sha256\":\"%s\"},{\"name\":\"b\",\"read_only\":true,\"sha256\":\"%s\"}]}"
            .formatted(Sha256.plain(Bytes.utf8("a")).hex(), Sha256.plain(Bytes.utf8("b")).hex()));
    start().create("new", Set.of(Scope.READ), Optional.empty());

    assertThat(start().identify("a").map(Call.Caller::scopes)).contains(Scope.NAMED);
    assertThat(start().identify("b").map(Call.Caller::scopes)).contains(Set.of(Scope.READ));
    assertThat(start().list().tokens())
        .extracting(one -> one.predatesScopes())
        .containsExactly(false, true, true, false);
  }

  @Test
  void aTokenExpiresAlsoForARequestInProgress() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    AdminTokens tokens =
        new AdminTokens(OWNERS, "", AtomicFile.ownerOnly(directory.resolve("tokens")), now::get);
    Instant end = Instant.ofEpochSecond(60);
    String token = tokens.create("alice", Scope.NAMED, Optional.of(end)).token();
    Call.Caller caller = tokens.identify(token).orElseThrow();

    now.set(end);

    assertThat(caller.isValid().getAsBoolean()).isFalse();
    assertThat(tokens.identify(token)).isEmpty();
    assertThat(start().list().tokens().getLast().expired()).isTrue();
  }

  @Test
  void aRevocationActsWhileAnotherWriteHangsButSucceedsOnlyOnceItIsDurable() {
    String token = start().create("alice", Scope.NAMED, Optional.empty()).token();
    AtomicFile real = AtomicFile.ownerOnly(directory.resolve("tokens"));
    CompletableFuture<Boolean> isWriting = new CompletableFuture<>();
    CompletableFuture<Boolean> recovery = new CompletableFuture<>();
    Disk hanging =
        Reflection.newProxy(
            Disk.class,
            (proxy, method, arguments) -> {
              if (Thread.currentThread().getName().equals("admin-tokens")) {
                isWriting.complete(true);
                recovery.join();
              }
              return method.invoke(real.disk(), arguments);
            });
    AdminTokens tokens =
        new AdminTokens(OWNERS, "", new AtomicFile(hanging, real.path()), InstantSource.system());
    var creation =
        CompletableFuture.runAsync(
            () -> tokens.create("bob", Scope.NAMED, Optional.empty()), Thread.ofPlatform()::start);
    isWriting.join();

    var revocation =
        CompletableFuture.runAsync(() -> tokens.revoke("alice"), Thread.ofPlatform()::start);

    await().until(() -> tokens.identify(token).isEmpty());
    assertThat(revocation).isNotDone();
    recovery.complete(true);
    CompletableFuture.allOf(creation, revocation).join();
    assertThat(start().list().tokens())
        .extracting(one -> one.name())
        .containsExactly("owner", "bob");
  }

  @Test
  void aRevocationOnAStoppedNodeIsKeptUntilAStartHasJournaledIt() {
    String token = start().create("alice", Scope.NAMED, Optional.empty()).token();
    AdminTokens.ofFile(directory.resolve("tokens")).revokeWhileStopped("alice");
    List<AdminEvent> events = new ArrayList<>();

    start().journalOfflineRevocations(lost -> CompletableFuture.completedFuture(false));
    start()
        .journalOfflineRevocations(
            written -> CompletableFuture.completedFuture(events.addAll(written)));

    assertThat(start().identify(token)).isEmpty();
    assertThat(events).hasSize(2).allMatch(event -> event.detail().startsWith("name alice, at "));
    await().until(() -> !Files.readString(directory.resolve("tokens")).contains("alice"));
  }

  @Test
  void aDamagedFileLeavesTheOwner() throws IOException {
    Files.writeString(directory.resolve("tokens"), "{}");
    assertThatThrownBy(start()::list).hasMessageContaining("tokens-unreadable");
    assertThat(start().identify(OWNERS)).isPresent();
  }
}
