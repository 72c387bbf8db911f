package org.alphadelta.node.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The seat and the machines m1 to m3, which a test edits and then polls. */
final class Tables {
  static final List<String> NAMES = List.of("m1", "m2", "m3");
  static final String CHAIN = Machine.CHAIN.genesis().hex();

  final Map<String, Long> beats = new TreeMap<>(Map.of("m1", 1L, "m2", 1L, "m3", 1L));
  final Map<String, Long> millis = new TreeMap<>(Map.of("m1", 9_000L, "m2", 9_000L));
  final Map<String, Map<String, Long>> tried = new TreeMap<>();
  MachineRow.Progress progress = MachineRow.Progress.NONE;
  MachineRow.Progress standbys = MachineRow.Progress.NONE;
  String server = "first";
  String checked = "first";
  String beatenOn = "first";
  String holder = "m1";
  String offered = "";
  String doubt = "";
  boolean connected = true;
  long epoch = 1;
  long height = 10;
  int strikes;

  void seat(String machine) {
    holder = machine;
    epoch++;
  }

  SeatPoll poll() {
    return new SeatPoll(
        new Seat("", epoch, "token" + epoch, holder, "", new Seat.Doubt(doubt, 0, false, 0), ""),
        new RollbackDetector("1", "00000001", epoch, 0, List.of(), NAMES),
        List.of(),
        server,
        new SeatPoll.Checked(checked, Map.copyOf(millis)),
        false,
        offered,
        connected,
        strikes,
        NAMES.stream().map(this::row).toList());
  }

  private MachineRow row(String name) {
    return new MachineRow(
        name,
        name,
        name,
        beats.getOrDefault(name, 0L),
        beatenOn,
        "",
        0,
        true,
        "",
        Map.of(CHAIN, height),
        Map.of(),
        tried.getOrDefault(name, Map.of()),
        name.equals(holder) ? progress : standbys);
  }
}
