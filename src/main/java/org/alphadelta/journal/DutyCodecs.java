package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.core.Durations;

/** The codecs of {@link DutyEvent}. */
final class DutyCodecs {
  static final List<EventCodec<?>> ALL =
      List.of(
          new EventCodec<>(
              "node.info.heights-missed.1",
              DutyEvent.HeightsMissed.class,
              (e, names) ->
                  lenientFormat(
                      "Validator %s missed %s.", validatorName(e, names), describeHeights(e))),
          new EventCodec<>(
              "node.info.validator-absent.1",
              DutyEvent.ValidatorAbsent.class,
              (e, names) ->
                  lenientFormat(
                      "This node saw no vote of %s at %s.",
                      validatorName(e, names), describeHeights(e))));

  private DutyCodecs() {}

  private static String validatorName(DutyEvent event, Names names) {
    return names.withNetwork(event.chain().network()).format(event.validator().firstKey());
  }

  private static String describeHeights(DutyEvent e) {
    String heights =
        e.missed() == 1
            ? "height " + e.firstHeight()
            : lenientFormat(
                e.isUnbroken() ? "the %s heights %s to %s" : "%s of the heights %s to %s",
                e.missed(),
                e.firstHeight(),
                e.lastHeight());
    long millis = e.firstBlockMillis() == 0 ? 0 : e.lastBlockMillis() - e.firstBlockMillis();
    return lenientFormat(
        "%s of %s g%s%s",
        heights,
        e.chain().kind().label(),
        e.chain().generation(),
        millis < 1_000 ? "" : ", which span " + Durations.format(millis));
  }
}
