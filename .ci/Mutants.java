import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Draws mutants for {@code .ci/measure}, uniformly from what PIT's default operators do to the
 * executed lines. Each becomes a folder with one class file and {@code mutant.txt}.
 *
 * <p>The arguments are JaCoCo's XML report, the seed, the number of mutants and the output folder.
 * The node's jar must be on the class path.
 */
final class Mutants {
  private static final Pattern PACKAGES =
      Pattern.compile(
          "org/alphadelta/(protocol/(consensus|ledger|governance|genesis)|signer|storage/signing|node/(swap|runtime|p2p|chain|bootstrap|voting|health|root|cluster))(/.*)?");

  public static void main(String[] arguments) throws Exception {
    GregorMutater pit =
        new GregorMutater(
            ClassloaderByteArraySource.fromContext(), any -> true, Mutator.newDefaults());
    DocumentBuilderFactory xml = DocumentBuilderFactory.newInstance();
    xml.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    Element report = xml.newDocumentBuilder().parse(arguments[0]).getDocumentElement();

    List<MutationDetails> all = new ArrayList<>();
    for (Element pack : below(report, "package")) {
      if (PACKAGES.matcher(pack.getAttribute("name")).matches()) {
        all.addAll(executedMutations(pack, pit));
      }
    }
    all.removeIf(Mutants::changesOnlyText);
    all.sort((a, b) -> a.getId().compareTo(b.getId()));
    Collections.shuffle(all, new Random(Long.parseLong(arguments[1])));

    int count = Math.min(Integer.parseInt(arguments[2]), all.size());
    System.out.println("Drawing " + count + " of " + all.size() + " mutants.");
    for (int i = 0; i < count; i++) {
      MutationDetails drawn = all.get(i);
      Path folder = Path.of(arguments[3], "%03d".formatted(i + 1));
      Path file = folder.resolve(drawn.getClassName().asInternalName() + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, pit.getMutation(drawn.getId()).getBytes());
      Files.writeString(
          folder.resolve("mutant.txt"), line(drawn) + ", " + drawn.getDescription() + "\n");
    }
  }

  /** A line may hold a lambda that never ran, so its method must have been executed too. */
  private static List<MutationDetails> executedMutations(Element pack, GregorMutater pit) {
    Set<String> lines = new HashSet<>();
    for (Element source : below(pack, "sourcefile")) {
      below(source, "line").stream()
          .filter(line -> !line.getAttribute("ci").equals("0"))
          .forEach(line -> lines.add(source.getAttribute("name") + ":" + line.getAttribute("nr")));
    }
    List<MutationDetails> found = new ArrayList<>();
    for (Element type : below(pack, "class")) {
      List<String> methods =
          below(type, "method").stream()
              .filter(one -> !below(one, "counter").getFirst().getAttribute("covered").equals("0"))
              .map(one -> one.getAttribute("name") + one.getAttribute("desc"))
              .toList();
      pit.findMutations(ClassName.fromString(type.getAttribute("name"))).stream()
          .filter(one -> methods.contains(one.getMethod() + descriptor(one)))
          .filter(one -> lines.contains(line(one)))
          .forEach(found::add);
    }
    return found;
  }

  /** Returns whether a mutation drops a log line, or is in a method that returns a string. */
  private static boolean changesOnlyText(MutationDetails mutation) {
    return descriptor(mutation).endsWith(")Ljava/lang/String;")
        || mutation.getDescription().startsWith("removed call to org/alphadelta/core/log/");
  }

  private static String descriptor(MutationDetails mutation) {
    return mutation.getId().getLocation().getMethodDesc();
  }

  private static String line(MutationDetails mutation) {
    return mutation.getFilename() + ":" + mutation.getLineNumber();
  }

  private static List<Element> below(Element parent, String tag) {
    NodeList nodes = parent.getElementsByTagName(tag);
    return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
  }
}
