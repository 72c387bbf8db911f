package org.alphadelta.cli.journal;

import java.util.Locale;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.inspect.read.RecordJson;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;

/** Formats each journal event as one line of text or JSON. */
record EventLines(EventCodecs codecs, OutputFormat format) {
  /** A range of unreadable records in JSON output. */
  record Gap(String stream, long sequence, long last, String unreadable) {}

  String of(Timeline.Item item) {
    return switch (item) {
      case Timeline.Told(JournalRecord record) ->
          switch (format) {
            case TEXT -> line(Timeline.time(record.timeMillis()), item, codecs.sentence(record));
            case JSON -> RecordJson.write(record, codecs).toString();
          };
      case Timeline.Skipped skipped ->
          switch (format) {
            case TEXT -> line("", item, skipped.sentence());
            case JSON ->
                Json.write(
                        new Gap(
                            skipped.at().stream(),
                            skipped.at().sequence(),
                            skipped.last(),
                            skipped.why()))
                    .utf8();
          };
    };
  }

  private static String line(String time, Timeline.Item item, String text) {
    return String.format(Locale.ROOT, "%-24s  %-20s  %s", time, item.at(), text);
  }
}
