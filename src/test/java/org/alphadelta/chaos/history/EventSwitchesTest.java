package org.alphadelta.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new kind of event must make the compiler name every switch that has to decide about it. */
class EventSwitchesTest {
  /** An arm for an event, and a later arm of the same indentation that takes everything else. */
  private static final Pattern CATCH_ALL =
      Pattern.compile(
          "\n( ++)case (?:Event\\.)?(?:"
              + Stream.of(Event.class.getPermittedSubclasses())
                  .map(Class::getSimpleName)
                  .collect(Collectors.joining("|"))
              + ")\\b.*+(?:\n\\1.*+|\n(?=\n))*?\n\\1(?:default|case null, default|case (?:Event|Object|Record) )");

  @Test
  void noSwitchOverEventsHasADefault() throws IOException {
    assertThat("\n  case Event.RunEnded e -> {\n  }\n  default -> {}").containsPattern(CATCH_ALL);
    try (Stream<Path> files =
        Stream.concat(Files.walk(Path.of("src/tools")), Files.walk(Path.of("src/test")))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String text = Files.readString(file);
        assertThat(text.contains("chaos.history") && CATCH_ALL.matcher(text).find())
            .as("%s has a switch over Event with a default", file)
            .isFalse();
      }
    }
  }
}
