package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.chaos.behavior.Behavior;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Paths of the form {@code FILE#CLASS}, beside other paths. */
class ChosenClassTest {
  private static final Path QUIET = Extensions.pathOf(Quiet.class);

  @TempDir Path directory;

  public record Quiet() implements Behavior {}

  public record Listed(String name, String description) implements Property {
    public Listed() {
      this("listed", "A services file names it.");
    }
  }

  private static ChaosCatalog with(Path... paths) {
    return ChaosCatalog.builtIn().withJars(List.of(paths));
  }

  private Path folderThatListsAProperty() throws IOException {
    Path folder = directory.resolve("a #1 $b");
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve(Property.class.getName()), Listed.class.getName());
    return folder;
  }

  @Test
  void theServicesOfAWholeFolderCountBesideAChosenClass() throws IOException {
    assertThat(with(QUIET, folderThatListsAProperty()).properties()).hasSize(1);
  }

  @Test
  void theServicesOfAChosenClassesFolderDoNotCountBesideAWholeFolder() throws IOException {
    Path chosen = Path.of(folderThatListsAProperty() + "#" + Quiet.class.getName());
    Path whole = Files.createDirectories(directory.resolve("whole/java/lang"));
    // The parent loader has this class, so its file is not read.
    Files.createFile(whole.resolve("Object.class"));

    assertThat(with(chosen, directory.resolve("whole")).properties()).isEmpty();
  }

  @Test
  void aChosenClassThatAddsNothingIsRefusedBesideOneThatDoes() {
    assertThatThrownBy(() -> with(QUIET, Extensions.pathOf(ChosenClassTest.class)))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining(ChosenClassTest.class.getName() + " implements none of");
  }

  @Test
  void aClassCannotBeChosenFromASourceFile() {
    assertThatThrownBy(() -> with(Path.of("examples/chaos-behaviour/FewRounds.java#FewRounds")))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("Remove #FewRounds");
  }
}
