package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.alphadelta.app.Adn;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.storage.disk.FormatFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherUserIT {
  /** Kubernetes may give a pod another user id, and opens its volume through a group. */
  @Test
  void aUserOtherThanRootWritesWhereThePermissionsAllowIt(@TempDir Path home) throws IOException {
    assumeTrue(SystemCommand.isRoot(), "giving files away needs root");
    Files.createDirectory(home.resolve("config"));
    Files.setAttribute(
        Files.writeString(home.resolve("format"), FormatFile.CURRENT + "\n"), "unix:uid", 65533);
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path passphrase = Files.writeString(home.resolve("passphrase"), "a long test passphrase\n");
    Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
    Files.setAttribute(passphrase, "unix:uid", 65532);

    // The capability lets that user read the jars, wherever the checkout is.
    Adn.Outcome outcome =
        Adn.inShell(
            "setpriv --reuid=65532 --inh-caps=+dac_read_search --ambient-caps=+dac_read_search \"$@\"",
            "keys",
            "generate",
            home.resolve("new.key").toString(),
            "--passphrase-file=" + passphrase);
    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    assertThat(home.resolve("new.key")).exists();
  }
}
