import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.search.OperationsGenerator;
import org.alphadelta.core.OperatorError;

/**
 * Writes the scenarios that scenario_cost.py compares: {@code DrawScenarios.java FOLDER COUNT}. They come from
 * the generator on the class path, with the seeds from 1 upwards. Every third has a cluster.
 * Three more scenarios warm up the JVMs.
 */
public final class DrawScenarios {
  private static final int WARM_UPS = 3;

  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    int count = Integer.parseInt(arguments[1]);
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    int written = 0;
    for (long seed = 1; written < count + WARM_UPS; seed++) {
      boolean hasCluster = written % 3 == 2;
      String text = ScenarioWriter.write(OperationsGenerator.draw(catalog.names(), seed, hasCluster));
      try {
        catalog.read(new ScenarioSource("scenario", text), Set.of(Mode.SIM));
        written++;
        String name = written <= count ? "scenario" : "warm-up";
        Files.writeString(folder.resolve("%s-%02d.conf".formatted(name, written)), text);
      } catch (OperatorError refused) {
        System.err.println("Seed " + seed + " does not run in the simulator.");
      }
    }
  }
}
