package org.alphadelta.app.release;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.inspect.explain.Question;
import org.alphadelta.node.api.ApiSchemas;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.api.routes.SampleMetrics;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.toolbox.ToolboxMain;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;

/** Lists the commands, options, settings, routes, JSON fields, metrics and codes of this build. */
final class PublicSurface {
  private static final String WORDS = "[a-z][a-z0-9]*(?:-[a-z0-9]+)+";

  /** Error codes have no registry, so these are the forms in which the sources declare them. */
  private static final List<Pattern> ERROR_CODES =
      Stream.of(
              "(?:Rejection\\.of|Problem\\.of|Refused)\\(\\s*(?:Status\\.\\w+,\\s*)?\"([a-z]+)\"",
              "(?:\\b(?:of|require|rejectUnless|refusal|tryAdmit)|Problem|Refused|Fault|Error|Exception)"
                  + "\\((?:[^\";]*,)?\\s*\"("
                  + WORDS
                  + ")\",",
              "(?:String [A-Z_]+ =|\\b[A-Z_]{4,}\\((?:[\\w.]+,)?)\\s*\"(?!adn-)(" + WORDS + ")\"",
              "\\? \"(" + WORDS + ")\" : \"" + WORDS + "\",",
              "\\? \"" + WORDS + "\" : \"(" + WORDS + ")\",")
          .map(Pattern::compile)
          .toList();

  /** A key that a command adds to its JSON without a record. */
  private static final Pattern LOOSE_KEY =
      Pattern.compile("(?:Map\\.of|(?:json|fields|Node\\(\\))\\.(?:put|set))\\(\"([a-z_]+)\",");

  private final Set<SurfaceEntry> entries =
      new TreeSet<>(Comparator.comparing(SurfaceEntry::toString));

  private final Set<Class<?>> tracedOutputs = new HashSet<>();

  private PublicSurface() {}

  static Set<SurfaceEntry> list(Path checkout) throws IOException, ReflectiveOperationException {
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    CliContext context =
        Main.context(new Shell(out, out, Map.of(), Optional.empty(), new SecureRandom()));
    PublicSurface surface = new PublicSurface();
    surface.addCommand(ToolboxMain.commands(context));
    ConfigKeys.ALL.stream().forEach(setting -> surface.add("setting", "", setting.key()));
    ApiSchemas.documents().forEach(surface::addPort);
    SampleMetrics.labelsByName().forEach(surface::addMetric);
    surface.addDeclaredNames();
    surface.addSources(checkout.resolve("src/main/java"));
    surface.addSources(checkout.resolve("src/upgrade/java"));
    return surface.entries;
  }

  private void add(String kind, String owner, String name) {
    entries.add(new SurfaceEntry(kind, owner, name));
  }

  private void addCommand(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    String name = spec.qualifiedName();
    add("command", "", name);
    for (OptionSpec option : spec.options()) {
      if (!option.usageHelp() && !option.versionHelp()) {
        Stream.of(option.names()).forEach(one -> add("option", name, one));
      }
    }
    for (Class<?> type = spec.userObject().getClass(); type != null; type = type.getSuperclass()) {
      Class<?> outer = type;
      Stream.of(type.getNestMembers())
          .filter(member -> outer.equals(member.getEnclosingClass()))
          .filter(PublicSurface::isOutput)
          .forEach(
              report -> {
                tracedOutputs.add(report);
                addOutput(name, "", report, new HashSet<>());
              });
    }
    command.getSubcommands().values().forEach(this::addCommand);
  }

  /** A command declares its JSON as a report, or as a record in the method that prints it. */
  private static boolean isOutput(Class<?> type) {
    return type.isRecord()
        && (type.isLocalClass() || type.getSimpleName().matches(".*(Report|Json)"));
  }

