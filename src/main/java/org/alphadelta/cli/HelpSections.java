package org.alphadelta.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The sections of every command's help: examples first, and the same in every locale. */
public final class HelpSections {
  private HelpSections() {}

  /** Puts the examples, which are each command's footer, at the top of its help. */
  public static void arrange(CommandLine command) {
    List<String> keys = new ArrayList<>(command.getHelpSectionKeys());
    List<String> footer =
        List.of(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, UsageMessageSpec.SECTION_KEY_FOOTER);
    keys.removeAll(footer);
    keys.addAll(0, footer);
    command.setHelpSectionKeys(keys);
    Map<String, CommandLine.IHelpSectionRenderer> sections =
        new LinkedHashMap<>(command.getHelpSectionMap());
    // Unwrapped, because a wrapped example cannot be copied.
    sections.put(
        UsageMessageSpec.SECTION_KEY_FOOTER,
        help -> String.join("\n", help.commandSpec().usageMessage().footer()) + "\n");
    sections.replaceAll((key, section) -> help -> render(section, help));
    command.setHelpSectionMap(sections);
  }

  /** picocli sorts options by their capitals in the default locale, where i may come after t. */
  private static String render(CommandLine.IHelpSectionRenderer section, CommandLine.Help help) {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.ROOT);
    try {
      return section.render(help);
    } finally {
      Locale.setDefault(before);
    }
  }
}
