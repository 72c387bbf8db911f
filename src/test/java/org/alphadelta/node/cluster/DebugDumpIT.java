package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;

/** Dumps of a cluster's machine, which has the most secrets and the most ways to fail. */
@Simulated
@NotInMainnetBuild
class DebugDumpIT extends OnSimulatedCluster {
  private static final String URL_SECRET = "gateway-secret-1234";
  private static final String STRAY_SECRET = "misplaced-secret-5678";

  @Test
  void aDumpOfARunningFrozenOrDeadNodeHasItsJournalAndNoSecret() throws Exception {
    start(1, "adn.ipfs.gateways = [\"http://user:" + URL_SECRET + "@127.0.0.1:1\"]");
    HomeLayout home = new HomeLayout(m1.home());
    HomeFiles.createFile(
        home.keys().resolve("database-password"), "the-password-of-the-database", true);
    List<String> secrets = secrets(home);
    String token =
        OperatorCommands.run(Terminal.words("token create alice --home %s", m1.home())).strip();
    secrets.add(token.substring(AccessApi.TOKEN_PREFIX.length()));
    secrets.add(Sha256.plain(Bytes.utf8(token)).hex());
    Files.writeString(home.config(), "adn.rest.port = 4199\n", StandardOpenOption.APPEND);
    Path remote = directory.resolve("remote.zip");
    String payer =
        OperatorCommands.run(Terminal.words("token create bob --scope pay --home %s", m1.home()))
            .strip();
    assertThat(dumpWithToken(payer, remote)).isEqualTo(ExitCode.NO);
    assertThat(dumpWithToken(token, remote)).isZero();
    assertThat(parts(remote)).containsKeys("threads.txt", "log.txt", "status.json");
    assertThat(journal("show --file %s", remote)).contains("node@m1", "took the seat");
    Path running = dump("running");
    freeze(m1, true);
    Path frozen = dump("frozen");
    network.kill(m1);
    Path dead = dump("dead");
    Files.writeString(
        home.config(),
        "adn.cluster.database.password = " + STRAY_SECRET,
        StandardOpenOption.APPEND);
    Path misconfigured = dump("misconfigured");

    for (Path dump : List.of(running, frozen, dead)) {
      assertThat(parts(dump))
          .containsKeys("version.txt", "settings.txt", "log.txt", "journal/events@m2.jsonl");
      assertThat(parts(dump).keySet()).filteredOn(name -> name.startsWith("consensus/")).hasSize(2);
      assertThat(journal("show --file %s", dump)).contains("node@m1", "took the seat");
      assertThat(journal("verify --file %s", dump)).contains("is signed by");
    }
    assertThat(parts(running)).containsKey("status.json");
    assertThat(parts(frozen).get("README.txt")).contains("status.txt");
    assertThat(parts(dead).get("log.txt")).contains("seat.taken");
    for (Path dump : List.of(running, frozen, dead, misconfigured, remote)) {
      assertThat(parts(dump).get("settings.txt")).contains("adn.rest.port = \"" + m1.restPort());
      parts(dump).forEach((name, content) -> assertThat(content).as(name).doesNotContain(secrets));
    }

    String verify = "verify --file %s --node-key %s";
    String nodeKey = KeyFile.readPublicKey(home.nodeKey()).orElseThrow().hex();
    journal(verify, running, nodeKey);
    assertThatThrownBy(() -> journal(verify, running, m1.key().hex()))
        .hasMessageContaining("not signed by");
    Path unsigned =
        Files.writeString(directory.resolve("forged.zip"), journal("export --file %s", running));
    assertThatThrownBy(() -> journal(verify, unsigned, nodeKey))
        .hasMessageContaining("no signature");
    remove(running, "journal/events@m2.jsonl");
    assertThatThrownBy(() -> journal("show --file %s", running))
        .hasMessageContaining("differ from those that were signed");
    remove(running, "journal/checkpoint");
    assertThatThrownBy(() -> journal("verify --file %s", running))
        .hasMessageContaining("not signed");
  }

  /** Returns the admin token, the long words of all files in keys/, and the decrypted keys. */
  private List<String> secrets(HomeLayout home) throws Exception {
    List<String> secrets =
        new ArrayList<>(
            List.of(URL_SECRET, STRAY_SECRET, AdminFile.readIfPresent(home).orElseThrow().token()));
    for (String name : new FileDisk().list(home.keys())) {
      Path file = home.keys().resolve(name);
      Optional<String> open =
          name.endsWith(".key")
              ? KeyFile.readPublicKey(file).map(PublicKey::hex)
              : Optional.empty();
      Pattern.compile("[\\w+/=-]{20,}")
          .matcher(Files.readString(file))
          .results()
          .map(MatchResult::group)
          .filter(word -> !open.equals(Optional.of(word)))
          .forEach(secrets::add);
      if (open.isPresent()) {
        Path plain = directory.resolve(name);
        KeyFile.writePlain(
            plain, KeyFile.readPlainOrEncrypted(file, Optional.of(home.passphrase())));
        byte[] der = Base64.getMimeDecoder().decode(Files.readString(plain).split("-----", -1)[2]);
        byte[] seed = Arrays.copyOfRange(der, der.length - KeyPair.SEED_LENGTH, der.length);
        assertThat(KeyPair.ofSeed(Bytes.of(seed)).publicKey().hex()).isEqualTo(open.get());
        secrets.add(new String(seed, StandardCharsets.ISO_8859_1));
        secrets.add(HexFormat.of().formatHex(seed));
        secrets.add(Base64.getEncoder().withoutPadding().encodeToString(seed));
      }
    }
    assertThat(secrets).hasSizeGreaterThan(15);
    return secrets;
  }

  private int dumpWithToken(String token, Path file) {
    Map<String, String> environment =
        Map.of("ADN_TOKEN", token, "ADN_ADMIN_PORT", Integer.toString(m1.adminPort()));
    return Main.run(new Typed().shell(environment), Typed.words("debug dump --out %s", file));
  }

  private Path dump(String name) {
    Path file = directory.resolve(name + ".zip");
    adn(m1, "debug dump --out %s", file);
    return file;
  }

  /** Runs a process, because the command deletes what it has unpacked only when it exits. */
  private static String journal(String line, Object... values) {
    return SystemCommand.run(
        Launch.ofBuiltJar().adn(Terminal.words("journal " + line, values), false));
  }

  private static Map<String, String> parts(Path dump) throws IOException {
    Map<String, String> parts = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(dump))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        parts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
      }
    }
    return parts;
  }

  private static void remove(Path dump, String part) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(dump)) {
      zip.provider().delete(zip.getPath(part));
    }
  }
}
