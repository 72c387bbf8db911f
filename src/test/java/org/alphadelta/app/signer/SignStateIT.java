package org.alphadelta.app.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.app.disk.BackupScene;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningFolder;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Replaces the files of real validators while they are stopped. Each must refuse to sign, exit with
 * code 10 and give the reason. The network has two validators, so every certificate holds the
 * signatures of both.
 */
@NotInMainnetBuild
class SignStateIT {
  private static final int SAFETY_STOP = 10;
  private static final int NO_ROOM = 12;
  private static final int PIECE = 4 << 20;
  private static final long FAR = 100_000;
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir private Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Adn.RunningNode> running = new ArrayList<>();
  private final List<Path> mounted = new ArrayList<>();

  @AfterEach
  void end() {
    running.forEach(Adn.RunningNode::close);
    mounted.forEach(at -> execute("umount", "-l", at.toString()));
    http.close();
  }

  private Adn.RunningNode start(Path home) {
    Adn.RunningNode node =
        Adn.RunningNode.start(home, directory.resolve(home.getFileName() + ".log"));
    running.add(node);
    return node;
  }

  private void stop(Adn.RunningNode node) {
    node.close();
    running.remove(node);
  }

  private long height(Adn.RunningNode node) {
    return height(node, "alpha");
  }

  private long height(Adn.RunningNode node, String chain) {
    return json(ask(node, "/network/" + chain + "/height/latest")).path("height").asLong();
  }