  /**
   * Adds the paths of a type's keys. The types of the REST API are listed under their own names.
   */
  private void addOutput(String command, String path, Type type, Set<Type> enclosing) {
    if (type instanceof ParameterizedType generic) {
      for (Type inner : generic.getActualTypeArguments()) {
        addOutput(command, path, inner, enclosing);
      }
    } else if (type instanceof Class<?> plain
        && plain.isRecord()
        && !plain.getPackageName().matches("org\\.alphadelta\\.(core.*|node\\.api\\.json)")
        && enclosing.add(type)) {
      List<String> keys = Json.keys(plain.asSubclass(Record.class));
      for (RecordComponent field : plain.getRecordComponents()) {
        String key = keyOf(field);
        if (field.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
          addOutput(command, path, field.getGenericType(), enclosing);
        } else if (keys.contains(key)) {
          add("output", command, path + key);
          addOutput(command, path + key + ".", field.getGenericType(), enclosing);
        }
      }
      enclosing.remove(type);
    }
  }

  private static String keyOf(RecordComponent field) {
    return Optional.ofNullable(field.getAccessor().getAnnotation(JsonProperty.class))
        .map(JsonProperty::value)
        .filter(name -> !name.isEmpty())
        .orElse(PropertyNamingStrategies.SNAKE_CASE.nameForField(null, null, field.getName()));
  }

  private void addPort(JsonNode openApi) {
    for (var path : openApi.path("paths").properties()) {
      for (var method : path.getValue().properties()) {
        String route = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
        add("route", "", route);
        for (JsonNode parameter : method.getValue().path("parameters")) {
          if (!parameter.path("in").asString().equals("path")) {
            add("parameter", route, parameter.path("name").asString());
          }
        }
      }
    }
    for (var type : openApi.at("/components/schemas").properties()) {
      add("type", "", type.getKey());
      type.getValue().path("enum").forEach(value -> add("value", type.getKey(), value.asString()));
      for (var field : type.getValue().path("properties").properties()) {
        add("field", type.getKey(), field.getKey());
      }
    }
  }

  private void addMetric(String name, List<String> labels) {
    add("metric", "", name);
    labels.forEach(label -> add("label", name, label));
  }

  private void addDeclaredNames() throws IllegalAccessException {
    Stream.of(ConditionCode.values()).forEach(code -> add("condition", "", code.label()));
    Stream.of(LogCode.values()).forEach(code -> add("log code", "", code.code()));
    for (Field code : ExitCode.class.getFields()) {
      add("exit code", "", String.valueOf(code.getInt(null)));
    }
    Stream.of(Topic.values()).forEach(topic -> add("topic", "GET /v1/events", topic.label()));
    Stream.of(Question.Topic.values())
        .forEach(topic -> add("topic", "adn journal explain", topic.label()));
    ChaosCatalog.builtIn().names().entries().forEach(one -> add("chaos", "", one.name()));
  }

  private void addSources(Path root) throws IOException, ClassNotFoundException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(root)) {
      files = all.filter(file -> file.toString().matches(".*/[A-Z]\\w*\\.java")).toList();
    }
    for (Path file : files) {
      String source = Files.readString(file);
      for (Pattern form : ERROR_CODES) {
        form.matcher(source).results().forEach(found -> add("code", "", found.group(1)));
      }
      String name = root.relativize(file).toString().replace(".java", "").replace('/', '.');
      if (name.startsWith("org.alphadelta.cli.")) {
        addSharedOutput(load(name), source);
      }
      if (source.contains("Labeled {")) {
        Stream.of(load(name).getNestMembers()).forEach(this::addLabelsAsCodes);
      }
    }
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, PublicSurface.class.getClassLoader());
  }

  /** Many codes are the labels of an enum, such as the reasons for which a peer was dropped. */
  private void addLabelsAsCodes(Class<?> type) {
    if (type.isEnum() && type != ConditionCode.class) {
      for (Object constant : type.getEnumConstants()) {
        if (constant instanceof Labeled one && one.label().matches(WORDS)) {
          add("code", "", one.label());
        }
      }
    }
  }

  /** Adds the keys that cannot be traced to one command. They are listed under {@code -o json}. */
  private void addSharedOutput(Class<?> type, String source) {
    LOOSE_KEY.matcher(source).results().forEach(found -> add("output", "-o json", found.group(1)));
    Stream.of(type.getNestMembers())
        .filter(one -> isOutput(one) && !tracedOutputs.contains(one))
        .forEach(report -> addOutput("-o json", "", report, new HashSet<>()));
  }
}
