package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Lets a JVM become a shell, which reports what it has inherited. */
@EnabledOnOs(OS.LINUX)
class ExecIT {
  @TempDir private Path directory;

  public static void main(String[] command) throws IOException {
    try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        FileChannel file = FileChannel.open(Path.of("out"))) {
      System.out.println(port.isBound() && file.isOpen());
      Exec.replaceProcess(List.of(command));
    }
  }

  @Test
  void theProgramKeepsTheProcessAndItsStreamsAndNoOtherFile() throws Exception {
    Path out = directory.resolve("out");
    String script = "kill -HUP $$; echo $$ \"$0\"; ls /proc/$$/fd; exit 7";
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                ExecIT.class.getName(),
                "/bin/sh",
                "-c",
                script,
                "two words")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();

    assertThat(process.waitFor()).as(Files.readString(out)).isEqualTo(7);
    assertThat(Files.readAllLines(out))
        .containsExactly("true", process.pid() + " two words", "0", "1", "2");
  }
}
