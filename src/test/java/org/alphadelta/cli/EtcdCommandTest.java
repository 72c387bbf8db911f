package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdCommandTest {
  private final Cli cli = new Cli();

  @Test
  void aWrittenFolderNeedsJoinOrAConfirmation(@TempDir Path folder) throws IOException {
    String command = "cluster etcd --out %s m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3";
    cli.type(command, folder).exitsWith(0);
    String key = Files.readString(folder.resolve("m1/member.key"));

    assertThat(cli.type(command, folder).exitsWith(6).err()).contains("adn cluster join");
    cli.type("cluster etcd --out %s --join m1=10.0.0.1", folder).exitsWith(2);

    assertThat(Files.readAllLines(folder.resolve("endpoints"))).hasSize(3);
    assertThat(folder.resolve("m1/member.key")).hasContent(key);
    cli.type(command + " --join", folder).exitsWith(0);
    cli.type(command + " --yes", folder).exitsWith(0);
  }

  @Test
  void aJoinAsksIfMoreThanOneAddressIsNew(@TempDir Path folder) throws IOException {
    cli.type("cluster etcd --out %s m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3", folder).exitsWith(0);
    cli.type("cluster etcd --out %s --join m1=10.0.0.1 m2=10.0.0.4 m3=10.0.0.3", folder)
        .exitsWith(0);
    String endpoints = Files.readString(folder.resolve("endpoints"));

    String mistyped = "cluster etcd --out %s --join m1=10.0.1.1 m2=10.0.0.5 m3=10.0.0.3";
    assertThat(cli.type(mistyped, folder).exitsWith(6).err()).contains("m1, m2");

    assertThat(folder.resolve("endpoints")).hasContent(endpoints);
    cli.type(mistyped + " --yes", folder).exitsWith(0);
  }
}
