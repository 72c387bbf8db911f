package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import org.alphadelta.cli.OutputFormat;
import picocli.CommandLine.Model.CommandSpec;

/** Figures for programs as one line of JSON, for people one a line. */
final class Figures {
  private Figures() {}

  static void print(CommandSpec spec, OutputFormat format, ObjectNode figures) {
    PrintWriter out = spec.commandLine().getOut();
    if (format == OutputFormat.JSON) {
      out.println(figures);
    } else {
      print(out, "", figures);
    }
    out.flush();
  }

  private static void print(PrintWriter out, String prefix, ObjectNode figures) {
    figures
        .properties()
        .forEach(
            figure -> {
              String name = prefix + figure.getKey().replace('_', ' ');
              if (figure.getValue() instanceof ObjectNode inner) {
                print(out, name + ": ", inner);
              } else if (figure.getValue().path(0).isObject()) {
                figure.getValue().forEach(each -> print(out, prefix, (ObjectNode) each));
              } else {
                out.println(name + ": " + figure.getValue());
              }
            });
  }
}
