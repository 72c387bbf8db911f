package org.alphadelta.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the {@code --help} text of a command. The examples come first, and the layout does not
 * depend on the locale.
 */
public final class HelpSections {
  private HelpSections() {}

  /**
   * Moves the examples, which each command declares as its picocli footer, to the top of the help.
   */
  public static void installLayout(CommandLine command) {
    List<String> keys = new ArrayList<>(command.getHelpSectionKeys());
    List<String> footer =
        List.of(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, UsageMessageSpec.SECTION_KEY_FOOTER);
    keys.removeAll(footer);
    keys.addAll(0, footer);
    command.setHelpSectionKeys(keys);
    Map<String, CommandLine.IHelpSectionRenderer> sections =
        new LinkedHashMap<>(command.getHelpSectionMap());
    // Do not wrap the examples, because a wrapped command cannot be copied into a shell.
    sections.put(
        UsageMessageSpec.SECTION_KEY_FOOTER,
        help ->
            "Examples:\n" + String.join("\n", help.commandSpec().usageMessage().footer()) + "\n\n");
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandList::render);
    sections.replaceAll((key, section) -> help -> renderInRootLocale(section, help));
    command.setHelpSectionMap(sections);
  }

  /**
   * Renders a section in the root locale. picocli sorts options by upper-casing them in the default
   * locale, which changes their order in Turkish.
   */
  private static String renderInRootLocale(
      CommandLine.IHelpSectionRenderer section, CommandLine.Help help) {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.ROOT);
    try {
      return section.render(help);
    } finally {
      Locale.setDefault(before);
    }
  }
}
