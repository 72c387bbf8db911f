package org.alphadelta.cli.signer;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.operator.access.SignerNames;
import org.alphadelta.signer.store.SignerLog;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn signer log}: prints a remote signer's record of approvals and refusals. */
@Command(
    name = "log",
    description =
        "Show what a remote signer's operator has approved and what the signer has refused, oldest first.",
    footer = "  adn signer log --home signer1")
@ShowsAddresses
public final class SignerLogCommand extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  /** An entry, which has the id of an approval or the code of a refusal. */
  record Line(
      String time,
      String event,
      Optional<String> id,
      Optional<String> code,
      @Numeric long count,
      String text) {
    static Line of(SignerLog.Entry entry) {
      boolean isRefusal = entry.event() == SignerLog.Event.REFUSED;
      Optional<String> subject = Optional.of(entry.subject());
      return new Line(
          SignerApprovals.formatTime(entry.time()),
          entry.event().name().toLowerCase(Locale.ROOT),
          subject.filter(id -> !isRefusal),
          subject.filter(code -> isRefusal),
          entry.count(),
          entry.text());
    }

    String format() {
      return lenientFormat(
          "%s  %s %s%s: %s",
          time,
          event,
          id.or(() -> code).orElseThrow(),
          count > 1 ? " (" + count + " more times)" : "",
          text);
    }
  }

  @Override
  protected int run() throws IOException {
    record Report(List<Line> entries) {}
    List<Line> lines =
        new SignerLog(directory.requireHome()).readEntries().stream().map(Line::of).toList();

    print(
        lines.isEmpty()
            ? List.of("the record is empty")
            : lines.stream()
                .map(Line::format)
                .map(SignerNames.readValidatorNames(directory.requireHome())::nameFullAddressesIn)
                .toList(),
        new Report(lines));
    return ExitCode.DONE;
  }
}
