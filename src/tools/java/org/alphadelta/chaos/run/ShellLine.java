package org.alphadelta.chaos.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.alphadelta.core.ShellWord;

/** Builds command lines that work when they are pasted into a shell. */
public final class ShellLine {

  private ShellLine() {}

  /** Returns {@code adn chaos} with these arguments, and a {@code --with} for each path. */
  public static String chaos(List<String> arguments, List<Path> paths) {
    List<String> words = new ArrayList<>(List.of("chaos"));
    words.addAll(arguments);
    paths.forEach(path -> words.addAll(List.of("--with", path.toString())));
    return adn(words);
  }

  /** Returns {@code adn} with these arguments. */
  static String adn(List<String> arguments) {
    return ShellWord.quote(Stream.concat(Stream.of(launcher()), arguments.stream()).toList());
  }

  /** Returns "adn" if that name starts this launcher, and otherwise the launcher's path. */
  private static String launcher() {
    String launcher = System.getProperty("adn.launcher", "adn");
    boolean isOnPath =
        Arrays.stream(Objects.requireNonNullElse(System.getenv("PATH"), "").split(":"))
            .map(directory -> Path.of(directory, "adn"))
            .filter(Files::isExecutable)
            .limit(1)
            .anyMatch(found -> isSame(found, Path.of(launcher)));
    return isOnPath ? "adn" : launcher;
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return false;
    }
  }
}