  private String ask(Adn.RunningNode node, String path) {
    try {
      HttpRequest request = HttpRequest.newBuilder(URI.create(node.rest() + path)).build();
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static JsonNode json(String text) {
    return new JsonMapper().readTree(text);
  }

  private long reaches(Adn.RunningNode node, long wanted) {
    try {
      return await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(200))
          .failFast("the node ended", () -> !node.isAlive())
          .until(() -> height(node), h -> h >= wanted);
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      StringBuilder all = new StringBuilder("expected height " + wanted);
      for (Adn.RunningNode each : running) {
        all.append("\n").append(each.log());
        if (each.isAlive()) {
          all.append("\n").append(ask(each, "/v1/node/status"));
        }
      }
      throw new AssertionError(all.toString(), e);
    }
  }

  /** Starts a node that is expected to exit, and returns its output. */
  private String startsAndStops(Path home) {
    Adn.Outcome outcome = Adn.process("start", "--home", home.toString());
    assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(SAFETY_STOP);
    assertThat(outcome.complaints()).as(outcome.err()).isNotEmpty();
    return String.join("\n", outcome.complaints());
  }

  private static List<Position> watermarks(Path home) {
    return new SigningFolder(new HomeLayout(home))
        .readEntries().stream()
            .flatMap(
                entry ->
                    entry instanceof SigningFolder.State state
                        ? Stream.of(state.record().watermark())
                        : Stream.empty())
            .toList();
  }

  private static void replace(Path old, Path with) {
    Directories.delete(old);
    Directories.copy(with, old);
  }

  @Test
  @Simulated
  void noRestoredDiskIsEverSignedWithAndTheNewestGoesOn() throws IOException {
    List<Path> homes =
        LiveNetwork.found(directory, 2, 100).members().stream().map(LiveMember::home).toList();
    Path first = homes.get(0);
    Adn.RunningNode node = start(first);
    Adn.RunningNode other = start(homes.get(1));
    reaches(node, 5);
    stop(node);
    Path old = directory.resolve("old");
    Directories.copy(first, old);
    List<Position> before = watermarks(old);

    node = start(first);
    long delta = height(other, "delta");
    long reached = reaches(node, height(other) + 10);
    // An idle Delta is slower, and the copy must be out of date on both chains.
    await().atMost(PATIENCE).until(() -> height(other, "delta") >= delta + 2);
    stop(node);
    Path newest = directory.resolve("newest");
    Directories.copy(first, newest);

    replace(first, old);
    assertThat(startsAndStops(first))
        .contains("safety stop", "this node did not create", "restored");
    assertThat(watermarks(first)).as("nothing was signed").isEqualTo(before);
    assertThat(startsAndStops(first))
        .as("its peers say it again, or the blocks that it has got meanwhile")
        .containsAnyOf("this node did not create", "different signature of this key");

    replace(first, newest);
    replace(first.resolve("chains"), old.resolve("chains"));
    assertThat(startsAndStops(first)).contains("the block store ends at height");
    BackupScene.change(first, state -> state.covering(FAR));
    node = start(first);
    reaches(node, height(other));
    assertThat(json(ask(node, "/v1/node/status")).at("/chains/0/activity").asString())
        .isEqualTo("below-watermark");
    stop(node);
    assertThat(watermarks(first))
        .as("it syncs and signs nothing")
        .containsOnly(new Position(FAR, Integer.MAX_VALUE, SigningStep.PRECOMMIT));

    replace(first, newest);
    node = start(first);
    reaches(node, reached + 5);
    assertThat(other.isAlive()).isTrue();
    stop(node);

    Directories.delete(first.resolve("signing"));
    assertThat(startsAndStops(first)).contains(".state at byte 0", "signing state is missing");
    assertThat(other.isAlive()).isTrue();
  }

  @Test
  void aDiskThatFillsUpStopsTheSignerAndItGoesOnWhenThereIsRoomAgain() {
    Path home = SoleValidator.found(directory).home();
    Path disk = directory.resolve("disk");
    assumeTrue(mount(disk), "a file system of its own needs root");
    Path there = disk.resolve("v1");
    Directories.copy(home, there);
    Adn.RunningNode node = start(there);
    long before = reaches(node, 3);
    assertThat(ask(node, "/v1/node/status")).as("long before it is full").contains("is filling up");
    assertThat(ask(node, "/metrics"))
        .contains("adn_disk_free_bytes")
        .contains("adn_condition{code=\"disk-low\",severity=\"warning\"} 1.0");
    Path ballast = disk.resolve("ballast");
    await().atMost(PATIENCE).until(() -> fillAndLook(ballast, node), alive -> !alive);
    assertThat(node.log())
        .contains(" node.failed the disk of " + there + " is full", "MiB free, expected");
    assertThat(node.log()).containsPattern("the disk of [a-z ]+ is filling up");
    assertThat(node.exitCode()).as(node.log()).isEqualTo(NO_ROOM);
    running.remove(node);
    Adn.Outcome full = Adn.process("start", "--home", there.toString());
    assertThat(full.exitCode()).as(full.err()).isEqualTo(NO_ROOM);
    assertThat(full.complaints()).singleElement().asString().contains("is full");
    List<Position> stopped = watermarks(there);
    Directories.delete(ballast);
    Adn.RunningNode again = start(there);
    reaches(again, before + 5);
    stop(again);
    List<Position> later = watermarks(there);
    for (int i = 0; i < stopped.size(); i++) {
      assertThat(later.get(i)).isGreaterThanOrEqualTo(stopped.get(i));
    }
  }

  private boolean mount(Path at) {
    try {
      Files.createDirectories(at);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!execute("mount", "-t", "tmpfs", "-o", "size=200m", "tmpfs", at.toString())) {
      return false;
    }
    mounted.add(at);
    return true;
  }

  private static boolean execute(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getInputStream().readAllBytes();
      return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Fills the disk a little more and returns whether the node is still running. */
  private static boolean fillAndLook(Path ballast, Adn.RunningNode node) {
    try {
      if (ballast.getParent().toFile().getUsableSpace() >= FreeSpaceCheck.FLOOR_MIB << 20) {
        Files.write(ballast, new byte[PIECE], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      }
    } catch (IOException full) {
      throw new UncheckedIOException("the node ran on a disk without any room", full);
    }
    return node.isAlive();
  }
}
